// SPDX-License-Identifier: MIT
#ifndef POOLED_ODDS_H
#define POOLED_ODDS_H

#include "cluster-odds.h"
#include "cluster-view.h"

namespace ns3::neural
{

/**
 * The odds of a cluster for a model that judges each pair alone. Those of a server are the mean log
 * odds of its observers, over about the last half second.
 *
 * Such a model cannot tell where a delay lies, so round trips do. A server's link is not blamed
 * while one of its paths stays quick, and a report about a bottleneck counts for all of its links.
 */
class PooledOdds
{
  public:
    /** To be called at each step of the diagnosis. */
    const ClusterOdds& Step(const ClusterView& view);

  private:
    struct Pool
    {
        float odds{-CERTAIN_ODDS};
        std::map<FailureCause, float> causes; //!< how much each has been named recently
        float warned{0};                      //!< share of the last steps with half of them warning
    };

    void PoolServer(const ClusterView& view, uint32_t server);
    void PoolLinks(const ClusterView& view);

    std::map<uint32_t, Pool> m_pools;
    ClusterOdds m_odds;
};

} // namespace ns3::neural

#endif /* POOLED_ODDS_H */
