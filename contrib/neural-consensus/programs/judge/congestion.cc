// SPDX-License-Identifier: MIT
#include "congestion.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

constexpr TimeSet::Nanos BUSY_SLOT = std::chrono::milliseconds(250);

/** Features show slowness for so long after its end. */
constexpr std::chrono::seconds AFTER_CONGESTION{2};

/** @return when slowness shows in the features of each link; a host is its server's own link */
std::map<neural::Link, TimeSet>
WhenSlownessShows(const std::vector<Congestion>& congestion)
{
    std::map<neural::Link, TimeSet> shown;
    const TimeSet::Nanos upToLastTick = AFTER_CONGESTION + TimeSet::Nanos(1);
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
WithCongestionColumn(const faults::TruthColumns& columns, const std::vector<Congestion>& congestion)
{
    return {
        columns.names + ",congested",
        [append = columns.append,
         shown = WhenSlownessShows(congestion)](const faults::LabelKey& key, std::string& line) {
            append(key, line);
            const auto shows = [&](uint32_t a, uint32_t b) {
                const auto times = shown.find(std::minmax(a, b));
                return times != shown.end() && times->second.Contains(key.at);
            };
            const bool isCongested = shows(key.observer, key.target) ||
                                     shows(key.observer, key.observer) ||
                                     shows(key.target, key.target);
            line += isCongested ? ",1" : ",0";
        }};
}

} // namespace ns3::judge
