// SPDX-License-Identifier: MIT
#include "holds.h"

#include "model/codec/text-values.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::neural
{

void
SetHold(Holds& holds, const std::string& cause, const std::string& time)
{
    const std::optional<std::chrono::nanoseconds> hold = codec::ParseTime(time);
    if (!hold || hold->count() < 0 || *hold > LONGEST_HOLD)
    {
        throw std::invalid_argument("'" + time + "' is not a hold from 0s to 24h, such as 4s");
    }
    if (cause.empty())
    {
        holds.fill(*hold);
        return;
    }
    const auto* named = std::ranges::find(HOLD_CAUSES, cause);
    if (named == HOLD_CAUSES.end())
    {
        throw std::invalid_argument(
            "'" + cause + "' has no hold: expected processor, memory, disk, link or other");
    }
    holds.at(named - HOLD_CAUSES.begin()) = *hold;
}

std::optional<std::string>
CauseOfHoldKey(const std::string& key)
{
    for (const std::string cause : HOLD_CAUSES)
    {
        if (key == cause + "-hold")
        {
            return cause;
        }
    }
    return key == "hold" ? std::optional<std::string>("") : std::nullopt;
}

} // namespace ns3::neural
