// SPDX-License-Identifier: MIT
#ifndef CLUSTER_ODDS_H
#define CLUSTER_ODDS_H

#include "incident.h"

#include <map>

namespace ns3::neural
{

/** What all observers together make of their cluster now, as log odds. */
struct ClusterOdds
{
    struct Server
    {
        std::map<FailureCause, float> slow;
        bool isFailing{false}; //!< whether its likeliest cause is about to crash it
        float lie{0};
    };

    std::map<uint32_t, Server> servers; //!< without those that no observer can judge
    std::map<Link, float> links;        //!< that a link is slow, but not by the fault of an end
    bool judgesLies{false};             //!< otherwise the observers' reports decide on them

    /** @return the odds of an incident's server or strongest link; nothing if it has none */
    std::optional<float> Of(const Incident& incident) const;
};

/** @return log odds as a score from 0 to 1 */
double ScoreOf(double odds);

/** The log odds at which incidents open and close. */
class OddsThreshold
{
  public:
    /** @param wrongReports the detector's key of this name */
    explicit OddsThreshold(double wrongReports = 1);

    float Opening() const;
    bool Opens(float odds) const;
    /** @return whether an incident that is open goes on */
    bool Holds(float odds) const;
    /** @return by how much the odds exceed those that hold an incident open */
    float ExcessOf(float odds) const;

  private:
    float m_opening;
};

} // namespace ns3::neural

#endif /* CLUSTER_ODDS_H */
