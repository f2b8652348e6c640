// SPDX-License-Identifier: MIT
#include "contact-log.h"

#include <algorithm>

namespace ns3::neural
{

ContactLog::ContactLog(uint32_t servers, const std::set<Path>& watched, Nanos period)
    : m_period(period),
      m_shortestGap(std::clamp<Nanos>(std::chrono::milliseconds(300), 3 * period / 2, 3 * period)),
      m_servers(servers + 1)
{
    for (const Path path : watched)
    {
        m_contacts[path].isWatched = true;
        m_contacts.try_emplace(path.Reversed());
    }
}

void
ContactLog::TakeStart(Nanos time, uint32_t id)
{
    Server& server = m_servers.at(id);
    server.absences.push_back({{server.lastSign.value_or(Nanos{}), time},
                               server.lastSign ? Absence::End::RESTARTED : Absence::End::UNKNOWN});
    server.lastSign = time;
}

void
ContactLog::TakeSent(Nanos time, uint32_t id)
{
    Server& server = m_servers.at(id);
    if (server.lastSign && time - *server.lastSign >= m_shortestGap)
    {
        server.absences.push_back({{*server.lastSign, time}, Absence::End::RESUMED});
    }
    server.lastSign = time;
}

void
ContactLog::TakeArrival(Nanos time, uint32_t observer, const detection::PeerArrival& arrival)
{
    const Path path{arrival.peer, observer};
    TakeSent(time, path.to);
    const auto known = m_contacts.find(path);
    if (known == m_contacts.end()) // the peer is no server
    {
        return;
    }
    Contact& contact = known->second;
    Hear(contact, time);
    if (arrival.kind == detection::PeerArrival::Kind::HEARTBEAT)
    {
        const Nanos due = std::exchange(contact.lastHeartbeat, time) + m_period;
        if (time - due > m_period / 2 && time - due < 4 * m_period)
        {
            contact.losses.Add({due, time});
        }
        return;
    }
    Contact& reverse = m_contacts.at(path.Reversed());
    contact.roundTrip = std::min(contact.roundTrip.value_or(Nanos::max()), arrival.roundTrip);
    reverse.roundTrip = contact.roundTrip;
    if (!reverse.isWatched)
    {
        Hear(reverse, time);
    }
}

void
ContactLog::Hear(Contact& contact, Nanos time) const
{
    if (time - contact.lastHeard >= m_shortestGap)
    {
        // The moment of the arrival keeps two gaps apart.
        contact.gaps.Add({contact.lastHeard + Nanos(1), time});
    }
    contact.lastHeard = time;
}

uint32_t
ContactLog::Servers() const
{
    return m_servers.size() - 1;
}

ContactLog::Nanos
ContactLog::Period() const
{
    return m_period;
}

ContactLog::Nanos
ContactLog::ShortestGap() const
{
    return m_shortestGap;
}

ContactLog::Nanos
ContactLog::RoundTrip(Path path) const
{
    return m_contacts.at(path).roundTrip.value_or(Nanos{});
}

bool
ContactLog::StandsOutByLoss(Path path, TimeSpan span) const
{
    const auto lostOn = [&](Path each) { return m_contacts.at(each).losses.Within(span).Length(); };
    std::vector<Nanos> all;
    for (const auto& [each, contact] : m_contacts)
    {
        if (contact.isWatched)
        {
            all.push_back(lostOn(each));
        }
    }
    std::sort(all.begin(), all.end());
    return std::max(lostOn(path), lostOn(path.Reversed())) >= 3 * all[(all.size() - 1) / 2];
}

std::vector<ContactLog::Absence>
ContactLog::AbsencesOf(uint32_t id, TimeSpan run) const
{
    const Server& server = m_servers.at(id);
    std::vector<Absence> all = server.absences;
    if (const Nanos last = server.lastSign.value_or(run.start); run.end - last >= m_shortestGap)
    {
        all.push_back({{last, run.end}, Absence::End::UNKNOWN});
    }
    std::vector<Absence> inRun;
    for (const auto& [span, end] : all)
    {
        if (span.Overlaps(run))
        {
            inRun.push_back({{std::max(span.start, run.start), std::min(span.end, run.end)}, end});
        }
    }
    return inRun;
}

std::map<Path, TimeSet>
ContactLog::Gaps(TimeSpan run) const
{
    std::map<Path, TimeSet> gaps;
    for (auto [path, contact] : m_contacts)
    {
        Hear(contact, run.end);
        gaps[path] = contact.gaps.Within(run);
    }
    return gaps;
}

} // namespace ns3::neural
