#include "silence-limit.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

namespace
{

/** Silences that are tried, as multiples of the longest of the record. */
constexpr double SHORTEST_TRIED = 0.7;
constexpr double LONGEST_TRIED = 3;
constexpr int TRIED = 30;
constexpr std::size_t EIGHTH =
    3; //!< scale that eight silences exceeded: none that is shorter is tried

/** @return the logarithm of SilencesPerHour() */
double
LogRate(const SilenceScales& scales, double seconds, const SilenceWeights& weights)
{
    std::array<float, SilenceWeights::INPUTS> inputs{};
    float rate = weights.bias;
    for (std::size_t i = 0; i < inputs.size(); ++i)
    {
        inputs[i] = static_cast<float>(std::clamp(std::log(seconds / scales[i]), -3.0, 4.0));
        rate += weights.linear[i] * inputs[i];
    }
    for (std::size_t unit = 0; unit < SilenceWeights::UNITS; ++unit)
    {
        float sum = weights.hiddenBias[unit];
        for (std::size_t i = 0; i < inputs.size(); ++i)
        {
            sum += weights.hidden[unit][i] * inputs[i];
        }
        rate += weights.output[unit] * std::tanh(sum);
    }
    return rate;
}

} // namespace

double
SilencesPerHour(const SilenceScales& scales, double seconds, const SilenceWeights& weights)
{
    return std::exp(LogRate(scales, seconds, weights));
}

double
ToleratedSilence(const SilenceScales& scales, double perHour, const SilenceWeights& weights)
{
    // From the longest down, since a network need not be monotonous.
    const double wanted = std::log(perHour);
    const double shortest = std::max(SHORTEST_TRIED * scales[0], scales[EIGHTH]);
    double tolerated = LONGEST_TRIED * scales[0];
    const double step = std::pow(shortest / tolerated, 1.0 / (TRIED - 1));
    double rate = LogRate(scales, tolerated, weights);
    for (int i = 1; i < TRIED && rate <= wanted; ++i)
    {
        const double shorter = tolerated * step;
        const double next = LogRate(scales, shorter, weights);
        if (next > wanted)
        {
            // Between the two the logarithm of the rate is taken for a straight line.
            return tolerated - (tolerated - shorter) * (wanted - rate) / (next - rate);
        }
        tolerated = shorter;
        rate = next;
    }
    return tolerated;
}

} // namespace ns3::neural
