// SPDX-License-Identifier: MIT
#ifndef CLUSTER_BATCH_H
#define CLUSTER_BATCH_H

#include "cluster-run.h"
#include "split-mix.h"

namespace ns3::neural
{

/**
 * Stretches of several runs, side by side as if they were one large cluster. The lists of places
 * have a fixed number of entries for each server, link or run. They are filled up with the place
 * behind the last pair or server.
 */
struct ClusterBatch
{
    /** Of a stretch: 15 s. */
    static constexpr std::size_t STEPS = 75;

    std::size_t pairs{0};
    std::size_t servers{0};
    std::size_t links{0};
    std::vector<int8_t> rows;                    //!< [STEPS, pairs, features]
    std::vector<int8_t> isPresent;               //!< [STEPS, pairs]
    std::vector<ClusterRun::Label> serverLabels; //!< [STEPS, servers, SERVER_OUTPUTS]
    std::vector<ClusterRun::Label> linkLabels;   //!< [STEPS, links]

    std::vector<int64_t> pairsAbout;    //!< of each server
    std::vector<int64_t> pairsBy;       //!< of each server, as their observer
    std::vector<int64_t> peerOfPair;    //!< one for each pair
    std::vector<int64_t> pairsOfLink;   //!< two for each link
    std::vector<int64_t> endsOfLink;    //!< two for each link
    std::vector<int64_t> serversOfRun;  //!< of each stretch
    std::vector<int64_t> runOfServer;   //!< one for each server
    std::vector<int64_t> earlierServer; //!< 1 + its place in the last batch; 0 if it begins anew
};

/** Draws batches. Each lane follows one run for a while, so that a network can keep its state. */
class ClusterLanes
{
  public:
    /** The runs have to live as long as this. */
    ClusterLanes(const std::vector<ClusterRun>& runs, std::size_t lanes, uint64_t seed);

    /** @return how many batches have as many steps as all runs */
    std::size_t BatchesOfEpoch() const;

    ClusterBatch Next();

  private:
    struct Lane
    {
        const ClusterRun* run{nullptr};
        std::size_t step{0};
        std::size_t stretchesLeft{0};
        std::optional<std::size_t> firstServer; //!< in the last batch, if the lane goes on
    };

    Lane Draw();

    const std::vector<ClusterRun>& m_runs;
    std::vector<std::size_t> m_stepsUpTo; //!< of all runs up to each one
    std::vector<Lane> m_lanes;
    SplitMix64 m_random;
};

} // namespace ns3::neural

#endif /* CLUSTER_BATCH_H */
