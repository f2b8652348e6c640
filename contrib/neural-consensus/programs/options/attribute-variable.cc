// SPDX-License-Identifier: MIT
#include "attribute-variable.h"

#include "attribute-values.h"
#include "model/codec/text-values.h"

#include "ns3/pointer.h"
#include "ns3/type-id.h"

#include <cstdlib>
#include <iostream>
#include <set>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return the checker of Class::Attribute, null unless this very class declares the attribute */
Ptr<const AttributeChecker>
CheckerOfDeclared(const std::string& name)
{
    TypeId type;
    if (TypeId::LookupByNameFailSafe(name.substr(0, name.rfind("::")), &type))
    {
        for (std::size_t i = 0; i < type.GetAttributeN(); ++i)
        {
            if (type.GetAttributeFullName(i) == name)
            {
                return type.GetAttribute(i).checker;
            }
        }
    }
    return nullptr;
}

/** @return whether an argument with this value has the effect that the variable has */
bool
WorksAsArgument(const AttributeChecker& checker, const std::string& value)
{
    // The variable makes an object for each owner, and an argument makes one for all of them.
    if (dynamic_cast<const PointerChecker*>(&checker) != nullptr)
    {
        return false;
    }
    try
    {
        ReadAttributeValue(checker, value);
        return true;
    }
    catch (const std::invalid_argument&)
    {
        return false;
    }
}

} // namespace

std::vector<std::string>
ArgumentsOfAttributeVariable(const std::function<bool(const std::string&)>& isRefused)
{
    const char* variable = std::getenv("NS_ATTRIBUTE_DEFAULT");
    std::vector<std::string> arguments;
    std::set<std::string> names;
    for (const std::string_view part : codec::Split(variable ? variable : "", ';'))
    {
        const std::string setting(part);
        const std::size_t equals = setting.find('=');
        const std::string name = setting.substr(0, equals);
        if (setting.empty())
        {
            continue;
        }
        const auto warn = [&setting](const char* text) {
            std::cerr << "neural-consensus: " << setting << " in NS_ATTRIBUTE_DEFAULT " << text
                      << std::endl;
        };
        const auto checker = CheckerOfDeclared(name);
        if (!checker || equals == std::string::npos)
        {
            warn("has no effect: expected ns3::Class::Attribute=VALUE, with the class that "
                 "declares it");
        }
        else if (!names.insert(name).second)
        {
            warn("has no effect, since an earlier setting has this name");
        }
        else if (isRefused("--" + setting) ||
                 !WorksAsArgument(*checker, setting.substr(equals + 1)))
        {
            warn("is not recorded in summary.json: set the variable again to repeat this run");
        }
        else
        {
            arguments.push_back("--" + setting);
        }
    }
    return arguments;
}

} // namespace ns3
