// SPDX-License-Identifier: MIT
#include "congestion.h"

#include <algorithm>

namespace ns3::judge
{

TimeSet
CongestedTimes(const TimeSet& overdue)
{
    constexpr TimeSet::Nanos SLOT = std::chrono::milliseconds(250);
    TimeSet busy;
    TimeSpan slot;
    for (const TimeSpan span : overdue.Spans())
    {
        while (slot.end < span.end)
        {
            slot.start = std::max(slot.end, span.start / SLOT * SLOT);
            slot.end = slot.start + SLOT;
            if (2 * overdue.Within(slot).Length() >= SLOT)
            {
                busy.Add(slot);
            }
        }
    }
    return busy.Bridged(SLOT).Lasting(4 * SLOT);
}

} // namespace ns3::judge
