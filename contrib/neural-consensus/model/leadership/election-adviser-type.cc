// SPDX-License-Identifier: MIT
// The settings of the choice of a leader, as attributes.

#include "election-adviser.h"
#include "model/environment/host/nanos.h"

#include "ns3/boolean.h"
#include "ns3/consensus-server.h"
#include "ns3/double.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/node.h"
#include "ns3/raft-application.h"
#include "ns3/raft-client-application.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(ElectionAdviser);

namespace
{

/** @return the RetryTimeout that clients have by default in this program; 0 for never */
Time
DefaultRetryOfClients()
{
    TypeId::AttributeInformation retry;
    RaftClientApplication::GetTypeId().LookupAttributeByName("RetryTimeout", &retry);
    return DynamicCast<const TimeValue>(retry.initialValue)->Get();
}

} // namespace

TypeId
ElectionAdviser::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::ElectionAdviser")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<ElectionAdviser>()
            .AddAttribute("ChangeCost",
                          "Downtime that a change of the leader is worth, beside its messages and "
                          "the server's TakeoverTime",
                          TimeValue(ToTime(leadership::Settings().changeCost)),
                          MakeTimeAccessor(&ElectionAdviser::m_changeCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("ChangeInterval",
                          "Least time from one change of the leader to the next, unless the leader "
                          "is suspected",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&ElectionAdviser::m_changeInterval),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("ClientRetry",
                          "Time after which clients ask another server. It adds to the cost of an "
                          "election where no leader tells them. 0: the default of "
                          "ns3::RaftClientApplication::RetryTimeout",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&ElectionAdviser::m_clientRetry),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("OperatorHold",
                          "Time for which a leader that the operator has chosen stays, unless it "
                          "fails or clients lose requests under it",
                          TimeValue(ToTime(leadership::Settings().operatorHold)),
                          MakeTimeAccessor(&ElectionAdviser::m_operatorHold),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("HeapLimit",
                          "Without a detector: share of the young heap from which a leader "
                          "transfers leadership",
                          DoubleValue(0.7),
                          MakeDoubleAccessor(&ElectionAdviser::m_heapLimit),
                          MakeDoubleChecker<double>(0, 1));
    return tid;
}

leadership::Settings
ElectionAdviser::MakeSettings() const
{
    TimeValue takeover; // stays 0 for real servers
    if (const auto server = ConsensusServer::Of(GetObject<Node>()))
    {
        server->GetAttributeFailSafe("TakeoverTime", takeover);
    }
    const Time retry = m_clientRetry.IsZero() ? DefaultRetryOfClients() : m_clientRetry;
    leadership::Settings settings;
    settings.period = ToNanos(m_monitor->GetInterval());
    settings.changeCost = ToNanos(m_changeCost + takeover.Get());
    settings.changeInterval = ToNanos(m_changeInterval);
    settings.operatorHold = ToNanos(m_operatorHold);
    const auto raft = FindRaft();
    if (!raft || !raft->TellsClients())
    {
        settings.clientRetry = retry.IsZero() ? leadership::FAILOVER : ToNanos(retry);
    }
    settings.namesSuccessors = raft && raft->GetPolicy() && raft->GetPolicy()->NamesSuccessors();
    if (raft)
    {
        BooleanValue writesFirst;
        BooleanValue isSilent;
        raft->GetAttribute("LeaderWritesFirst", writesFirst);
        raft->GetAttribute("SilentWhileWriting", isSilent);
        settings.needsLeadersDisk = writesFirst.Get() || isSilent.Get();
    }
    settings.heapLimit = static_cast<float>(m_heapLimit);
    return settings;
}

} // namespace ns3
