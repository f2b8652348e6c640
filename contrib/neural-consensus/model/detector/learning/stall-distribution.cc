// SPDX-License-Identifier: MIT
#include "stall-distribution.h"

#include <algorithm>
#include <cmath>

namespace ns3::forecast
{

namespace
{

double
DrawLength(const StallDistribution& distribution, Draws& draws)
{
    switch (distribution.lengths)
    {
    case StallDistribution::Lengths::POWER_LAW:
        return distribution.least * std::pow(1 - draws.Share(), -1 / distribution.tail);
    case StallDistribution::Lengths::EXPONENTIAL:
        return distribution.least + draws.Exponential(distribution.most / 4);
    case StallDistribution::Lengths::UNIFORM:
        return draws.Between(distribution.least, distribution.most);
    case StallDistribution::Lengths::ALIKE:
        return distribution.most * draws.Between(0.95, 1);
    }
    return distribution.most;
}

} // namespace

StallDistribution
StallDistribution::Long(double chance, Draws& draws)
{
    StallDistribution distribution;
    distribution.gap = draws.Chance(chance) ? draws.Scale(8, 20000) : NEVER;
    distribution.lengths = draws.Chance(0.5) ? Lengths::POWER_LAW : Lengths(1 + draws.Below(3));
    distribution.tail = draws.Between(0.8, 3);
    distribution.least = draws.Scale(0.02, 0.5);
    distribution.most = std::min(60.0, distribution.least * draws.Scale(2, 200));
    distribution.again = draws.Chance(0.5) ? draws.Between(0, 0.8) : 0;
    distribution.pause = draws.Scale(0.3, 10);
    distribution.loses = draws.Chance(0.5) ? draws.Between(0, 1) : (draws.Chance(0.5) ? 0 : 1);
    distribution.warned = draws.Chance(0.5) ? draws.Between(0, 1) : 0;
    distribution.warning = draws.Scale(0.05, 2);
    return distribution;
}

StallDistribution
StallDistribution::Burst(double chance, Draws& draws)
{
    StallDistribution distribution;
    distribution.gap = draws.Chance(chance) ? draws.Scale(1, 300) : NEVER;
    distribution.lengths = Lengths(draws.Below(4));
    distribution.tail = draws.Between(1, 3);
    distribution.least = draws.Scale(0.005, 0.1);
    distribution.most = distribution.least * draws.Scale(1.5, 20);
    distribution.loses = draws.Chance(0.8) ? 1 : draws.Between(0, 1);
    return distribution;
}

StallDistribution
StallDistribution::Handover(double chance, Draws& draws)
{
    StallDistribution distribution;
    distribution.gap = draws.Chance(chance) ? draws.Scale(5, 300) : NEVER;
    distribution.lengths = Lengths(1 + draws.Below(3));
    distribution.most = draws.Scale(0.05, 1);
    distribution.least = distribution.most * draws.Between(0.05, 0.5);
    distribution.loses = draws.Chance(0.25) ? 1 : 0;
    distribution.leak = draws.Chance(0.5) ? draws.Between(0, 0.3) : 0;
    return distribution;
}

void
StallDistribution::Append(double from, double to, Draws& draws, std::vector<Stall>& stalls) const
{
    for (double at = from + draws.Exponential(gap); at < to;)
    {
        const double lasts = std::min(DrawLength(*this, draws), most);
        const double before = draws.Chance(warned) ? warning * draws.Scale(0.1, 1) : 0;
        stalls.push_back({at, at + lasts, draws.Chance(loses) ? 1 : leak, before});
        at += lasts + draws.Exponential(draws.Chance(again) ? pause : gap);
    }
}

} // namespace ns3::forecast
