// SPDX-License-Identifier: MIT
#include "young-samples.h"

#include "random-network.h"

#include <algorithm>
#include <initializer_list>

namespace ns3::forecast
{

namespace
{

/** @return how many of the ascending limits a value has reached */
int
BandOf(float value, std::initializer_list<float> limits)
{
    return static_cast<int>(std::ranges::upper_bound(limits, value) - limits.begin());
}

int
PeriodsOf(uint64_t number)
{
    return number % 5 == 0 ? 3000 : 600;
}

} // namespace

YoungSamples::YoungSamples(uint64_t seed)
    : m_seed(seed)
{
}

ForecastSamples&
YoungSamples::PoolOf(const PathRecord& path, Nanos period)
{
    constexpr std::size_t SAMPLES = 1000;
    const std::tuple bands{BandOf(Ratio(path.Age(), period), {60, 600}),
                           BandOf(path.LongestSilence(), {1.3F, 2.5F, 6}),
                           BandOf(path.HighestDelay(), {0.01F, 0.15F})};
    return m_pools.try_emplace(bands, SAMPLES, m_seed).first->second;
}

void
YoungSamples::Add(const Observed& observed, uint64_t number)
{
    const int periods = PeriodsOf(number);
    const Nanos period = observed.period;
    const auto poolOf = [this, period](const PathRecord& path) -> ForecastSamples& {
        return PoolOf(path, period);
    };
    const std::vector<Heard>& all = observed.heartbeats;
    for (auto first = all.begin(); first != all.end();)
    {
        const auto last = std::partition_point(first, all.end(), [&](const Heard& heard) {
            return heard.arrived < first->arrived + periods * period;
        });
        CollectSamples({period, {first, last}}, poolOf);
        first = last;
    }
}

void
YoungSamples::AddSynthetic(uint64_t networks,
                           const std::function<void(uint64_t, uint64_t)>& progress)
{
    for (uint64_t i = 0; i < networks; ++i)
    {
        const uint64_t seed = ~(1000000 * m_seed + i); // none of the long networks
        Add(i % 16 == 1 ? MakeRandomHosts(seed, PeriodsOf(i) / 12000.0)
                        : MakeYoungNetwork(seed, PeriodsOf(i)),
            i);
        if (progress)
        {
            progress(i + 1, networks);
        }
    }
}

std::vector<ForecastSamples>
YoungSamples::Take()
{
    constexpr std::size_t FEWEST = 1000;
    std::vector<ForecastSamples> pools;
    for (auto& [bands, pool] : m_pools)
    {
        if (pool.Count() >= FEWEST)
        {
            pool.Finish();
            pools.push_back(std::move(pool));
        }
    }
    m_pools.clear();
    return pools;
}

} // namespace ns3::forecast
