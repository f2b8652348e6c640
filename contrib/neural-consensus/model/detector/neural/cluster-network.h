// SPDX-License-Identifier: MIT
#ifndef CLUSTER_NETWORK_H
#define CLUSTER_NETWORK_H

#include "cluster-layout.h"
#include "layers.h"
#include "peer-scorer.h"

#include <map>

namespace ns3::neural
{

/**
 * A neural network that sees the rows of all observers, and remembers a state for each server
 * (doc/design/diagnosis.md). It has no size of a cluster built in.
 *
 * One layer encodes each row. A server's input is the mean and the maximum of the rows about it,
 * and of its own rows about others. The mean and the maximum over all servers are mixed in, and a
 * GRU follows. A link is judged by its two rows and the states of its ends.
 */
class ClusterNetwork
{
  public:
    using ServerOdds = std::array<float, SERVER_OUTPUTS>;

    /** What it remembers, by server. */
    using States = std::map<uint32_t, Values>;

    /** The latest features of a pair, in the profile VITALS. */
    struct Row
    {
        PeerPair pair;
        const float* features{nullptr};
    };

    /** Log odds, of the servers and links that at least one row is about. */
    struct Odds
    {
        std::map<uint32_t, ServerOdds> servers;
        std::map<std::pair<uint32_t, uint32_t>, float> links; //!< the lower id first
        //! By server, what each of its observers' rows says when it is taken alone
        std::map<uint32_t, std::vector<ServerOdds>> alone;
    };

    /** @throws std::invalid_argument unless these are the tensors of such a network */
    explicit ClusterNetwork(const std::vector<StoredTensor>& tensors);

    /** Takes the rows of the observers that run, every CLUSTER_STEP. */
    Odds Step(const std::vector<Row>& rows);

    const States& GetStates() const;
    void SetStates(States states);

  private:
    std::size_t m_hidden;
    Normaliser m_normaliser;
    Dense m_encoder;
    Dense m_alone;
    Dense m_server;
    Dense m_cluster;
    Gru m_gru;
    Dense m_head;
    Dense m_outputs;
    Dense m_linkRows;
    Dense m_linkEnds;
    Dense m_linkOutput;
    States m_states;
};

/** @throws std::invalid_argument as the constructor of a ClusterNetwork */
Normaliser NormaliserOfCluster(const std::vector<StoredTensor>& tensors);

/** @return null if the model has none */
std::shared_ptr<const ClusterNetwork> ClusterNetworkOf(const StoredModel& model);

} // namespace ns3::neural

#endif /* CLUSTER_NETWORK_H */
