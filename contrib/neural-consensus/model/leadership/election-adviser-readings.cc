// SPDX-License-Identifier: MIT
// What the adviser reads from its host and its server.

#include "election-adviser.h"
#include "model/consensus/server/client-table.h"
#include "model/environment/host/host-stalls.h"
#include "model/environment/host/nanos.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/node-clock.h"
#include "ns3/node-disk.h"
#include "ns3/node.h"
#include "ns3/raft-application.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

/** The time of a write is a fading mean of about so many. */
constexpr int WRITES_IN_THE_MEAN = 8;

} // namespace

/** @return null for a real server */
Ptr<RaftApplication>
ElectionAdviser::FindRaft() const
{
    return DynamicCast<RaftApplication>(ConsensusServer::Of(m_monitor->GetNode()));
}

leadership::OwnReadings
ElectionAdviser::ReadOwnHost()
{
    leadership::OwnReadings readings{m_monitor->GetStatus(), ToNanos(WriteTime())};
    if (const auto heap = m_stalls ? m_stalls->ReadHeap() : std::nullopt)
    {
        readings.heap = detection::HeapReading{heap->young, heap->old};
    }
    if (const auto server = FindRaft(); server && server->GetClients())
    {
        const ClientTable& clients = *server->GetClients();
        const Nanos now = m_clock->Monotonic();
        readings.wait = clients.Wait();
        readings.clients = clients.RoundTrip(now).value_or(Nanos(0));
        readings.freshClients = clients.CountFresh(now);
        readings.heardClients = clients.CountHeard(now);
        readings.knownClients = static_cast<uint16_t>(clients.Clients(now).size());
    }
    return readings;
}

void
ElectionAdviser::RecordOutcomes(Nanos now)
{
    const auto server = FindRaft();
    if (!server || !server->GetClients())
    {
        return;
    }
    for (const auto& [leader, outcome] : server->GetClients()->GetOutcomes())
    {
        if (Watches(leader) || leader == m_monitor->GetHostId())
        {
            auto& record = Watches(leader) ? m_estimate->Peer(leader) : m_estimate->Own();
            record.asLeader.TakeReports(now, outcome.requests, outcome.late);
        }
    }
}

/** @return whether the own server's core bears out a claim to lead; true for a real server */
bool
ElectionAdviser::MayLead(const detection::PeerArrival& arrival) const
{
    const auto server = FindRaft();
    const raft::RaftCore* core = server ? server->GetCore() : nullptr;
    if (!core)
    {
        return true;
    }
    if (core->GetLeader() != raft::NO_SERVER)
    {
        return core->GetLeader() == arrival.peer && core->GetTerm() == arrival.status.attempt;
    }
    // During an election the last leader still counts, so what is held against it stays.
    const auto known = m_estimate->Peers().find(arrival.peer);
    return known != m_estimate->Peers().end() && known->second.Leads() &&
           known->second.Term() == arrival.status.attempt;
}

/** Heartbeats go on between all hosts, whatever the membership. That of real servers is fixed. */
void
ElectionAdviser::MarkVoters()
{
    const auto server = FindRaft();
    const raft::RaftCore* core = server ? server->GetCore() : nullptr;
    for (const uint32_t peer : m_monitor->GetWatched())
    {
        m_estimate->Peer(peer).votes = !core || core->GetMembership().IsVoter(peer);
        m_estimate->Peer(peer).hasLied =
            core && core->GetAdvice().GetOpinions().HasProofAgainst(peer);
    }
}

void
ElectionAdviser::OnWritten(Time took)
{
    m_write += m_write.IsZero() ? took : (took - m_write) / WRITES_IN_THE_MEAN;
    m_diskMoved = Simulator::Now();
}

/** @return the usual time of a write, or how long the disk has been seen to hang */
Time
ElectionAdviser::WriteTime()
{
    if (m_disk->GetBacklog() == 0)
    {
        m_diskMoved = Simulator::Now();
    }
    // The open write may have begun just now, after the last tick.
    return std::max(m_write, Simulator::Now() - m_diskMoved - m_monitor->GetInterval());
}

} // namespace ns3
