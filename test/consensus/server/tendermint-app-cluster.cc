#include "tendermint-app-cluster.h"

#include "ns3/node-disk.h"
#include "ns3/raft-helper.h"
#include "ns3/string.h"
#include "ns3/tendermint-helper.h"

namespace ns3
{

void
TendermintAppCluster::Build(uint32_t validators, const Attributes& attributes, uint32_t clients)
{
    TopologyOptions options;
    options.name = "star";
    options.servers = validators;
    options.clients = clients;
    options.linkDelay = MilliSeconds(5);
    m_topology = BuildTopology(options);
    m_topology.AssignStreams(1000);
    for (uint32_t i = 0; i < validators; ++i)
    {
        NodeDisk::Of(m_topology.Servers().Get(i))
            ->SetAttribute("MedianLatency", TimeValue(Seconds(0)));
    }
    TendermintHelper helper;
    for (const auto& [name, value] : attributes)
    {
        helper.SetAttribute(name, StringValue(value));
    }
    m_validators = helper.Install(m_topology.Servers());
    TendermintHelper::AssignStreams(m_validators, 2000);
    RaftHelper raft;
    m_clients = raft.InstallClients(m_topology.Clients(), m_topology.Servers());
    RaftHelper::AssignStreams(m_clients, 3000);
    m_invariants.emplace();
    m_validators.Start(Seconds(1));
    m_clients.Start(Seconds(1));
    for (uint32_t id = 1; id <= validators; ++id)
    {
        const auto validator = Validator(id);
        m_invariants->Watch(validator);
        validator->TraceConnectWithoutContext(
            "Decision",
            MakeCallback(&TendermintAppCluster::OnDecision, this));
        validator->TraceConnectWithoutContext("TxMessage",
                                              MakeCallback(&TendermintAppCluster::OnMessage, this));
        validator->TraceConnectWithoutContext(
            "Malformed",
            MakeCallback(&TendermintAppCluster::OnMalformed, this));
    }
}

Ptr<TendermintApplication>
TendermintAppCluster::Validator(uint32_t id) const
{
    return DynamicCast<TendermintApplication>(m_validators.Get(id - 1));
}

Ptr<HostNetwork>
TendermintAppCluster::Network(uint32_t host) const
{
    return m_topology.Host(host)->GetObject<HostNetwork>();
}

Ptr<RaftClientApplication>
TendermintAppCluster::Client() const
{
    return DynamicCast<RaftClientApplication>(m_clients.Get(0));
}

void
TendermintAppCluster::Cut(uint32_t host, const std::vector<uint32_t>& others, bool cut)
{
    for (const uint32_t other : others)
    {
        Network(host)->SetCut(other, cut);
        Network(other)->SetCut(host, cut);
    }
}

Time
TendermintAppCluster::DecidedAt(uint32_t validator, tendermint::Height height) const
{
    const auto at = m_decisions.find({validator, height});
    return at == m_decisions.end() ? Seconds(-1) : at->second;
}

void
TendermintAppCluster::OnDecision(uint32_t validator, const tendermint::Commit& commit)
{
    m_decisions.emplace(std::make_pair(validator, commit.height), Simulator::Now());
    m_chain.emplace(commit.height, commit);
}

void
TendermintAppCluster::OnMessage(uint32_t from, uint32_t, const TendermintMessage&)
{
    ++m_sent[from];
}

void
TendermintAppCluster::OnMalformed(uint32_t, const char* reason)
{
    ++m_complaints[reason];
}

} // namespace ns3
