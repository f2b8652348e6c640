// SPDX-License-Identifier: MIT
#ifndef LEARNED_ODDS_H
#define LEARNED_ODDS_H

#include "cluster-odds.h"
#include "cluster-view.h"
#include "counterfactual.h"
#include "model/detector/neural/cluster-network.h"

#include <boost/circular_buffer.hpp>

namespace ns3::neural
{

/**
 * Has a ClusterNetwork judge the latest rows of all observers.
 *
 * If three or more observers watch a server, its odds cannot rise far above those that the second
 * most alarming of their rows gives alone. So one faulty observer cannot open an incident about it.
 * A link has no such second opinion, so it gets its lowest odds of the last second.
 * The features hide what most disks share, so the DiskAlarm of most observers counts as certain.
 */
class LearnedOdds
{
  public:
    /** The tick is the time between two rows of a pair. */
    LearnedOdds(ClusterNetwork network, Nanos tick);

    /** Takes the features that the receiver of a path has of its sender, and its DiskAlarm. */
    void TakeRow(Nanos time, Path path, const std::vector<float>& row, bool hasDiskAlarm = false);

    /** To be called at each step of the diagnosis. */
    const ClusterOdds& Step(const ClusterView& view);

    /** As a Rescore, runs its last steps again with the pairs of these servers. */
    std::vector<float> Rescore(const std::set<uint32_t>& servers,
                               const Incident& incident,
                               std::span<const Counterfactual> cases) const;

  private:
    struct LatestRow
    {
        Nanos time{};
        std::vector<float> features;
        bool hasDiskAlarm{false};
    };

    using Rows = std::vector<std::pair<Path, LatestRow>>;

    struct PastStep
    {
        ClusterNetwork::States before;
        Rows rows;
        std::map<Link, float> links{}; //!< their odds at this step
    };

    static ClusterOdds Judge(ClusterNetwork& network, const Rows& rows);
    float LowestOddsOf(Link link) const;

    ClusterNetwork m_network;
    Nanos m_tick;
    std::map<Path, LatestRow> m_rows;
    boost::circular_buffer<PastStep> m_past;
    Nanos m_lastStep{};
    std::size_t m_steps{0}; //!< with any rows
    ClusterOdds m_odds{{}, {}, true};
};

} // namespace ns3::neural

#endif /* LEARNED_ODDS_H */
