// SPDX-License-Identifier: MIT
#include "cluster-odds.h"

#include "reports.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

namespace
{

constexpr double USUAL_THRESHOLD = 1.75;
/** Observers that are all certain still open an incident. */
constexpr double HIGHEST_THRESHOLD = CERTAIN_ODDS - 0.5;
/** By so much, the threshold rises for a tenth of the wrong reports. */
constexpr double RISE_PER_DECADE = 1.5;
/** An open incident goes on until the odds are so far below the threshold. */
constexpr float HYSTERESIS = 2.5;

} // namespace

OddsThreshold::OddsThreshold(double wrongReports)
    : m_opening(
          static_cast<float>(std::min(USUAL_THRESHOLD - RISE_PER_DECADE * std::log10(wrongReports),
                                      HIGHEST_THRESHOLD)))
{
}

bool
OddsThreshold::Opens(float odds) const
{
    return odds > m_opening;
}

bool
OddsThreshold::Holds(float odds) const
{
    return ExcessOf(odds) > 0;
}

float
OddsThreshold::ExcessOf(float odds) const
{
    return odds - (m_opening - HYSTERESIS);
}

} // namespace ns3::neural
