// SPDX-License-Identifier: MIT
#include "plugin-cluster.h"

#include "safety-check.h"
#include "scenario-streams.h"

#include "ns3/protocol-application.h"
#include "ns3/protocol-helper.h"
#include "ns3/raft-helper.h"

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
PluginCluster::WatchSafety(SafetyCheck& check)
{
    check.Require();
    const auto onApply = [&check](uint32_t, uint64_t, const store::Command&) {
        check.OnComparison();
    };
    const auto onDisagreement = [this, &check](uint32_t server, uint32_t other, uint64_t position) {
        const std::string evidence = check.OnDisagreement(server, other, "command", position);
        if (m_options.checkInvariants)
        {
            throw std::runtime_error(m_options.protocol + " is UNSAFE: " + evidence);
        }
    };
    for (auto at = m_servers.Begin(); at != m_servers.End(); ++at)
    {
        const auto server = DynamicCast<ProtocolApplication>(*at);
        if (server->GetProperties().hasLog)
        {
            server->TraceConnectWithoutContext(
                "Apply",
                Callback<void, uint32_t, uint64_t, const store::Command&>(onApply));
            server->TraceConnectWithoutContext(
                "Disagreement",
                Callback<void, uint32_t, uint32_t, uint64_t>(onDisagreement));
        }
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

} // namespace ns3
