#include "class-decision.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

namespace
{

constexpr auto HEALTHY = static_cast<std::size_t>(FailureClass::HEALTHY);

/** No tick says more than this: a network that is sure of itself may be wrong all the same. */
constexpr double MOST_OF_A_TICK = 4;

/**
 * Five ticks of the strongest evidence. A model that is wrong for long stretches would promise
 * nothing with less than minutes of it, and name no fault in time.
 */
constexpr double MOST_THRESHOLD = 5 * MOST_OF_A_TICK;

} // namespace

double
LogOdds(const Probabilities& probability, std::size_t one, std::size_t other)
{
    constexpr float LEAST = 1e-9F;
    const double odds =
        std::log(std::max(probability[one], LEAST)) - std::log(std::max(probability[other], LEAST));
    return std::clamp(odds, -MOST_OF_A_TICK, MOST_OF_A_TICK);
}

void
ClassEvidence::Add(const Probabilities& probability, double ticks)
{
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        m_sums[i] = std::max(0.0, m_sums[i] + ticks * LogOdds(probability, i, HEALTHY));
    }
}

double
ClassEvidence::Of(std::size_t failureClass) const
{
    return m_sums[failureClass];
}

double
AlarmRate::ThresholdFor(double perHour) const
{
    return std::clamp((intercept - std::log(perHour)) / slope, 0.0, MOST_THRESHOLD);
}

void
AlarmCensus::Add(Stretch& stretch, const Probabilities& probability, float ticks)
{
    m_ticks += ticks;
    stretch.evidence.Add(probability);
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        const auto evidence = static_cast<float>(stretch.evidence.Of(i));
        if (evidence == 0)
        {
            Close(i, stretch, ticks);
        }
        stretch.peaks[i] = std::max(stretch.peaks[i], evidence);
    }
}

void
AlarmCensus::End(Stretch& stretch, float ticks)
{
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        Close(i, stretch, ticks);
    }
    stretch = {};
}

void
AlarmCensus::Close(std::size_t failureClass, Stretch& stretch, float ticks)
{
    float& peak = stretch.peaks[failureClass];
    if (peak > 0)
    {
        m_excursions[failureClass].push_back({peak, ticks});
        peak = 0;
    }
}

AlarmRates
AlarmCensus::Fit(double ticksPerHour) const
{
    // The tail begins where so many excursions go further: enough to tell how steep it is.
    constexpr double TAIL = 30;
    // No event in H hours bounds a rate by 3 / H, with 95 % confidence.
    constexpr double NONE_SEEN = 3;
    const double hours = std::max(m_ticks, 1.0) / ticksPerHour;
    AlarmRates rates;
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        std::vector<Excursion> excursions = m_excursions[i];
        std::sort(excursions.begin(), excursions.end(), [](const auto& a, const auto& b) {
            return a.peak > b.peak;
        });
        double count = 0;
        double sum = 0;
        double from = 0;
        for (const Excursion& excursion : excursions)
        {
            if (count >= TAIL)
            {
                from = excursion.peak;
                break;
            }
            count += excursion.count;
            sum += excursion.count * excursion.peak;
        }
        // One more of a single tick, so that there is a slope where nothing was seen.
        const double excess = (sum - count * from + MOST_OF_A_TICK) / (count + 1);
        rates[i].slope = 1 / excess;
        rates[i].intercept = std::log(std::max(count, NONE_SEEN) / hours) + from / excess;
    }
    return rates;
}

} // namespace ns3::neural
