// SPDX-License-Identifier: MIT
#include "control-forecasts.h"

#include <cmath>

namespace ns3::forecast
{

namespace
{

/** A power law whose surprise is 5 nats at a lateness of 0.02 periods, and 16 at 30 periods. */
Outlook
ConstantOutlook()
{
    std::array<float, MOMENTS> chances{};
    for (std::size_t i = 0; i < MOMENTS; ++i)
    {
        chances[i] =
            static_cast<float>(std::exp(-5) * std::pow(Outlook::Moments()[i] / 0.02, -1.5));
    }
    return Outlook(chances);
}

/** Interpolates between the ranks of lateness that PathRecord::Describe() has, in logarithms. */
Outlook
HistogramOutlook(const Inputs& inputs)
{
    constexpr std::size_t RANKS = 8; // reached by 0.5, 1, 2 and up to 64 heartbeats, which fade
    constexpr std::size_t EVEN_RANKS_INPUT = 17;
    constexpr std::size_t ODD_RANKS_INPUT = INPUTS - 8;
    constexpr std::size_t COUNT_INPUT = 29; // in the heartbeats of 10 s
    constexpr std::size_t PERIOD_INPUT = FIRST_STALL_INPUT - 1;
    constexpr double TAIL_EXPONENT = 4; // beyond the latest heartbeat
    const auto latenessOf = [&inputs](std::size_t rank) -> double {
        return inputs[(rank % 2 == 0 ? EVEN_RANKS_INPUT : ODD_RANKS_INPUT) + rank / 2];
    };
    const double count = inputs[COUNT_INPUT] + std::log(10) - inputs[PERIOD_INPUT];
    std::array<float, MOMENTS> chances{};
    std::size_t ranksAbove = RANKS;
    for (std::size_t i = 0; i < MOMENTS; ++i)
    {
        const double lateness = std::log(Outlook::Moments()[i]);
        while (ranksAbove > 0 && latenessOf(ranksAbove - 1) <= lateness)
        {
            --ranksAbove;
        }
        double later = count;
        if (ranksAbove == 0)
        {
            later = -std::log(2) - TAIL_EXPONENT * (lateness - latenessOf(0));
        }
        else if (ranksAbove < RANKS)
        {
            const double above = latenessOf(ranksAbove - 1);
            const double share = (above - lateness) / (above - latenessOf(ranksAbove));
            later = (static_cast<double>(ranksAbove) - 2 + share) * std::log(2);
        }
        chances[i] = static_cast<float>(std::exp(std::clamp(later - count, -60.0, 0.0)));
    }
    return Outlook(chances);
}

} // namespace

std::unique_ptr<Forecaster>
MakeControlForecast(std::string_view name)
{
    if (name == "constant")
    {
        return std::make_unique<Forecaster>(
            [outlook = ConstantOutlook()](const Inputs&) { return outlook; });
    }
    return name == "histogram" ? std::make_unique<Forecaster>(HistogramOutlook) : nullptr;
}

} // namespace ns3::forecast
