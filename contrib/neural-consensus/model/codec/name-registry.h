// SPDX-License-Identifier: MIT
#ifndef NAME_REGISTRY_H
#define NAME_REGISTRY_H

#include "text-values.h"

#include <algorithm>
#include <deque>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3::codec
{

/**
 * What options ask for by name: the module's own things first, then those that a program adds. What
 * is in it stays where it is.
 */
template <typename Thing>
class NameRegistry
{
  public:
    /** @param what the things are, for messages */
    explicit NameRegistry(std::string what)
        : m_what(std::move(what))
    {
    }

    /** @throws std::invalid_argument where the name has other signs than options allow, or is taken
     */
    void Add(const std::string& name, Thing thing)
    {
        constexpr const char* SIGNS = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                      "0123456789-_";
        if (name.empty() || name.find_first_not_of(SIGNS) != std::string::npos)
        {
            throw std::invalid_argument(m_what + " \"" + name +
                                        "\": expected a name of letters, digits, - and _");
        }
        if (std::ranges::contains(m_names, name))
        {
            throw std::invalid_argument(m_what + " \"" + name +
                                        "\": expected a name that is not taken");
        }
        m_names.push_back(name);
        m_things.push_back(std::move(thing));
    }

    /** @throws std::invalid_argument naming all that there are */
    const Thing& Find(const std::string& name) const
    {
        const auto at = std::ranges::find(m_names, name);
        if (at != m_names.end())
        {
            return m_things[at - m_names.begin()];
        }
        throw std::invalid_argument("unknown " + m_what + " \"" + name + "\", expected one of " +
                                    Join(m_names));
    }

    /** @return the thing at a place of Names() */
    const Thing& At(std::size_t place) const
    {
        return m_things.at(place);
    }

    const std::vector<std::string>& Names() const
    {
        return m_names;
    }

  private:
    std::string m_what;
    std::vector<std::string> m_names;
    std::deque<Thing> m_things; //!< at the same places
};

} // namespace ns3::codec

#endif /* NAME_REGISTRY_H */
