// SPDX-License-Identifier: MIT
#ifndef INCIDENT_JUDGE_H
#define INCIDENT_JUDGE_H

#include "cluster-truth.h"

#include <string>

namespace ns3::judge
{

/** The ends of a `truth` about a fault that is not identifiable. */
constexpr const char* TOO_FAINT = " (too faint)";
constexpr const char* LOOKS_ALIKE = " (looks like another fault)";

/** An incident or one of its spells beside the truth, or a fault that no incident concerns. */
struct JudgedIncident
{
    neural::Incident incident;      //!< the diagnosis; of a missed fault, what it should have been
    std::string outcome;            //!< right, partly right, repeated, wrong or missed
    std::string truth;              //!< the outcome with its details, as "right, after 0.6 s"
    std::set<std::size_t> faults{}; //!< that it accounts for, by their places in the log
    bool isBaseless{false};  //!< it, or one of its spells, is wrong without an injected cause
    bool isCongested{false}; //!< congestion or natural slowness explains it, and no fault
    //! As `faults`, and also those that cannot be missed
    std::set<std::size_t> concerns{};
    //! Of a right spell, from each fault that it is the first to name until it was known
    std::map<std::size_t, Nanos> delays{};
    std::optional<Nanos> lead{}; //!< of a right warning, from then until the crash
    Nanos overstay{};            //!< of a spell with a cause, beyond that and END_TOLERANCE

    bool IsMissed() const
    {
        return outcome == "missed";
    }
};

/** The diagnosis of one detector beside the truth. */
struct Judgement
{
    std::vector<JudgedIncident> spells; //!< in the order in which they were given
    std::vector<JudgedIncident> rows;   //!< the incidents and the missed faults, by their start
};

/**
 * Judges each spell by what was true at its time (doc/reference/diagnosis.md).
 * @param spells of one detector, by their start. Those with one number share a row.
 * @param truth of the run
 */
Judgement JudgeIncidents(const std::vector<neural::Incident>& spells, const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* INCIDENT_JUDGE_H */
