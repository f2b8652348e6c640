// SPDX-License-Identifier: MIT
#include "attribute-values.h"

#include "nearest-option.h"
#include "repeated-settings.h"

#include "ns3/attribute-container.h"
#include "ns3/object-factory.h"
#include "ns3/pointer.h"
#include "ns3/string.h"
#include "ns3/tuple.h"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cmath>
#include <cstdint>
#include <exception>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <stdexcept>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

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

bool
IsPriomap(const std::string& text)
{
    constexpr int PRIORITIES = 16;
    std::istringstream words(text);
    int bands = 0;
    for (std::string word; words >> word; ++bands)
    {
        if (!ReadNumber<uint16_t>(word))
        {
            return false;
        }
    }
    return bands == PRIORITIES;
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
    if (type == "BooleanValue" && !truths.contains(value))
    {
        return "true or false";
    }
    if (type.find("DataRateValue") != std::string::npos &&
        value.find_first_of(" \t") != std::string::npos)
    {
        return "a rate such as 5Mbps";
    }
    if (type.find("PriomapValue") != std::string::npos && !IsPriomap(value))
    {
        return "a Priomap: 16 bands with spaces between them";
    }
    TypeId ignored;
    if (type == "TypeIdValue" && !TypeId::LookupByNameFailSafe(value, &ignored))
    {
        return "the name of a class of ns-3";
    }
    return "";
}

/** @return whether an attribute takes the value, if it is an enumeration; ns-3 does not check */
bool
FitsEnumeration(const AttributeChecker& checker, const std::string& value)
{
    if (!checker.GetValueTypeName().starts_with("ns3::EnumValue"))
    {
        return true;
    }
    const std::string names = "|" + checker.GetUnderlyingTypeInformation() + "|";
    return value.find('|') == std::string::npos &&
           names.find("|" + value + "|") != std::string::npos;
}

/** @return the same for the enumerations in a tuple or in a list of tuples */
bool
FitsTuples(const AttributeChecker& checker, const std::string& text)
{
    if (const auto* list = dynamic_cast<const AttributeContainerChecker*>(&checker))
    {
        return !list->GetItemChecker() || FitsTuples(*list->GetItemChecker(), text);
    }
    const auto* tuple = dynamic_cast<const TupleChecker*>(&checker);
    std::istringstream tuples(text);
    for (std::string inner;
         tuple && std::getline(tuples, inner, '{') && std::getline(tuples, inner, '}');)
    {
        std::ranges::replace(inner, ',', ' ');
        std::istringstream parts(inner);
        for (const auto& each : tuple->GetCheckers())
        {
            if (std::string part; parts >> part && !FitsEnumeration(*each, part))
            {
                return false;
            }
        }
    }
    return true;
}

/** @return whether the values of a type consist of other values */
bool
HasParts(const std::string& type)
{
    const std::string name = type.substr(0, type.find('<'));
    return name == "ns3::TupleValue" || name == "ns3::PairValue" ||
           name == "ns3::AttributeContainerValue";
}

/**
 * ns-3 aborts on a wrong part of a value, and its checkers do not tell what separates the parts. So
 * a child process tries the text.
 */
bool
HasWrongPart(const AttributeChecker& checker, const std::string& text)
{
    const pid_t child = fork();
    if (child == 0)
    {
        close(STDOUT_FILENO);
        close(STDERR_FILENO);
        std::set_terminate([] { _exit(1); });
        [&]() noexcept { _exit(checker.CreateValidValue(StringValue(text)) ? 0 : 1); }();
    }
    int status = 0;
    return child > 0 && waitpid(child, &status, 0) == child && status != 0;
}

TypeId
FindType(const std::string& name, TypeId base)
{
    std::vector<std::string> names;
    for (uint16_t i = 0; i < TypeId::GetRegisteredN(); ++i)
    {
        const TypeId type = TypeId::GetRegistered(i);
        if ((type == base || type.IsChildOf(base)) && type.HasConstructor())
        {
            names.push_back(type.GetName());
        }
    }
    TypeId type;
    if (!TypeId::LookupByNameFailSafe(name, &type) || !std::ranges::contains(names, type.GetName()))
    {
        const std::string whole = name.starts_with("ns3::") ? name : "ns3::" + name;
        throw std::invalid_argument("'" + name + "' is no kind of " + base.GetName() + ": " +
                                    boost::erase_first_copy(SuggestOption(whole, names), "--") +
                                    "--PrintTypeIds lists all types");
    }
    if (name == "ns3::DeterministicRandomVariable" || name == "ns3::EmpiricalRandomVariable" ||
        name == "ns3::ListErrorModel" || name == "ns3::ReceiveListErrorModel")
    {
        throw std::invalid_argument(name + " needs values that only a program can give it");
    }
    return type;
}

