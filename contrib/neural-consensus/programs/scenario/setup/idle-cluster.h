// SPDX-License-Identifier: MIT
#ifndef IDLE_CLUSTER_H
#define IDLE_CLUSTER_H

#include "scenario-cluster.h"

#include <string>

namespace ns3
{

/** Hosts without a protocol, and so without clients. */
class IdleCluster : public ScenarioCluster
{
  public:
    /** @throws std::invalid_argument for a fault that needs a protocol */
    IdleCluster(const ScenarioOptions& options, const ConsensusTopology& topology);
    /** Installs nothing, for Take(). */
    explicit IdleCluster(const ScenarioOptions& options);

    static ProtocolTraits Traits();

    /** As ProtocolEntry::describe. */
    static void Describe(Ptr<Application> server, ScenarioOptions& options);

    std::string Refuse(faults::FaultKind kind) const override;
};

} // namespace ns3

#endif /* IDLE_CLUSTER_H */
