// SPDX-License-Identifier: MIT
#include "latency-record.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ns3
{

void
LatencyRecord::Add(Time latency)
{
    const auto nanoseconds = static_cast<uint64_t>(latency.GetNanoSeconds());
    m_nanoseconds.Add(nanoseconds);
    m_longest = std::max(m_longest, nanoseconds);
}

std::size_t
LatencyRecord::Count() const
{
    return m_nanoseconds.Size();
}

std::optional<Time>
LatencyRecord::Percentile(double share) const
{
    if (Count() == 0)
    {
        return std::nullopt;
    }
    // Radix selection: each pass over all latencies finds the next digit of the one at this rank.
    constexpr int DIGIT = 11; // bits
    auto rank = static_cast<std::size_t>(std::lround(share * static_cast<double>(Count() - 1)));
    uint64_t found = 0;
    for (int shift = 63 / DIGIT * DIGIT; shift >= 0; shift -= DIGIT)
    {
        if (m_longest >> shift == 0)
        {
            continue;
        }
        std::array<std::size_t, 1U << DIGIT> counts{};
        m_nanoseconds.ForEach([&](uint64_t latency) {
            if (latency >> shift >> DIGIT == found)
            {
                ++counts[(latency >> shift) % counts.size()];
            }
        });
        std::size_t digit = 0;
        for (; rank >= counts[digit]; ++digit)
        {
            rank -= counts[digit];
        }
        found = found << DIGIT | digit;
    }
    return NanoSeconds(found);
}

} // namespace ns3
