#include "raft-helper.h"

#include "acting-detector.h"
#include "heartbeat-monitor-helper.h"
#include "model/codec/format.h"
#include "model/environment/net/host-adoption.h"
#include "model/environment/net/host-id.h"
#include "model/leadership/election-adviser.h"
#include "model/leadership/raft-connection.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/neural-failure-detector.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/raft-application.h"
#include "ns3/raft-client-application.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <utility>
#include <vector>

namespace ns3
{

namespace
{

std::vector<uint32_t>
HostIds(const NodeContainer& hosts)
{
    AdoptHosts(hosts);
    std::vector<uint32_t> ids;
    for (auto node = hosts.Begin(); node != hosts.End(); ++node)
    {
        ids.push_back(HostIdOf(*node));
    }
    return ids;
}

/** All servers of a helper begin alike. Those that come to differ say so in their answers. */
Time
PromiseAsInstalled(const RaftApplication& server)
{
    StringValue readMode;
    server.GetAttribute("ReadMode", readMode);
    TimeValue timeout;
    server.GetAttribute("ElectionTimeoutMin", timeout);
    return readMode.Get() == "lease" ? timeout.Get() : Time(0);
}

} // namespace

RaftHelper::RaftHelper()
{
    m_server.SetTypeId(RaftApplication::GetTypeId());
    m_client.SetTypeId(RaftClientApplication::GetTypeId());
}

void
RaftHelper::SetServerAttribute(const std::string& name, const AttributeValue& value)
{
    m_server.Set(name, value);
}

void
RaftHelper::SetClientAttribute(const std::string& name, const AttributeValue& value)
{
    m_client.Set(name, value);
}

void
RaftHelper::EnableEvidence()
{
    m_evidence = true;
}

void
RaftHelper::SetPolicy(std::shared_ptr<const raft::ElectionPolicy> policy)
{
    m_policy = std::move(policy);
}

raft::Health
RaftHelper::HealthIn(const detection::Opinion& opinion)
{
    return leadership::HealthIn(opinion);
}

void
RaftHelper::ActOn(const NodeContainer& servers, const std::string& detector)
{
    HeartbeatMonitorHelper::InstallIfMissing(servers); // SWIM has none, and they rank successors
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        const auto server = DynamicCast<RaftApplication>(ConsensusServer::Of(*node));
        if (!server)
        {
            throw std::invalid_argument(Format(
                "RaftHelper::ActOn() on node {}: expected a Raft server to be installed first",
                (*node)->GetId()));
        }
        Connect(server, FindActingDetector(*node, detector, "RaftHelper::ActOn()"));
    }
}

void
RaftHelper::Connect(const Ptr<RaftApplication>& server, detection::SuspicionSource& detector)
{
    if (!server->GetPolicy())
    {
        server->SetPolicy(std::make_shared<raft::SuccessorPolicy>());
        if (server->IsUp())
        {
            std::cerr << "warning: server " << server->GetServerId()
                      << " runs already, and acts on " << detector.Label()
                      << " only after a restart: call RaftHelper::SetPolicy() first\n";
        }
    }
    if (server->GetDetectorLabel().empty())
    {
        server->SetDetectorLabel(detector.Label());
    }
    const Ptr<Node> node = server->GetNode();
    auto* neural = dynamic_cast<NeuralFailureDetector*>(&detector);
    const bool getsAdviser = (neural || server->GetPolicy()->NamesSuccessors()) &&
                             HeartbeatMonitorHelper::MonitorOf(node) &&
                             !node->GetObject<ElectionAdviser>();
    if (!neural || !getsAdviser)
    {
        leadership::ConnectToRaft(*server, detector);
    }
    if (getsAdviser)
    {
        const auto adviser = CreateObject<ElectionAdviser>();
        neural ? adviser->Install(node, *neural)
               : adviser->Install(node, ElectionAdviser::Basis::NOTHING);
        leadership::ConnectToRaft(*server, *adviser);
    }
}

ApplicationContainer
RaftHelper::InstallServers(const NodeContainer& hosts, uint32_t voters) const
{
    const std::vector<uint32_t> ids = HostIds(hosts);
    const auto end = voters == 0 || voters >= ids.size() ? ids.end() : ids.begin() + voters;
    const std::vector<uint32_t> first(ids.begin(), end);
    const uint32_t last = ids.empty() ? 0 : *std::ranges::max_element(ids);
    const evidence::Keys keys = m_evidence ? evidence::Keys::Make(last) : evidence::Keys{};
    ApplicationContainer applications;
    for (uint32_t i = 0; i < hosts.GetN(); ++i)
    {
        Ptr<Node> node = hosts.Get(i);
        Ptr<RaftApplication> server = m_server.Create<RaftApplication>();
        server->SetAttribute("ServerId", UintegerValue(ids[i]));
        server->SetServers(first);
        server->SetCluster(ids);
        server->SetImpliedPromise(PromiseAsInstalled(*server));
        server->SetPolicy(m_policy);
        if (m_evidence)
        {
            server->SetIdentity(keys.signers[ids[i] - 1], keys.ring);
        }
        node->AddApplication(server);
        applications.Add(server);
    }
    return applications;
}

ApplicationContainer
RaftHelper::InstallClients(const NodeContainer& hosts, const NodeContainer& servers) const
{
    const std::vector<uint32_t> ids = HostIds(servers);
    ApplicationContainer applications;
    for (auto node = hosts.Begin(); node != hosts.End(); ++node)
    {
        Ptr<RaftClientApplication> client = m_client.Create<RaftClientApplication>();
        client->SetServers(ids);
        client->SetNetwork(AdoptClient(*node, servers));
        (*node)->AddApplication(client);
        applications.Add(client);
    }
    return applications;
}

int64_t
RaftHelper::AssignStreams(const ApplicationContainer& applications, int64_t stream)
{
    int64_t next = stream;
    for (auto at = applications.Begin(); at != applications.End(); ++at)
    {
        if (auto server = DynamicCast<ReplicaApplication>(*at))
        {
            Ptr<Node> node = server->GetNode();
            next += server->AssignStreams(next);
            next += NodeCpu::Of(node)->AssignStreams(next);
            next += NodeDisk::Of(node)->AssignStreams(next);
        }
        else if (auto client = DynamicCast<RaftClientApplication>(*at))
        {
            next += client->AssignStreams(next);
        }
    }
    return next - stream;
}

} // namespace ns3
