// SPDX-License-Identifier: MIT
#ifndef INCIDENT_TRUTH_H
#define INCIDENT_TRUTH_H

#include "model/diagnosis/cluster-diagnosis.h"

#include "ns3/fault-log.h"

#include <string>
#include <vector>

namespace ns3
{

/** An incident beside the truth, or a fault that no incident concerns. */
struct JudgedIncident
{
    neural::Incident incident; //!< the diagnosis; of a missed fault, what it should have been
    std::string outcome;       //!< right, partly right, repeated, wrong or missed
    std::string truth;         //!< the outcome with its details, as "right, after 0.6 s"

    bool IsMissed() const
    {
        return outcome == "missed";
    }
};

/**
 * An incident is right if a fault of that time has its class, its server or links, and any cause
 * that it names. With the right class, but another cause or other links, it is partly right. So it
 * is if it begins before the fault, or outlasts it by 10 s. A fault that goes on for 10 s after its
 * last incident is missed from then on.
 * @param incidents of one detector
 * @param log of the faults
 * @param watched links, on which a cut can show
 * @param end of the run
 * @return the incidents and the missed faults, by their start
 */
std::vector<JudgedIncident> JudgeIncidents(const std::vector<neural::Incident>& incidents,
                                           const faults::FaultLog& log,
                                           const std::set<neural::Link>& watched,
                                           faults::Nanos end);

/** @return seconds with one decimal */
std::string InTenths(faults::Nanos time);

} // namespace ns3

#endif /* INCIDENT_TRUTH_H */
