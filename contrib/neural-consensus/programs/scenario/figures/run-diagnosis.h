// SPDX-License-Identifier: MIT
#ifndef RUN_DIAGNOSIS_H
#define RUN_DIAGNOSIS_H

#include "incident-table.h"
#include "model/detector/diagnosis/contacts.h"
#include "model/detector/diagnosis/removals.h"
#include "programs/scenario/setup/cluster-observation.h"

#include "ns3/cluster-diagnosis.h"
#include "ns3/consensus-server.h"

#include <deque>

namespace ns3
{

struct ScenarioOptions;

/** Keeps the events of a run's diagnosis, and has each detector's incidents judged. */
class RunDiagnosis
{
  public:
    /** Begins to listen. It has to stay in place until the run has ended. */
    RunDiagnosis(const ScenarioOptions& options, const ClusterObservation& observation, Time start);
    RunDiagnosis(const RunDiagnosis&) = delete;
    RunDiagnosis& operator=(const RunDiagnosis&) = delete;
    ~RunDiagnosis();

    /** @return whether any detector's incidents are judged */
    bool IsWanted() const;

    /** @return a table for each detector that reports classes, and with --incidents for all */
    std::vector<IncidentTable> Judge(const faults::FaultLabeller& labels,
                                     const judge::NaturalSilences& silences,
                                     const std::vector<judge::Congestion>& congestion,
                                     neural::TimeSpan run) const;

    /** @return the episodes of the run's faults, as the judge sees them */
    std::vector<judge::TrueFact> FactsOfFaults(const faults::FaultLabeller& labels,
                                               neural::TimeSpan run) const;

  private:
    judge::RemovedTimes RemovedUntil(Nanos end) const;
    void OnMembership(uint32_t server, const MembershipChange& change);
    std::vector<IncidentEvent> EventsOfOracle(const faults::FaultLabeller& labels,
                                              neural::TimeSpan run) const;

    const ClusterObservation& m_observation;
    neural::Profile m_profile;
    bool m_hasOracle;
    std::vector<std::string> m_detectors;
    Ptr<ClusterDiagnosis> m_diagnosis; //!< its own, so that a program's diagnosis stays as it is
    std::map<std::string, std::vector<IncidentEvent>> m_events; //!< by detector
    std::map<std::string, std::vector<ScoreEvent>> m_scores;    //!< likewise
    neural::Removals m_removals;                                //!< for the truth
    std::deque<neural::SignOfLife> m_signs; //!< for the oracle, which reports after the run
};

} // namespace ns3

#endif /* RUN_DIAGNOSIS_H */
