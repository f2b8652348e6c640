// SPDX-License-Identifier: MIT
#include "congestion.h"

#include <algorithm>
#include <ranges>

namespace ns3::judge
{

namespace
{

constexpr Nanos BUSY_SLOT = std::chrono::milliseconds(250);

/** Features show slowness for so long after its end. */
constexpr std::chrono::seconds AFTER_CONGESTION{2};

/** @return when slowness shows in the features of each link; a host is its server's own link */
std::map<neural::Link, TimeSet>
WhenSlownessShows(const std::vector<Congestion>& congestion)
{
    std::map<neural::Link, TimeSet> shown;
    const Nanos upToLastTick = AFTER_CONGESTION + Nanos(1);
    for (const Congestion& slowness : congestion)
    {
        if (slowness.server != 0)
        {
            shown[{slowness.server, slowness.server}].Add(slowness.times.Widened({}, upToLastTick));
        }
        for (const TimeSpan span : slowness.times.Spans())
        {
            for (const auto& [path, times] : slowness.paths)
            {
                if (times.Overlaps(span))
                {
                    shown[std::minmax(path.from, path.to)].Add(
                        {span.start, span.end + upToLastTick});
                }
            }
        }
    }
    return shown;
}

/** @return whether the link of a row's pair, or one of its ends, is among the slow ones then */
bool
Concerns(const std::map<neural::Link, TimeSet>& slow, const faults::LabelKey& key)
{
    const auto isSlow = [&](uint32_t a, uint32_t b) {
        const auto times = slow.find(std::minmax(a, b));
        return times != slow.end() && times->second.Contains(key.at);
    };
    return isSlow(key.observer, key.target) || isSlow(key.observer, key.observer) ||
           isSlow(key.target, key.target);
}

/**
 * @return whether it looks like an injected fault. Load, busy disks and a path's recurring slowness
 *         are the normal state of a deployment: a model that never learns them raises alarms there.
 */
bool
Misleads(const Congestion& slowness)
{
    constexpr std::size_t RECURRING = 3; // spells in a run
    return slowness.cause == Congestion::Cause::QUEUE ||
           (slowness.cause == Congestion::Cause::NETWORK &&
            slowness.times.Widened({}, AFTER_CONGESTION).Spans().size() < RECURRING);
}

} // namespace

void
MostOfTheTime::Add(TimeSpan span)
{
    while (span.start < span.end)
    {
        if (span.start >= m_slot.end)
        {
            m_slot.start = span.start / BUSY_SLOT * BUSY_SLOT;
            m_slot.end = m_slot.start + BUSY_SLOT;
            m_held = {};
        }
        m_held += std::min(span.end, m_slot.end) - span.start;
        if (2 * m_held >= BUSY_SLOT)
        {
            m_slots.Add(m_slot);
        }
        span.start = m_slot.end;
    }
}

TimeSet
MostOfTheTime::Times() const
{
    return m_slots.Bridged(BUSY_SLOT).Lasting(4 * BUSY_SLOT);
}

TimeSet
CongestedTimes(const TimeSet& overdue)
{
    MostOfTheTime congested;
    for (const TimeSpan span : overdue.Spans())
    {
        congested.Add(span);
    }
    return congested.Times();
}

faults::TruthColumns
WithCongestionColumns(const faults::TruthColumns& columns,
                      const std::vector<Congestion>& congestion)
{
    const auto misleading =
        congestion | std::views::filter(Misleads) | std::ranges::to<std::vector>();
    return {
        columns.names + ",congested,misleading",
        [append = columns.append,
         slow = WhenSlownessShows(congestion),
         misleads = WhenSlownessShows(misleading)](const faults::LabelKey& key, std::string& line) {
            append(key, line);
            line += Concerns(slow, key) ? ",1" : ",0";
            line += Concerns(misleads, key) ? ",1" : ",0";
        }};
}

} // namespace ns3::judge
