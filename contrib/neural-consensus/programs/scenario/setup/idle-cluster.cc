// SPDX-License-Identifier: MIT
#include "idle-cluster.h"

#include "idle-server.h"
#include "model/faults/fault-kind.h"
#include "scenario-streams.h"

#include "ns3/fault-plan.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"

#include <stdexcept>

namespace ns3
{

IdleCluster::IdleCluster(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    for (const faults::FaultSpec& fault : options.faults)
    {
        const bool needsLeader = fault.parameters.node.role == faults::FaultTarget::Role::LEADER;
        const std::string reason =
            needsLeader
                ? "expected node=ID or node=random, since no server leads with --protocol=none"
                : IdleCluster::Refuse(fault.kind);
        if (!reason.empty())
        {
            throw std::invalid_argument("fault \"" + faults::FormatFault(fault) + "\": " + reason);
        }
    }
    int64_t stream = PROTOCOL_STREAMS;
    for (auto node = topology.Servers().Begin(); node != topology.Servers().End(); ++node)
    {
        m_servers.Add(IdleServer::Install(*node));
        ++stream; // that of a server, so that the hosts draw as they do beside a protocol
        stream += NodeCpu::Of(*node)->AssignStreams(stream);
        stream += NodeDisk::Of(*node)->AssignStreams(stream);
    }
    m_servers.Start(topology.WarmUp());
}

IdleCluster::IdleCluster(const ScenarioOptions& /* options */)
{
}

ProtocolTraits
IdleCluster::Traits()
{
    ProtocolTraits traits;
    traits.name = traits.title = "none";
    traits.kind = ProtocolTraits::Kind::NONE;
    traits.serverType = IdleServer::GetTypeId().GetName();
    return traits;
}

void
IdleCluster::Describe(Ptr<Application> /* server */, ScenarioOptions& options)
{
    options.evidence = false;
}

std::string
IdleCluster::Refuse(faults::FaultKind kind) const
{
    return faults::IsByzantine(kind)
               ? "expected a fault of a host, link or disk, since lies need a protocol"
               : "";
}

} // namespace ns3
