// SPDX-License-Identifier: MIT
#ifndef REAL_CLUSTER_H
#define REAL_CLUSTER_H

#include "leader-replacement.h"
#include "programs/real/real-network.h"
#include "programs/real/real-system.h"
#include "scenario-cluster.h"

#include <memory>
#include <string>

namespace ns3
{

/** Real programs as servers and clients, on hosts of the simulated network. */
class RealCluster : public ScenarioCluster
{
  public:
    /** Starts the servers, and returns once they have formed a cluster. */
    RealCluster(const ScenarioOptions& options, const ConsensusTopology& topology);

    void ActOn(uint32_t server, detection::SuspicionSource& detector) override;
    void FinishClients() override;
    std::string Refuse(faults::FaultKind kind) const override;

  private:
    void InstallServers(const ScenarioOptions& options, const ConsensusTopology& topology);
    void InstallRealClients(const ScenarioOptions& options, const ConsensusTopology& topology);

    RealSystem m_system;
    RealNetwork m_network;
    std::unique_ptr<LeaderReplacement> m_replacement; //!< null where no detector acts
};

} // namespace ns3

#endif /* REAL_CLUSTER_H */