/** @return the parts between the outer brackets of TYPE[NAME=VALUE|...]; values may have brackets
 */
std::vector<std::string>
SettingsIn(const std::string& text)
{
    std::vector<std::string> settings;
    int depth = 0;
    for (std::size_t at = std::min(text.find('['), text.size()); at < text.size(); ++at)
    {
        depth += text[at] == '[' ? 1 : text[at] == ']' ? -1 : 0;
        if ((depth == 0) != (at + 1 == text.size()))
        {
            throw std::invalid_argument("'" + text + "' is not TYPE[NAME=VALUE|NAME=VALUE]");
        }
        if (depth == 1 && (text[at] == '[' || text[at] == '|'))
        {
            settings.emplace_back();
        }
        else if (depth > 0)
        {
            settings.back() += text[at];
        }
    }
    settings.erase(std::remove(settings.begin(), settings.end(), ""), settings.end());
    return settings;
}

} // namespace

ObjectFactory
ReadFactory(const std::string& text, TypeId base)
{
    const TypeId type = FindType(boost::trim_copy(text.substr(0, text.find('['))), base);
    ObjectFactory factory(type.GetName());
    std::vector<std::string> taken;
    for (const std::string& setting : SettingsIn(boost::trim_copy(text)))
    {
        const auto equals = setting.find('=');
        const std::string name = boost::trim_copy(setting.substr(0, equals));
        const auto attribute = FindUsableAttribute(type, name);
        if (equals == std::string::npos || !attribute ||
            (attribute->flags & TypeId::ATTR_CONSTRUCT) == 0)
        {
            throw std::invalid_argument("'" + setting + "' sets no attribute of " + type.GetName() +
                                        ": see --PrintAttributes=" + type.GetName());
        }
        const std::string value = boost::trim_copy(setting.substr(equals + 1));
        // Queue discs with a queue for each flow keep these times as texts, until a packet comes.
        if ((name == "Target" || name == "Interval") &&
            attribute->checker->GetValueTypeName().find("StringValue") != std::string::npos &&
            !IsTime(value))
        {
            throw std::invalid_argument(name + ": '" + value + "' is not a time such as 150ms");
        }
        factory.Set(name, *ReadAttributeValue(*attribute->checker, value));
        taken.push_back(name + "=" + value);
    }
    WarnOfRepeatedSettings(taken);
    return factory;
}

std::optional<TypeId::AttributeInformation>
FindUsableAttribute(TypeId type, const std::string& name)
{
    for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
    {
        TypeId::AttributeInformation attribute = type.GetAttribute(i);
        if (attribute.name != name)
        {
            continue;
        }
        if (attribute.supportLevel == TypeId::SupportLevel::OBSOLETE)
        {
            throw std::invalid_argument(
                type.GetAttributeFullName(i) +
                " is obsolete in this version of ns-3: " + attribute.supportMsg);
        }
        return attribute;
    }
    const bool hasParent = type.HasParent() && type.GetParent().GetUid() != 0;
    return hasParent ? FindUsableAttribute(type.GetParent(), name) : std::nullopt;
}

Ptr<Object>
ReadObject(const std::string& text, TypeId base)
{
    return ReadFactory(text, base).Create();
}

Ptr<AttributeValue>
ReadAttributeValue(const AttributeChecker& checker, const std::string& text)
{
    if (const auto* pointer = dynamic_cast<const PointerChecker*>(&checker))
    {
        return Create<PointerValue>(ReadObject(text, pointer->GetPointeeTypeId()));
    }
    if (dynamic_cast<const ObjectFactoryChecker*>(&checker))
    {
        return Create<ObjectFactoryValue>(ReadFactory(text, Object::GetTypeId()));
    }
    const std::string expected = WhatIsWrong(checker.GetValueTypeName(), text);
    if (!expected.empty())
    {
        throw std::invalid_argument("'" + text + "' is not " + expected);
    }
    if (HasParts(checker.GetValueTypeName()) &&
        (!FitsTuples(checker, text) || HasWrongPart(checker, text)))
    {
        throw std::invalid_argument("'" + text +
                                    "' has a wrong or missing part: see --PrintAttributes=TYPE");
    }
    if (FitsEnumeration(checker, text))
    {
        if (Ptr<AttributeValue> value = checker.CreateValidValue(StringValue(text)))
        {
            return value;
        }
    }
    throw std::invalid_argument("'" + text + "' is not a value of " +
                                checker.GetUnderlyingTypeInformation());
}

} // namespace ns3
