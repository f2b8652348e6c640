// SPDX-License-Identifier: MIT
#include "slow-paths.h"

#include <algorithm>
#include <ranges>

namespace ns3::neural
{

std::set<Path>
PathsOfOneFault(const std::map<Link, float>& suspects, const Contacts& contacts)
{
    constexpr float SHARE_OF_LIKELIEST = 0.4F; // with less evidence, a link adds no server
    const auto evidenceOf = [](const auto& suspect) { return suspect.second; };
    const auto [first, most] = *std::ranges::max_element(suspects, {}, evidenceOf);
    std::map<uint32_t, bool> sides{{first.first, false}, {first.second, true}};
    const auto addsServer = [&](const auto& suspect) {
        return sides.contains(suspect.first.first) != sides.contains(suspect.first.second) &&
               suspect.second >= SHARE_OF_LIKELIEST * most;
    };
    while (std::ranges::any_of(suspects, addsServer))
    {
        auto candidates = suspects | std::views::filter(addsServer);
        const auto [a, b] = std::ranges::max_element(candidates, {}, evidenceOf)->first;
        const auto [known, added] = sides.contains(a) ? Link{a, b} : Link{b, a};
        sides[added] = !sides.at(known);
    }
    std::set<Path> paths;
    for (const Path path : contacts.Paths() | std::views::keys)
    {
        if (sides.contains(path.from) && sides.contains(path.to) &&
            sides.at(path.from) != sides.at(path.to))
        {
            paths.insert(path);
        }
    }
    return paths;
}

} // namespace ns3::neural
