// SPDX-License-Identifier: MIT
#include "stall-law.h"

#include <algorithm>
#include <cmath>

namespace ns3::forecast
{

namespace
{

double
DrawLength(const StallLaw& law, Draws& draws)
{
    switch (law.lengths)
    {
    case StallLaw::Lengths::POWER_LAW:
        return law.least * std::pow(1 - draws.Share(), -1 / law.tail);
    case StallLaw::Lengths::EXPONENTIAL:
        return law.least + draws.Exponential(law.most / 4);
    case StallLaw::Lengths::UNIFORM:
        return draws.Between(law.least, law.most);
    case StallLaw::Lengths::ALIKE:
        return law.most * draws.Between(0.95, 1);
    }
    return law.most;
}

} // namespace

StallLaw
StallLaw::Long(double chance, Draws& draws)
{
    StallLaw law;
    law.gap = draws.Chance(chance) ? draws.Scale(8, 20000) : NEVER;
    law.lengths = draws.Chance(0.5) ? Lengths::POWER_LAW : Lengths(1 + draws.Below(3));
    law.tail = draws.Between(0.8, 3);
    law.least = draws.Scale(0.02, 0.5);
    law.most = std::min(60.0, law.least * draws.Scale(2, 200));
    law.again = draws.Chance(0.5) ? draws.Between(0, 0.8) : 0;
    law.pause = draws.Scale(0.3, 10);
    law.loses = draws.Chance(0.5) ? draws.Between(0, 1) : (draws.Chance(0.5) ? 0 : 1);
    law.warned = draws.Chance(0.5) ? draws.Between(0, 1) : 0;
    law.warning = draws.Scale(0.05, 2);
    return law;
}

StallLaw
StallLaw::Burst(double chance, Draws& draws)
{
    StallLaw law;
    law.gap = draws.Chance(chance) ? draws.Scale(1, 300) : NEVER;
    law.lengths = Lengths(draws.Below(4));
    law.tail = draws.Between(1, 3);
    law.least = draws.Scale(0.005, 0.1);
    law.most = law.least * draws.Scale(1.5, 20);
    law.loses = draws.Chance(0.8) ? 1 : draws.Between(0, 1);
    return law;
}

StallLaw
StallLaw::Handover(double chance, Draws& draws)
{
    StallLaw law;
    law.gap = draws.Chance(chance) ? draws.Scale(5, 300) : NEVER;
    law.lengths = Lengths(1 + draws.Below(3));
    law.most = draws.Scale(0.05, 1);
    law.least = law.most * draws.Between(0.05, 0.5);
    law.loses = draws.Chance(0.25) ? 1 : 0;
    law.leak = draws.Chance(0.5) ? draws.Between(0, 0.3) : 0;
    return law;
}

void
StallLaw::Append(double from, double to, Draws& draws, std::vector<Stall>& stalls) const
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
