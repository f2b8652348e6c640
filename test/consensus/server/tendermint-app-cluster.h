#ifndef TENDERMINT_APP_CLUSTER_H
#define TENDERMINT_APP_CLUSTER_H

#include "programs/scenario/setup/tendermint-invariant-watch.h"
#include "support/simulation-test.h"

#include "ns3/application-container.h"
#include "ns3/consensus-topology.h"
#include "ns3/host-network.h"
#include "ns3/raft-client-application.h"
#include "ns3/tendermint-application.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/** Names and texts of attributes, as on a command line. */
using Attributes = std::vector<std::pair<std::string, std::string>>;

/**
 * Validators on a star with 10 ms from one to another, whose disks take no time. Every step of
 * every validator is checked against Tendermint's safety properties, which throw.
 */
class TendermintAppCluster : public SimulationTest
{
  protected:
    void Build(uint32_t validators, const Attributes& attributes = {}, uint32_t clients = 0);

    Ptr<TendermintApplication> Validator(uint32_t id) const;
    Ptr<HostNetwork> Network(uint32_t host) const;
    Ptr<RaftClientApplication> Client() const;

    /** Cuts or mends both ways between a host and some others. */
    void Cut(uint32_t host, const std::vector<uint32_t>& others, bool cut = true);

    /** When a validator decided a height; negative while it has not. */
    Time DecidedAt(uint32_t validator, tendermint::Height height) const;

    ConsensusTopology m_topology;
    ApplicationContainer m_validators;
    ApplicationContainer m_clients;
    std::map<tendermint::Height, tendermint::Commit> m_chain; //!< as the first one decided it
    std::map<uint32_t, uint64_t> m_sent;                      //!< messages, by sender
    std::map<std::string, uint32_t> m_complaints;             //!< by reason

  private:
    void OnDecision(uint32_t validator, const tendermint::Commit& commit);
    void OnMessage(uint32_t from, uint32_t to, const TendermintMessage& message);
    void OnMalformed(uint32_t validator, const char* reason);

    std::map<std::pair<uint32_t, tendermint::Height>, Time> m_decisions;
    std::optional<TendermintInvariantWatch> m_invariants;
};

} // namespace ns3

#endif /* TENDERMINT_APP_CLUSTER_H */
