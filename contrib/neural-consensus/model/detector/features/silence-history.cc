#include "silence-history.h"

#include <algorithm>
#include <chrono>
#include <cmath>

namespace ns3::neural
{

namespace
{

using detection::Nanos;

constexpr double SHORTEST = 1e-3; //!< s
constexpr double STEPS = 16;      //!< of an octave
constexpr double LONGEST = 2;     //!< s, of a healthy peer
constexpr double OUTAGE = 3; //!< times the longest so far: rather a link that failed for a moment
constexpr double WEIGHT_OF_OUTAGE = 0.1;
constexpr Nanos FADING_STEP = std::chrono::seconds(10);

double
ToSeconds(Nanos span)
{
    return std::chrono::duration<double>(span).count();
}

} // namespace

SilenceHistogram::SilenceHistogram(Nanos memory)
    : m_memory(memory)
{
}

void
SilenceHistogram::Add(Nanos now, double seconds, double weight)
{
    if (now >= m_faded + FADING_STEP)
    {
        const int64_t steps = (now - m_faded) / FADING_STEP;
        m_faded += steps * FADING_STEP;
        const double kept = std::exp(-ToSeconds(steps * FADING_STEP) / ToSeconds(m_memory));
        m_bins.ChangeEach([kept](double& count) { count *= kept; });
    }
    const double place = STEPS * std::log2(std::max(seconds, SHORTEST) / SHORTEST);
    m_bins.Use(std::min(BINS - 1, static_cast<std::size_t>(place))) += weight;
}

double
SilenceHistogram::ExceededBy(double count) const
{
    double longer = 0;
    for (std::size_t bin = m_bins.End(); bin-- > m_bins.First();)
    {
        longer += m_bins[bin];
        if (longer >= count)
        {
            return SHORTEST * std::exp2(static_cast<double>(bin + 1) / STEPS);
        }
    }
    return SHORTEST;
}

SilenceHistory::Pair
SilenceHistory::MakePair()
{
    return {SilenceHistogram(std::chrono::minutes(20)), SilenceHistogram(std::chrono::minutes(1))};
}

SilenceHistory::SilenceHistory(std::size_t peers, Nanos interval)
    : m_interval(ToSeconds(interval)),
      m_all(MakePair()),
      m_peers(peers, MakePair())
{
}

void
SilenceHistory::Add(std::size_t peer, Nanos now, double seconds)
{
    if (seconds >= LONGEST)
    {
        return;
    }
    const bool isOutage =
        seconds > OUTAGE * m_interval && seconds > OUTAGE * m_all.usual.ExceededBy(1);
    double weight = 1;
    if (isOutage)
    {
        const bool isKnown = ToSeconds(now - m_outage) < seconds;
        m_outage = now;
        weight = isKnown ? 0 : WEIGHT_OF_OUTAGE;
    }
    for (Pair* pair : {&m_all, &m_peers[peer]})
    {
        pair->usual.Add(now, seconds, weight);
        pair->recent.Add(now, seconds, weight);
    }
}

SilenceScales
SilenceHistory::ScalesOf(std::size_t peer) const
{
    SilenceScales scales{};
    auto next = scales.begin();
    const auto add = [&next](const SilenceHistogram& silences,
                             std::initializer_list<double> counts) {
        for (const double count : counts)
        {
            *next++ = silences.ExceededBy(count);
        }
    };
    add(m_all.usual, {1, 2, 4, 8, 16, 32, 128});
    add(m_all.recent, {1, 4});
    add(m_peers[peer].usual, {1, 4, 16, 64});
    add(m_peers[peer].recent, {1, 4});
    *next = m_interval;
    return scales;
}

} // namespace ns3::neural
