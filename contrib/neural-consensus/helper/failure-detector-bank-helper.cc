#include "failure-detector-bank-helper.h"

#include "heartbeat-monitor-helper.h"
#include "model/detector/observer/suspicion-section.h"
#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"

#include <algorithm>
#include <map>
#include <stdexcept>

namespace ns3
{

namespace
{

void
ForwardLiveness(Ptr<FailureDetectorBank> bank, uint32_t, bool up)
{
    bank->SetUp(up);
}

/** @return the bank of a node with heartbeats; an empty one if it had none */
Ptr<FailureDetectorBank>
BankOf(Ptr<Node> node)
{
    if (const auto bank = node->GetObject<FailureDetectorBank>())
    {
        return bank;
    }
    Ptr<HeartbeatMonitor> monitor = HeartbeatMonitorHelper::MonitorOf(node);
    Ptr<FailureDetectorBank> bank = CreateObject<FailureDetectorBank>();
    bank->Setup(HostIdOf(node),
                NodeClock::Of(node),
                NodeCpu::Of(node),
                monitor->GetWatched(),
                ToNanos(monitor->GetInterval()));
    monitor->TraceConnectWithoutContext("Arrival",
                                        MakeCallback(&FailureDetectorBank::OnArrival, bank));
    monitor->TraceConnectWithoutContext("Liveness", MakeBoundCallback(&ForwardLiveness, bank));
    if (Ptr<ConsensusServer> server = ConsensusServer::Of(node))
    {
        server->TraceConnectWithoutContext("Votes",
                                           MakeCallback(&FailureDetectorBank::OnVotes, bank));
    }
    node->AggregateObject(bank);
    return bank;
}

} // namespace

std::string
FailureDetectorBankHelper::Add(const std::string& specification)
{
    Entry entry;
    entry.spec = detection::ParseDetectorSpec(specification);
    detection::MakeFailureDetector(entry.spec.name, entry.spec.parameters);
    const auto taken = [this](const std::string& label) {
        return std::ranges::any_of(m_entries,
                                   [&](const Entry& other) { return other.label == label; });
    };
    entry.label = taken(entry.spec.name) ? specification : entry.spec.name;
    if (taken(entry.label))
    {
        throw std::invalid_argument("detector " + specification + " is asked for twice");
    }
    m_entries.push_back(entry);
    return entry.label;
}

std::vector<Ptr<FailureDetectorBank>>
FailureDetectorBankHelper::Install(const NodeContainer& nodes) const
{
    HeartbeatMonitorHelper::InstallIfMissing(nodes);
    CheckGossip(nodes);
    std::vector<Ptr<FailureDetectorBank>> banks;
    for (auto it = nodes.Begin(); it != nodes.End(); ++it)
    {
        Ptr<FailureDetectorBank> bank = BankOf(*it);
        for (const Entry& entry : m_entries)
        {
            bank->AddDetector(entry.label, entry.spec);
        }
        Ptr<HeartbeatMonitor> monitor = HeartbeatMonitorHelper::MonitorOf(*it);
        if (bank->Gossips() && !monitor->HasSection(HeartbeatSection::SUSPICIONS))
        {
            monitor->AddSection(std::make_shared<SuspicionSection>(bank));
            bank->SetNewsListener([monitor] { monitor->TellNow(HeartbeatSection::SUSPICIONS); });
        }
        bank->SetUp(monitor->IsUp());
        banks.push_back(bank);
    }
    return banks;
}

void
FailureDetectorBankHelper::CheckGossip(const NodeContainer& nodes) const
{
    std::map<uint32_t, uint32_t> watchers;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        for (const uint32_t target : HeartbeatMonitorHelper::MonitorOf(*node)->GetWatched())
        {
            ++watchers[target];
        }
    }
    for (const Entry& entry : m_entries)
    {
        const uint32_t quorum = detection::GossipQuorum(entry.spec);
        for (const auto& [target, count] : watchers)
        {
            if (quorum > count)
            {
                throw std::invalid_argument(
                    "detector " + entry.spec.name + ": gossip=" + std::to_string(quorum) +
                    ", expected at most " + std::to_string(count) +
                    ", the number of servers that watch server " + std::to_string(target));
            }
        }
    }
}

} // namespace ns3
