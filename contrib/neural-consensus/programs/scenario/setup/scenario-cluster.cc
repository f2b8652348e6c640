#include "scenario-cluster.h"

#include "protocol-registry.h"
#include "safety-check.h"
#include "scenario-streams.h"

#include "ns3/double.h"
#include "ns3/raft-client-application.h"
#include "ns3/raft-helper.h"
#include "ns3/tcp-socket-factory.h"
#include "ns3/udp-socket-factory.h"

#ifdef NC_REAL_SERVERS
#include "real-cluster.h"
#endif

namespace ns3
{

std::unique_ptr<ScenarioCluster>
ScenarioCluster::Install(const ScenarioOptions& options, const ConsensusTopology& topology)
{
#ifdef NC_REAL_SERVERS
    if (options.areReal && topology.IsAdopted())
    {
        throw std::invalid_argument("option --servers: expected raft or tendermint on topology " +
                                    topology.Name() + ", since real servers need a built-in one");
    }
    if (options.areReal)
    {
        return std::make_unique<RealCluster>(options, topology);
    }
#endif
    return ProtocolNamed(options.protocol).make(options, &topology);
}

std::unique_ptr<ScenarioCluster>
ScenarioCluster::Take(const ScenarioOptions& options,
                      const ApplicationContainer& servers,
                      const ApplicationContainer& clients)
{
    auto cluster = ProtocolNamed(options.protocol).make(options, nullptr);
    cluster->m_servers = servers;
    cluster->m_clients = clients;
    return cluster;
}

const ApplicationContainer&
ScenarioCluster::Servers() const
{
    return m_servers;
}

const ApplicationContainer&
ScenarioCluster::Clients() const
{
    return m_clients;
}

void
ScenarioCluster::Watch()
{
}

void
ScenarioCluster::WatchSafety(SafetyCheck& check)
{
    check.Skip("the run simulates no consensus protocol");
}

void
ScenarioCluster::Commit()
{
}

void
ScenarioCluster::ActOn(uint32_t /* server */, detection::SuspicionSource& /* detector */)
{
    NS_ABORT_MSG("a detector is to drive servers that do not take --act-on");
}

std::string
ScenarioCluster::ActsOn() const
{
    return "";
}

std::vector<std::string>
ScenarioCluster::Notes() const
{
    return {};
}

void
ScenarioCluster::FinishClients()
{
    for (auto at = m_clients.Begin(); at != m_clients.End(); ++at)
    {
        DynamicCast<RaftClientApplication>(*at)->Finish();
    }
}

std::string
ScenarioCluster::Refuse(faults::FaultKind) const
{
    return "";
}

ScenarioCluster::Operations
ScenarioCluster::GetOperations() const
{
    return {};
}

TypeIdValue
ScenarioCluster::SocketFactoryOf(const ScenarioOptions& options)
{
    return TypeIdValue(options.transport == "tcp" ? TcpSocketFactory::GetTypeId()
                                                  : UdpSocketFactory::GetTypeId());
}

void
ScenarioCluster::InstallClients(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    const uint32_t clients = topology.Clients().GetN();
    RaftHelper raft;
    raft.SetClientAttribute("SocketFactory", SocketFactoryOf(options));
    raft.SetClientAttribute("Rate", DoubleValue(clients > 0 ? options.requestRate / clients : 0.0));
    raft.SetClientAttribute("ShiftInterval", TimeValue(options.loadShift));
    m_clients = raft.InstallClients(topology.Clients(), topology.Servers());
    m_clients.Start(Max(topology.WarmUp() - options.warmUp, options.loadStart.value_or(Time(0))));
    RaftHelper::AssignStreams(m_clients, LOAD_STREAMS);
}

} // namespace ns3
