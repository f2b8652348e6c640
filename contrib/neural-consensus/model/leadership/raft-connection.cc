// SPDX-License-Identifier: MIT
#include "raft-connection.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/node.h"

namespace ns3::leadership
{

raft::Health
HealthIn(const detection::Opinion& opinion)
{
    using detection::FailureClass;
    const FailureClass reported = opinion.failureClass.value_or(FailureClass::HEALTHY);
    // A paused leader cannot transfer leadership, as a slow one is asked to.
    switch (opinion.standsOut && !opinion.overdue ? reported : FailureClass::HEALTHY)
    {
    case FailureClass::PRE_FAILURE:
        return raft::Health::PRE_FAILURE;
    case FailureClass::SLOW:
        return raft::Health::SLOW;
    case FailureClass::PARTITIONED:
        return opinion.suspected ? raft::Health::PARTITIONED : raft::Health::HEALTHY;
    case FailureClass::HEALTHY:
    case FailureClass::CRASHED:
    case FailureClass::BYZANTINE: // which takes a proof
        break;
    }
    return opinion.suspected || opinion.overdue ? raft::Health::CRASHED : raft::Health::HEALTHY;
}

void
ConnectToRaft(RaftApplication& server, detection::SuspicionSource& source)
{
    if (const auto monitor = FindApplication<HeartbeatMonitor>(server.GetNode()))
    {
        server.SetObservers(monitor->GetObservers());
    }
    source.Listen([&server](uint32_t peer, const detection::Opinion& opinion) {
        server.TakeOpinion({peer, HealthIn(opinion), opinion.round});
    });
}

} // namespace ns3::leadership
