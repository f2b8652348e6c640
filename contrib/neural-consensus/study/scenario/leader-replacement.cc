// SPDX-License-Identifier: MIT
#include "leader-replacement.h"

#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

constexpr int64_t PAUSE_SECONDS = 5; //!< in which a transfer ends, and detectors see what it did

} // namespace

LeaderReplacement::LeaderReplacement(std::vector<Ptr<ConsensusServer>> servers,
                                     std::shared_ptr<const raft::ElectionPolicy> policy)
    : m_servers(std::move(servers)),
      m_policy(std::move(policy))
{
}

void
LeaderReplacement::Listen(uint32_t observer, detection::SuspicionSource& detector)
{
    detector.Listen([this, observer](uint32_t peer, detection::Opinion opinion) {
        opinion.overdue = false; // the system itself decides how long it waits for a leader
        m_health[peer][observer] = RaftHelper::HealthIn(opinion);
        Consider();
    });
    detector.Advise([this, observer](uint32_t heir) {
        if (Simulator::Now() < m_next || Leader() != observer || !MayLead(heir, observer) ||
            !m_policy->WhyReplace(raft::Health::PRE_FAILURE))
        {
            return false;
        }
        m_next = Simulator::Now() + Seconds(PAUSE_SECONDS);
        Simulator::Schedule(Seconds(PAUSE_SECONDS), &LeaderReplacement::Consider, this);
        return m_servers[observer - 1]->HandOver(heir);
    });
}

void
LeaderReplacement::Consider()
{
    const uint32_t leader = Leader();
    if (leader == 0 || Simulator::Now() < m_next)
    {
        return;
    }
    const auto& reports = m_health[leader];
    const auto against = std::count_if(reports.begin(), reports.end(), [&](const auto& report) {
        return m_policy->WhyReplace(report.second) != nullptr;
    });
    const uint32_t successor = Successor(leader);
    if (2 * static_cast<std::size_t>(against) > m_servers.size() && successor != 0)
    {
        m_next = Simulator::Now() + Seconds(PAUSE_SECONDS);
        m_servers[leader - 1]->HandOver(successor);
    }
}

uint32_t
LeaderReplacement::Leader() const
{
    uint32_t leader = 0;
    uint64_t latest = 0;
    for (const auto& server : m_servers)
    {
        const ConsensusProgress progress = server->Progress();
        if (progress.coordinator && progress.attempt >= latest)
        {
            leader = server->GetServerId();
            latest = progress.attempt;
        }
    }
    return leader;
}

/** Whether a server runs, and no other than the leader has anything against it. */
bool
LeaderReplacement::MayLead(uint32_t server, uint32_t leader) const
{
    const auto reports = m_health.find(server);
    const bool isAvoided =
        reports != m_health.end() &&
        std::any_of(reports->second.begin(), reports->second.end(), [&](const auto& report) {
            // To a slow leader all others seem late.
            return report.first != leader && m_policy->WhyAvoid(report.second) != nullptr;
        });
    return server != leader && m_servers[server - 1]->IsUp() && !isAvoided;
}

/** The first server that may lead, 0 without one. */
uint32_t
LeaderReplacement::Successor(uint32_t leader) const
{
    for (const auto& server : m_servers)
    {
        if (MayLead(server->GetServerId(), leader))
        {
            return server->GetServerId();
        }
    }
    return 0;
}

} // namespace ns3
