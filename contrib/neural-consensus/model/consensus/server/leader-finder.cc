// SPDX-License-Identifier: MIT
#include "leader-finder.h"

#include <algorithm>
#include <utility>

namespace ns3
{

LeaderFinder::LeaderFinder(std::vector<uint32_t> servers, bool followsRedirects)
    : m_servers(std::move(servers)),
      m_followsRedirects(followsRedirects),
      m_leader(m_servers.front())
{
}

uint32_t
LeaderFinder::Leader() const
{
    return m_leader;
}

uint32_t
LeaderFinder::ConfirmedLeader() const
{
    return m_confirmed;
}

bool
LeaderFinder::IsTold() const
{
    return m_isTold;
}

uint32_t
LeaderFinder::After(uint32_t server) const
{
    auto at = std::ranges::find(m_servers, server);
    return at == m_servers.end() || ++at == m_servers.end() ? m_servers.front() : *at;
}

uint32_t
LeaderFinder::AfterRefusal(uint32_t server, uint32_t named) const
{
    const bool isUseful =
        m_followsRedirects && named != server && std::ranges::contains(m_servers, named);
    return isUseful ? named : After(server);
}

const char*
LeaderFinder::OnAnnouncement(uint32_t server, raft::Term term)
{
    if (!std::ranges::contains(m_servers, server))
    {
        return "it is no server of this client";
    }
    m_isTold = true;
    if (term <= m_term)
    {
        return "its term is not above that of the known leader";
    }
    if (m_doubted.contains(server))
    {
        return "it has not answered since its last announcement";
    }
    TurnTo(server);
    m_confirmed = server;
    m_term = term;
    return nullptr;
}

void
LeaderFinder::OnAnswer(uint32_t server, uint32_t asked, raft::TimePoint now)
{
    m_doubted.erase(server);
    if (m_isTold && server != asked && server != m_leader && (m_hasAnswered || m_term > 0))
    {
        return; // a late answer of a former leader
    }
    TurnTo(server);
    m_confirmed = server;
    m_hasAnswered = true;
    m_answeredAt = now;
}

void
LeaderFinder::OnRefusal(uint32_t server, uint32_t named)
{
    if (server == m_leader && m_term > 0 && !m_hasAnswered)
    {
        // Its announcements are ignored until it answers, so a byzantine server costs one retry.
        m_doubted.insert(server);
    }
    TurnTo(AfterRefusal(server, named));
}

void
LeaderFinder::OnSilence(uint32_t server, raft::TimePoint askedAt, raft::TimePoint now)
{
    // A leader that has answered in the second half of the wait is alive: one request was lost.
    const bool isAlive = m_isTold && m_hasAnswered && m_answeredAt > askedAt + (now - askedAt) / 2;
    if (server == m_leader && !isAlive)
    {
        OnRefusal(server, raft::NO_SERVER);
    }
}

/** A term lasts only as long as the client stays with its server, so a false one blocks no others.
 */
void
LeaderFinder::TurnTo(uint32_t server)
{
    if (std::exchange(m_leader, server) != server)
    {
        m_term = 0;
        m_hasAnswered = false;
    }
}

} // namespace ns3
