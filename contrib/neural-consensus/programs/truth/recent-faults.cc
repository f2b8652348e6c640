// SPDX-License-Identifier: MIT
#include "recent-faults.h"

#include <algorithm>

namespace ns3::faults
{

template <typename Item, typename IsOver>
void
RecentFaults::Cursor::Copy(const std::vector<Item>& all,
                           std::vector<Item>& recent,
                           const IsOver& isOver)
{
    for (; seen < all.size(); ++seen)
    {
        places.push_back(seen);
    }
    const auto isPlaceOver = [&](std::size_t place) { return isOver(all[place]); };
    std::erase_if(places, isPlaceOver);
    recent.clear();
    for (const std::size_t place : places)
    {
        recent.push_back(all[place]);
    }
}

const FaultLog&
RecentFaults::Update(const FaultLog& log, Nanos since)
{
    const auto hasEnded = [since](const auto& each) {
        return each.span.end && *each.span.end < since;
    };
    m_downs.Copy(log.downs, m_recent.downs, hasEnded);
    m_cuts.Copy(log.cuts, m_recent.cuts, hasEnded);
    m_symptoms.Copy(log.symptoms, m_recent.symptoms, hasEnded);
    m_pauses.Copy(log.pauses, m_recent.pauses, hasEnded);
    m_deviations.Copy(log.deviations, m_recent.deviations, [since](const Deviation& deviation) {
        return deviation.at < since;
    });
    m_degradations.Copy(log.degradations, m_recent.degradations, [since](const auto& each) {
        return each.start + each.process->End() < since;
    });
    for (DownSpan& down : m_recent.downs)
    {
        down.cause.reset(); // it only matters before the crash
    }
    // Symptoms name their degradation by its place, and end no later than it does.
    const std::vector<std::size_t>& kept = m_degradations.places;
    for (SymptomSpan& symptom : m_recent.symptoms)
    {
        if (symptom.cause)
        {
            symptom.cause = std::ranges::find(kept, *symptom.cause) - kept.begin();
        }
    }
    return m_recent;
}

} // namespace ns3::faults
