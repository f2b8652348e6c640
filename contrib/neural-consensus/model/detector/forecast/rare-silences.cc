// SPDX-License-Identifier: MIT
#include "rare-silences.h"

#include <algorithm>
#include <chrono>
#include <cstddef>

namespace ns3::forecast
{

std::vector<StallRecord::Stall>
RareSilences::Recall(const StallRecord::Stall& stall, bool losesHeartbeats)
{
    constexpr Nanos MEMORY = std::chrono::hours(2);
    constexpr std::size_t MOST = 16;
    constexpr float ALIKE = 2.5F;       // the longer of two silences over the shorter one, at most
    constexpr float LONGEST_WAIT = 300; // periods, as of the moments in waits.cc
    if (stall.lateness > LONGEST_WAIT)
    {
        return {};
    }
    while (m_stalls.size() >= MOST || (!m_stalls.empty() && stall.due - m_stalls[0].due > MEMORY))
    {
        m_stalls.erase(m_stalls.begin());
    }
    const auto differs = [&stall](const StallRecord::Stall& other) {
        return other.lateness > ALIKE * stall.lateness || stall.lateness > ALIKE * other.lateness;
    };
    if (m_stalls.end() - m_stalls.begin() - std::ranges::count_if(m_stalls, differs) <
        (losesHeartbeats ? 3 : 1))
    {
        m_stalls.push_back(stall);
        return {};
    }
    const auto alike = std::stable_partition(m_stalls.begin(), m_stalls.end(), differs);
    std::vector<StallRecord::Stall> earlier(alike, m_stalls.end());
    m_stalls.erase(alike, m_stalls.end());
    return earlier;
}

} // namespace ns3::forecast
