// SPDX-License-Identifier: MIT
#ifndef YOUNG_SAMPLES_H
#define YOUNG_SAMPLES_H

#include "forecast-samples.h"

#include <map>
#include <tuple>
#include <vector>

namespace ns3::forecast
{

/**
 * What the first minutes of many observers teach. A young path has not shown its rare silences, so
 * the forecast has to know how often they follow among all paths that look alike so far. The
 * samples are therefore pooled over the networks, and divided only by what the observer has seen:
 * the path's age, its longest silence and its jitter.
 */
class YoungSamples
{
  public:
    /** @param seed of the choice */
    explicit YoungSamples(uint64_t seed);

    /**
     * Lets a new observer start on these heartbeats, and again and again.
     * @param observed the heartbeats
     * @param number of the call, by which some observers stay for 3000 periods, and most for 600
     */
    void Add(const Observed& observed, uint64_t number);

    /** Adds so many synthetic networks, a few of them with hosts that stall. */
    void AddSynthetic(uint64_t networks,
                      const std::function<void(uint64_t done, uint64_t all)>& progress);

    /** @return the pools that are large enough to learn from */
    std::vector<ForecastSamples> Take();

  private:
    ForecastSamples& PoolOf(const PathRecord& path, Nanos period);

    uint64_t m_seed;
    std::map<std::tuple<int, int, int>, ForecastSamples> m_pools;
};

} // namespace ns3::forecast

#endif /* YOUNG_SAMPLES_H */
