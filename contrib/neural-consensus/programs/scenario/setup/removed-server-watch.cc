// SPDX-License-Identifier: MIT
#include "removed-server-watch.h"

#include "ns3/boolean.h"

namespace ns3
{

void
RemovedServerWatch::Watch(Ptr<Application> server)
{
    BooleanValue hasPreVote;
    server->GetAttribute("PreVote", hasPreVote);
    if (!hasPreVote.Get())
    {
        m_withoutPreVote.insert(DynamicCast<ConsensusServer>(server)->GetServerId());
    }
    server->TraceConnectWithoutContext("Membership",
                                       MakeCallback(&RemovedServerWatch::OnMembership, this));
    server->TraceConnectWithoutContext("Standing",
                                       MakeCallback(&RemovedServerWatch::OnStanding, this));
}

std::vector<std::string>
RemovedServerWatch::Notes() const
{
    std::vector<std::string> notes;
    notes.reserve(m_deposed.size());
    for (const auto& [server, leaders] : m_deposed)
    {
        notes.push_back("A removed server kept running and deposed leaders, which "
                        "--ns3::RaftApplication::PreVote=true prevents. In this run: server " +
                        std::to_string(server) + " deposed " + std::to_string(leaders) +
                        (leaders == 1 ? " leader" : " leaders"));
    }
    return notes;
}

void
RemovedServerWatch::OnMembership(uint32_t /* server */, const MembershipChange& change)
{
    MembershipChange& last = m_lastChange[change.member];
    if (change.entry >= last.entry) // servers that lag or restart apply older changes
    {
        last = change;
    }
}

void
RemovedServerWatch::OnStanding(uint32_t server, const ConsensusStanding& standing)
{
    const uint32_t cause = m_firstInTerm.try_emplace(standing.attempt, server).first->second;
    const auto led = m_leaderTerms.extract(server);
    if (led && led.mapped() < standing.attempt && cause != server &&
        m_withoutPreVote.contains(cause) && m_lastChange[cause].isRemoved)
    {
        ++m_deposed[cause];
    }
    if (standing.coordinator)
    {
        m_leaderTerms[server] = standing.attempt;
    }
}

} // namespace ns3
