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

std::optional<float>
ClusterOdds::Of(const Incident& incident) const
{
    std::optional<float> odds;
    for (const Link& link : LinksOf(incident.paths))
    {
        odds = links.contains(link) ? std::max(odds, std::optional(links.at(link))) : odds;
    }
    if (const auto own = servers.find(incident.server); own != servers.end())
    {
        const auto& [slow, isFailing, lie] = own->second;
        odds = slow.contains(incident.cause) ? slow.at(incident.cause) : lie;
    }
    return odds;
}

double
ScoreOf(double odds)
{
    return 1 / (1 + std::exp(-odds));
}

OddsThreshold::OddsThreshold(double wrongReports)
    : m_opening(
          static_cast<float>(std::min(USUAL_THRESHOLD - RISE_PER_DECADE * std::log10(wrongReports),
                                      HIGHEST_THRESHOLD)))
{
}

float
OddsThreshold::Opening() const
{
    return m_opening;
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
