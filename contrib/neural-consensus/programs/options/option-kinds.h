// SPDX-License-Identifier: MIT
#ifndef OPTION_KINDS_H
#define OPTION_KINDS_H

#include <boost/program_options/value_semantic.hpp>
#include <stdexcept>
#include <string>

namespace ns3
{

/** An option whose text is read later; without a default its absence means something. */
inline boost::program_options::value_semantic*
Text(std::string& into, const char* placeholder, const char* byDefault = nullptr)
{
    auto* value = boost::program_options::value<std::string>(&into)->value_name(placeholder);
    return byDefault ? value->default_value(byDefault) : value;
}

/** @throws std::invalid_argument where an option that a program needs is not given */
inline void
RequireOption(bool given, const char* option)
{
    if (!given)
    {
        throw std::invalid_argument(std::string("option --") + option +
                                    " is missing: expected it once at least, see --help");
    }
}

} // namespace ns3

#endif /* OPTION_KINDS_H */
