#include "ns3-options.h"

#include "nearest-option.h"

#include "ns3/attribute.h"
#include "ns3/command-line.h"
#include "ns3/config.h"
#include "ns3/global-value.h"
#include "ns3/string.h"
#include "ns3/type-id.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <stdexcept>

namespace ns3
{

namespace
{

constexpr const char* NUMERIC = "+-0123456789.eE";

/** @return the number that a stream takes all of the text for, which is how ns-3 reads it */
template <typename Number>
std::optional<Number>
ReadNumber(const std::string& text)
{
    std::istringstream in(text);
    Number number{};
    const bool isNumber =
        text.find_first_not_of(NUMERIC) == std::string::npos && in >> number && in.eof();
    return isNumber ? std::make_optional(number) : std::nullopt;
}

/** @return whether ns-3 reads the text as a time that it can hold; it writes them as +1.5e+08ns */
bool
IsTime(const std::string& text)
{
    static const std::map<std::string, double> units = {{"fs", 1e-15},
                                                        {"ps", 1e-12},
                                                        {"ns", 1e-9},
                                                        {"us", 1e-6},
                                                        {"ms", 1e-3},
                                                        {"", 1},
                                                        {"s", 1},
                                                        {"min", 60},
                                                        {"h", 3600},
                                                        {"d", 86400},
                                                        {"y", 365 * 86400}};
    constexpr double LONGEST = 1e4 * 86400;
    const auto end = std::min(text.find_first_not_of(NUMERIC), text.size());
    const auto number = ReadNumber<double>(text.substr(0, end));
    const auto unit = units.find(text.substr(end));
    return unit != units.end() && number && std::abs(*number) * unit->second <= LONGEST;
}

/**
 * What a value of a type has to look like where ns-3 would abort instead of refusing.
 * @return nothing wrong, or what was expected
 */
std::string
WhatIsWrong(const std::string& type, const std::string& value)
{
    static const std::set<std::string> truths = {"true", "false", "1", "0", "t", "f"};
    if (type == "ns3::TimeValue" && !IsTime(value))
    {
        return "a time such as 150ms";
    }
    if (type == "ns3::UintegerValue" && (value[0] == '-' || !ReadNumber<uint64_t>(value)))
    {
        return "a whole number from 0 to 18446744073709551615";
    }
    if (type == "ns3::IntegerValue" && !ReadNumber<int64_t>(value))
    {
        return "a whole number";
    }
    if (type == "ns3::DoubleValue" && !ReadNumber<double>(value))
    {
        return "a number";
    }
    if (type == "BooleanValue" && !truths.count(value))
    {
        return "true or false";
    }
    TypeId ignored;
    if (type == "TypeIdValue" && !TypeId::LookupByNameFailSafe(value, &ignored))
    {
        return "the name of a class of ns-3";
    }
    return "";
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
    TypeId::AttributeInformation info;
    if (TypeId::LookupByNameFailSafe(name.substr(0, split), &type) &&
        type.LookupAttributeByName(name.substr(split + 2), &info))
    {
        return info.checker;
    }
    return nullptr;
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
    else if (name == "PrintGroup" ? value.empty() : !plain.count(name))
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
    if (argument.rfind("--", 0) != 0)
    {
        throw std::invalid_argument("unexpected argument '" + argument +
                                    "', expected options only: see --help");
    }
    const auto equals = argument.find('=');
    const std::string name = argument.substr(2, equals == std::string::npos ? equals : equals - 2);
    if (name.rfind("Print", 0) == 0)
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
    std::string expected = WhatIsWrong(checker->GetValueTypeName(), value);
    if (expected.empty())
    {
        expected = WhatIsWrongGlobally(name, value);
    }
    if (expected.empty() && !checker->CreateValidValue(StringValue(value)))
    {
        expected = "a value of " + checker->GetUnderlyingTypeInformation();
    }
    if (!expected.empty())
    {
        throw std::invalid_argument("option --" + name + ": '" + value + "' is not " + expected);
    }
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
    for (auto at = arguments.begin(); at != arguments.end(); ++at)
    {
        std::string argument = *at;
        if (argument == seed && std::next(at) != arguments.end())
        {
            argument += "=" + *++at;
        }
        CheckArgument(argument, own);
        all.push_back(argument.rfind(seed + "=", 0) == 0 ? "--RngRun" + argument.substr(seed.size())
                                                         : argument);
    }
    CommandLine(program).Parse(all);
}

} // namespace ns3
