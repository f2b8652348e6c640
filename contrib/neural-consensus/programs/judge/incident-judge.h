// SPDX-License-Identifier: MIT
#ifndef INCIDENT_JUDGE_H
#define INCIDENT_JUDGE_H

#include "cluster-truth.h"

#include <string>

namespace ns3::judge
{

/** An incident beside the truth, or a fault that no incident concerns. */
struct JudgedIncident
{
    neural::Incident incident;      //!< the diagnosis; of a missed fault, what it should have been
    std::string outcome;            //!< right, partly right, repeated, wrong or missed
    std::string truth;              //!< the outcome with its details, as "right, after 0.6 s"
    std::set<std::size_t> faults{}; //!< that it accounts for, by their places in the log
    bool isBaseless{false};         //!< no fault or natural silence explains it, or one spell
    std::set<std::size_t>
        concerns{};               //!< as `faults`, and also those that were too weak to be missed
    std::optional<Nanos> delay{}; //!< of a right incident, from its fault until it was known
    std::optional<Nanos> lead{};  //!< of a right warning, from then until the crash

    bool IsMissed() const
    {
        return outcome == "missed";
    }
};

/**
 * Judges each incident by what was true at its time (doc/diagnosis.md).
 * @param incidents of one detector, by their start. Those with one number are the spells of a
 *        reopened incident, which are judged one by one and share a row.
 * @param truth of the run
 * @return the incidents and the missed faults, by their start
 */
std::vector<JudgedIncident> JudgeIncidents(const std::vector<neural::Incident>& incidents,
                                           const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* INCIDENT_JUDGE_H */
