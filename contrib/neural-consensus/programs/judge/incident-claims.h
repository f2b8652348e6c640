// SPDX-License-Identifier: MIT
#ifndef INCIDENT_CLAIMS_H
#define INCIDENT_CLAIMS_H

#include "cluster-truth.h"

namespace ns3::judge
{

/** An incident may begin so long after a short fault. */
constexpr std::chrono::seconds REPORT_LAG{1};
/** A fault, a silence or congestion explains only incidents that begin at most so far from it. */
constexpr std::chrono::seconds EXPLAINS_WITHIN{2};
/** By so much, the ends of an incident and of its fault may differ. */
constexpr std::chrono::seconds END_TOLERANCE{10};

/** What an incident says about the state of the cluster, and whether that was so. */
class IncidentClaims
{
  public:
    IncidentClaims(const neural::Incident& incident, const ClusterTruth& truth);

    /** @return whether each claim held at some time of the incident */
    bool HaveHeld() const;
    /** @return such as "only from 10.0 s" if one did not hold throughout; otherwise nothing */
    std::string WrongTime() const;
    /**
     * @return such as "3 ran again from 20.0 s" if the words about an outage were false when they
     * were said, although there was one, or why slow paths were not the server's; otherwise nothing
     */
    const std::string& WrongWords() const;

    /** @return whether the claims have held, at the right times and in the right words */
    bool AreTrue() const;

    /** @return the parts of a fact that the incident covers */
    std::set<Condition> PartsOf(const TrueFact& fact) const;
    /** @return whether it covers a part of the fact, and is not about another server */
    bool TellsOf(const TrueFact& fact) const;

  private:
    struct Claim
    {
        TimeSet held;
        TimeSet hidden; //!< by a stopped server, so that the claim may stand
    };

    void AddClaim(const std::vector<Condition>& anyOf);
    void AddPath(Path path, bool isCut);
    void AddSlowServer(uint32_t server, neural::FailureCause cause);

    const ClusterTruth& m_truth;
    uint32_t m_centre; //!< the server that the incident is about, or 0
    TimeSpan m_span;
    std::vector<Claim> m_claims;
    std::set<Condition> m_told;
    std::string m_wrongWords;
};

/** @return seconds with one decimal */
std::string InTenths(Nanos time);

} // namespace ns3::judge

#endif /* INCIDENT_CLAIMS_H */
