// SPDX-License-Identifier: MIT
#include "session-gaps.h"

#include <algorithm>
#include <iterator>

namespace ns3::codec
{

SessionGaps::SessionGaps(std::vector<Session> sessions)
{
    std::ranges::stable_sort(sessions,
                             [](const Session& a, const Session& b) { return a.first < b.first; });
    const Session* latest = nullptr; // of those so far, the one that ends last
    Nanos resumed = Nanos::min();    // the latest time at which one of them is resumed
    for (const Session& session : sessions)
    {
        if (latest && resumed >= session.first)
        {
            const Nanos lag = latest->resumes ? latest->next - session.first : Nanos(0);
            const Nanos begin =
                latest->last + latest->period - (lag < latest->period ? lag : Nanos(0));
            if (begin < session.first)
            {
                m_gaps.push_back({begin - Total(), session.first});
            }
        }
        latest = !latest || session.last > latest->last ? &session : latest;
        resumed = session.resumes ? std::max(resumed, session.next) : resumed;
    }
}

Nanos
SessionGaps::Joined(Nanos recorded) const
{
    const auto next =
        std::ranges::partition_point(m_gaps, [&](const Gap& gap) { return gap.end <= recorded; });
    const Nanos joined = next == m_gaps.begin()
                             ? recorded
                             : std::prev(next)->place + (recorded - std::prev(next)->end);
    return next == m_gaps.end() ? joined : std::min(joined, next->place);
}

Nanos
SessionGaps::Recorded(Nanos joined) const
{
    const auto next =
        std::ranges::partition_point(m_gaps, [&](const Gap& gap) { return gap.place <= joined; });
    return next == m_gaps.begin() ? joined
                                  : std::prev(next)->end + (joined - std::prev(next)->place);
}

Nanos
SessionGaps::Total() const
{
    return m_gaps.empty() ? Nanos(0) : m_gaps.back().end - m_gaps.back().place;
}

} // namespace ns3::codec
