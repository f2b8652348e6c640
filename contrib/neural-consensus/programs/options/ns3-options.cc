#include "ns3-options.h"

#include "attribute-values.h"
#include "attribute-watch.h"
#include "nearest-option.h"

#include "ns3/attribute.h"
#include "ns3/command-line.h"
#include "ns3/config.h"
#include "ns3/global-value.h"
#include "ns3/pointer.h"
#include "ns3/type-id.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return NAME of --NAME or --NAME=VALUE */
std::string
NameIn(const std::string& argument)
{
    return argument.substr(0, argument.find('=')).substr(2);
}

/** @return the checker of an attribute or global value, null if there is none of the name */
Ptr<const AttributeChecker>
FindChecker(const std::string& name)
{
    const auto split = name.rfind("::");
    if (split == std::string::npos)
    {
        for (auto at = GlobalValue::Begin(); at != GlobalValue::End(); ++at)
        {
            if ((*at)->GetName() == name)
            {
                return (*at)->GetChecker();
            }
        }
        return nullptr;
    }
    TypeId type;
    if (!TypeId::LookupByNameFailSafe(name.substr(0, split), &type))
    {
        return nullptr;
    }
    const auto attribute = FindUsableAttribute(type, name.substr(split + 2));
    return attribute ? attribute->checker : nullptr;
}

/** The printing options of ns-3's CommandLine. */
void
CheckPrint(const std::string& name, const std::string& value)
{
    static const std::set<std::string> plain = {"PrintHelp",
                                                "PrintVersion",
                                                "PrintGlobals",
                                                "PrintGroups",
                                                "PrintTypeIds"};
    TypeId type;
    if (name == "PrintAttributes")
    {
        if (!TypeId::LookupByNameFailSafe(value, &type))
        {
            throw std::invalid_argument("option --PrintAttributes: '" + value +
                                        "' is not the name of a class, as ns3::RaftApplication");
        }
    }
    else if (name == "PrintGroup" ? value.empty() : !plain.contains(name))
    {
        throw std::invalid_argument("unknown option '--" + name + "': see --help");
    }
}

/** What global values need beyond their type, where ns-3 would abort. */
std::string
WhatIsWrongGlobally(const std::string& name, const std::string& value)
{
    const auto isMade = [&](const char* base) {
        TypeId type;
        TypeId parent;
        return TypeId::LookupByNameFailSafe(value, &type) &&
               TypeId::LookupByNameFailSafe(base, &parent) && type.IsChildOf(parent) &&
               type.HasConstructor();
    };
    if (name == "RngSeed" && value.find_first_not_of('0') == std::string::npos)
    {
        return "a whole number of at least 1";
    }
    if (name == "SimulatorImplementationType" && !isMade("ns3::SimulatorImpl"))
    {
        return "a simulator of ns-3, as ns3::DefaultSimulatorImpl";
    }
    if (name == "SchedulerType" && !isMade("ns3::Scheduler"))
    {
        return "a scheduler of ns-3, as ns3::MapScheduler";
    }
    return "";
}

/** @return some names, those of all global values, and if asked for those of all attributes */
std::vector<std::string>
WithNamesOfNs3(std::vector<std::string> names, bool hasAttributes)
{
    names.emplace_back("seed");
    for (auto at = GlobalValue::Begin(); at != GlobalValue::End(); ++at)
    {
        names.push_back((*at)->GetName());
    }
    for (uint16_t i = 0; hasAttributes && i < TypeId::GetRegisteredN(); ++i)
    {
        const TypeId type = TypeId::GetRegistered(i);
        for (std::size_t place = 0; place < type.GetAttributeN(); ++place)
        {
            names.push_back(type.GetAttributeFullName(place));
        }
    }
    return names;
}

