// SPDX-License-Identifier: MIT
#include "plugin-cluster.h"

#include "programs/files/row-writer.h"
#include "scenario-streams.h"

#include "ns3/protocol-application.h"
#include "ns3/protocol-helper.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <stdexcept>

namespace ns3
{

PluginCluster::PluginCluster(const ScenarioOptions& options, const ConsensusTopology& topology)
    : m_options(options)
{
    ProtocolHelper helper(options.protocol);
    helper.SetAttribute("SocketFactory", SocketFactoryOf(options));
    m_servers = helper.Install(topology.Servers());
    RaftHelper::AssignStreams(m_servers, PROTOCOL_STREAMS);
    InstallClients(options, topology);
    m_servers.Start(topology.WarmUp());
}

PluginCluster::PluginCluster(const ScenarioOptions& options)
    : m_options(options)
{
}

ProtocolTraits
PluginCluster::Traits(const std::string& name)
{
    ProtocolTraits traits;
    traits.name = traits.title = name;
    traits.serverType = ProtocolApplication::GetTypeId().GetName();
    traits.options = {"act-on", "check-invariants", "election-timeout", "replication-trace"};
    traits.isRegistered = true;
    return traits;
}

void
PluginCluster::Describe(Ptr<Application> server, ScenarioOptions& options)
{
    options.protocol = DynamicCast<ProtocolApplication>(server)->GetProtocolName();
    options.evidence = false;
}

void
PluginCluster::Watch()
{
    for (auto server = m_servers.Begin(); server != m_servers.End(); ++server)
    {
        (*server)->TraceConnectWithoutContext("Disagreement",
                                              MakeCallback(&PluginCluster::OnDisagreement, this));
    }
}

void
PluginCluster::ActOn(uint32_t server, detection::SuspicionSource& detector)
{
    ProtocolHelper::Connect(*DynamicCast<ProtocolApplication>(m_servers.Get(server - 1)), detector);
}

std::string
PluginCluster::ActsOn() const
{
    return DynamicCast<ProtocolApplication>(m_servers.Get(0))->GetDetectorLabel();
}

std::vector<std::string>
PluginCluster::Notes() const
{
    return m_notes;
}

void
PluginCluster::OnDisagreement(uint32_t server, uint32_t other, uint64_t position)
{
    const std::string note =
        m_options.protocol +
        " is UNSAFE: servers have applied different commands. In this run: command " +
        std::to_string(position) + " of server " + std::to_string(server) + " at " +
        FormatFileTime(Simulator::Now()) + " s differs from " +
        (other == server ? "its own before a restart" : "that of server " + std::to_string(other));
    if (m_options.checkInvariants)
    {
        throw std::runtime_error(note);
    }
    m_notes.push_back(note);
}

} // namespace ns3
