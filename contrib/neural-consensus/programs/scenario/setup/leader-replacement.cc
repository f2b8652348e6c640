// SPDX-License-Identifier: MIT
#include "leader-replacement.h"

#include "model/leadership/election-adviser.h"
#include "model/leadership/raft-connection.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

constexpr int64_t PAUSE_SECONDS = 5; //!< in which a transfer ends, and detectors see what it did

/** Each new leader of etcd renews all leases, and its alert fires at four changes in 15 minutes. */
constexpr int64_t USUAL_INTERVAL_MINUTES = 6;

} // namespace

LeaderReplacement::LeaderReplacement(std::vector<Ptr<ConsensusServer>> servers,
                                     const ElectionOptions& options)
    : m_servers(std::move(servers)),
      m_policy(options.policy),
      m_interval(std::max(IntervalIn(options), Seconds(PAUSE_SECONDS)))
{
}

Time
LeaderReplacement::IntervalIn(const ElectionOptions& options)
{
    return options.changeInterval.value_or(Minutes(USUAL_INTERVAL_MINUTES));
}

void
LeaderReplacement::Listen(uint32_t observer, detection::SuspicionSource& detector)
{
    detector.Listen([this, observer](uint32_t peer, detection::Opinion opinion) {
        opinion.overdue = false; // the system itself decides how long it waits for a leader
        m_health[peer][observer] = leadership::HealthIn(opinion);
        Consider();
    });
    if (auto* adviser = dynamic_cast<ElectionAdviser*>(&detector))
    {
        adviser->TransferBy([this, observer](uint32_t successor, raft::TransferCause cause) {
            return Simulator::Now() >= m_next && Leader() == observer &&
                   MayLead(successor, observer) && m_policy->WhyTransfer(cause) &&
                   Transfer(observer, successor);
        });
    }
}

/** @return whether the leader begins to transfer leadership */
bool
LeaderReplacement::Transfer(uint32_t leader, uint32_t successor)
{
    const bool hasBegun = m_servers[leader - 1]->HandOver(successor);
    const Time wait = hasBegun ? m_interval : Seconds(PAUSE_SECONDS);
    m_next = Simulator::Now() + wait;
    Simulator::Schedule(wait, &LeaderReplacement::Consider, this);
    return hasBegun;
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
    const auto against = std::ranges::count_if(reports, [&](const auto& report) {
        return m_policy->WhyReplace(report.second) != nullptr;
    });
    const uint32_t successor = Successor(leader);
    if (2 * static_cast<std::size_t>(against) > m_servers.size() && successor != 0)
    {
        Transfer(leader, successor);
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
        reports != m_health.end() && std::ranges::any_of(reports->second, [&](const auto& report) {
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
