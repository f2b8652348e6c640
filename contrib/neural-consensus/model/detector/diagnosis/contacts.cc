// SPDX-License-Identifier: MIT
#include "contacts.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

Contacts::Contacts(uint32_t servers, const std::set<Path>& watched, Nanos period)
    : m_period(period),
      m_shortestGap(std::clamp<Nanos>(std::chrono::milliseconds(300), 3 * period / 2, 3 * period)),
      m_servers(servers + 1)
{
    for (const Path path : watched)
    {
        m_contacts[path].isWatched = true;
        m_contacts.try_emplace(path.Reversed());
    }
    for (const auto& [path, contact] : m_contacts)
    {
        m_servers.at(path.from).peers.push_back(path.to);
    }
}

void
Contacts::Take(const SignOfLife& sign)
{
    using Kind = SignOfLife::Kind;
    if (sign.kind == Kind::ADDED_PEER || sign.kind == Kind::REMOVED_PEER)
    {
        m_removals.Take(sign.time, sign.entry, sign.peer, sign.kind == Kind::REMOVED_PEER);
    }
    else if (sign.kind == Kind::GOT_VOTE)
    {
        m_votes.TakeVote(sign.time, {sign.peer, sign.server}, {sign.entry, sign.step});
    }
    else
    {
        TakeOfMonitor(sign);
    }
}

void
Contacts::TakeOfMonitor(const SignOfLife& sign)
{
    NoteRunning(sign);
    const Path path{sign.peer, sign.server};
    const auto known = sign.peer == 0 ? m_contacts.end() : m_contacts.find(path);
    if (known == m_contacts.end()) // nothing has arrived, or the peer is no server
    {
        return;
    }
    Contact& contact = known->second;
    Hear(contact, sign.time);
    if (sign.kind == SignOfLife::Kind::GOT_HEARTBEAT)
    {
        NoteHeartbeat(contact, sign.time);
        m_votes.TakeDecided(sign.time, sign.peer, sign.entry);
        return;
    }
    // A reply also shows that the reverse path works, which counts if that is not watched.
    Contact& reverse = m_contacts.at(path.Reversed());
    contact.roundTrip = std::min(contact.roundTrip.value_or(Nanos::max()), sign.roundTrip);
    reverse.roundTrip = contact.roundTrip;
    contact.roundTrips.Take(sign.time, sign.roundTrip);
    reverse.roundTrips = contact.roundTrips;
    if (!reverse.isWatched)
    {
        Hear(reverse, sign.time);
    }
}

void
Contacts::NoteRunning(const SignOfLife& sign)
{
    Server& server = m_servers.at(sign.server);
    const std::optional<Nanos> last = std::exchange(server.lastSign, sign.time);
    const TimeSpan silence{last.value_or(Nanos{}), sign.time};
    if (sign.kind == SignOfLife::Kind::STARTED)
    {
        server.absences.push_back(
            {silence, last ? Absence::End::RESTARTED : Absence::End::UNKNOWN});
        server.backSince = sign.time;
    }
    else if (last && silence.Length() >= m_shortestGap)
    {
        server.absences.push_back({silence, Absence::End::RESUMED});
        server.backSince = silence.Length() >= SettlingTime() ? sign.time : server.backSince;
    }
}

void
Contacts::NoteHeartbeat(Contact& contact, Nanos time) const
{
    constexpr int REMEMBERED_PERIODS = 600;
    const Nanos due = std::exchange(contact.lastHeartbeat, time) + m_period;
    if (time - due > m_period / 2 && time - due < 4 * m_period)
    {
        contact.losses.push_back({due, time});
    }
    if (!contact.losses.empty() &&
        contact.losses.front().end < time - REMEMBERED_PERIODS * m_period)
    {
        contact.losses.pop_front();
    }
}

void
Contacts::Hear(Contact& contact, Nanos time) const
{
    if (const Nanos gap = time - std::exchange(contact.lastHeard, time); gap >= m_shortestGap)
    {
        contact.lastGapEnd = time;
        contact.lastGap = gap;
    }
}

uint32_t
Contacts::Servers() const
{
    return m_servers.size() - 1;
}

Nanos
Contacts::Period() const
{
    return m_period;
}

Nanos
Contacts::ShortestGap() const
{
    return m_shortestGap;
}

Nanos
Contacts::SettlingTime() const
{
    return std::max<Nanos>(std::chrono::seconds(1), 5 * m_period);
}

Nanos
Contacts::LastSign(uint32_t server) const
{
    return m_servers.at(server).lastSign.value_or(Nanos{});
}

const std::vector<Absence>&
Contacts::AbsencesOf(uint32_t server) const
{
    return m_servers.at(server).absences;
}

Nanos
Contacts::BackSince(uint32_t server) const
{
    return m_servers.at(server).backSince;
}

const std::vector<uint32_t>&
Contacts::PeersOf(uint32_t server) const
{
    return m_servers.at(server).peers;
}

const std::map<Path, Contacts::Contact>&
Contacts::Paths() const
{
    return m_contacts;
}

const Removals&
Contacts::GetRemovals() const
{
    return m_removals;
}

const VoteRecord&
Contacts::GetVotes() const
{
    return m_votes;
}

bool
Contacts::StandsOutByLoss(Path path, Nanos since) const
{
    const auto lostOn = [&](Path each) {
        const std::deque<TimeSpan>& losses = m_contacts.at(each).losses;
        Nanos lost{};
        for (auto loss = losses.rbegin(); loss != losses.rend() && loss->end > since; ++loss)
        {
            lost += loss->Length();
        }
        return lost;
    };
    std::vector<Nanos> all;
    for (const auto& [each, contact] : m_contacts)
    {
        if (contact.isWatched)
        {
            all.push_back(lostOn(each));
        }
    }
    std::ranges::sort(all);
    return std::max(lostOn(path), lostOn(path.Reversed())) >= 3 * all[(all.size() - 1) / 2];
}

} // namespace ns3::neural