void
CheckArgument(const std::string& argument, const std::vector<std::string>& own)
{
    if (!argument.starts_with("--"))
    {
        throw std::invalid_argument("unexpected argument '" + argument +
                                    "', expected options only: see --help");
    }
    const auto equals = argument.find('=');
    const std::string name = NameIn(argument);
    if (name.starts_with("Print"))
    {
        CheckPrint(name, equals == std::string::npos ? "" : argument.substr(equals + 1));
        return;
    }
    const auto checker = FindChecker(name == "seed" ? "RngRun" : name);
    if (!checker)
    {
        const bool isAttribute = name.find("::") != std::string::npos;
        throw std::invalid_argument(
            "unknown option '--" + name +
            "': " + SuggestOption(name, WithNamesOfNs3(own, isAttribute)) +
            (isAttribute ? "no such attribute in ns-3 or this project" : "see --help"));
    }
    if (equals == std::string::npos)
    {
        throw std::invalid_argument("option --" + name + ": expected --" + name + "=VALUE");
    }
    const std::string value = argument.substr(equals + 1);
    try
    {
        ReadAttributeValue(*checker, value);
    }
    catch (const std::invalid_argument& wrong)
    {
        throw std::invalid_argument("option --" + name + ": " + wrong.what());
    }
    if (const std::string expected = WhatIsWrongGlobally(name, value); !expected.empty())
    {
        throw std::invalid_argument("option --" + name + ": '" + value + "' is not " + expected);
    }
}

/** @param argument --TYPE::ATTRIBUTE=VALUE, which CheckArgument() has passed */
void
SetDefaultOf(const std::string& argument)
{
    const std::string name = NameIn(argument);
    const auto checker = FindChecker(name);
    if (!Config::SetDefaultFailSafe(
            name,
            *ReadAttributeValue(*checker, argument.substr(name.size() + 3))))
    {
        const std::string attribute = name.substr(name.rfind("::"));
        TypeId owner = TypeId::LookupByName(name.substr(0, name.rfind("::")));
        while (owner.HasParent() && FindChecker(owner.GetParent().GetName() + attribute))
        {
            owner = owner.GetParent();
        }
        throw std::invalid_argument("option --" + name +
                                    ": the attribute is inherited, expected --" + owner.GetName() +
                                    attribute);
    }
    AttributeWatch::Expect(name);
}

} // namespace

void
RefuseOwnAttributes(const std::vector<std::string>& arguments,
                    const std::map<std::string, std::string>& own,
                    const std::string& where)
{
    for (const auto& argument : arguments)
    {
        const auto found = own.find(argument.substr(0, argument.find('=')));
        if (found != own.end())
        {
            throw std::invalid_argument("option " + found->first + " has no effect " + where +
                                        ": " + found->second);
        }
    }
}

void
PassToNs3(const std::vector<std::string>& arguments,
          const std::string& program,
          const std::vector<std::string>& own)
{
    const std::string seed = "--seed";
    std::vector<std::string> all{program};
    std::vector<std::string> attributes;
    for (auto at = arguments.begin(); at != arguments.end(); ++at)
    {
        std::string argument = *at;
        if (argument == seed && std::next(at) != arguments.end())
        {
            argument += "=" + *++at;
        }
        CheckArgument(argument, own);
        if (NameIn(argument).find("::") != std::string::npos)
        {
            attributes.push_back(argument);
            continue;
        }
        all.push_back(argument.starts_with(seed + "=") ? "--RngRun" + argument.substr(seed.size())
                                                       : argument);
    }
    // An object takes the seed and the defaults of the moment at which it is made, so objects come
    // last. Random variables are the first of them, since other objects hold some.
    const auto stageOf = [](const std::string& argument) {
        const auto pointer = DynamicCast<const PointerChecker>(FindChecker(NameIn(argument)));
        return !pointer                                                               ? 0
               : pointer->GetPointeeTypeId().GetName() == "ns3::RandomVariableStream" ? 1
                                                                                      : 2;
    };
    const auto setStage = [&](int stage) {
        for (const std::string& argument : attributes)
        {
            if (stageOf(argument) == stage)
            {
                SetDefaultOf(argument);
            }
        }
    };
    setStage(0);
    CommandLine(program).Parse(all);
    setStage(1);
    setStage(2);
}

} // namespace ns3
