// SPDX-License-Identifier: MIT
#ifndef RUN_DIAGNOSIS_H
#define RUN_DIAGNOSIS_H

#include "cluster-observation.h"
#include "incident-table.h"
#include "model/diagnosis/cluster-diagnosis.h"

namespace ns3
{

struct ScenarioOptions;

/** Collects what the observers of a run know, and has each detector's diagnosis judged. */
class RunDiagnosis
{
  public:
    /** Begins to listen. It has to stay in place until the run has ended. */
    RunDiagnosis(const ScenarioOptions& options, const ClusterObservation& observation);

    /** @return a table for each detector that reports classes, and with --incidents for all */
    std::vector<IncidentTable> Judge(const RunRecord& record,
                                     const faults::FaultLabeller& labels,
                                     const judge::NaturalSilences& silences,
                                     neural::TimeSpan run) const;

  private:
    void Listen(Ptr<HeartbeatMonitor> monitor);
    void Listen(Ptr<NeuralFailureDetector> detector);
    neural::ReportLog ReportsOf(const DetectorRequest& detector, const RunRecord& record) const;

    std::vector<DetectorRequest> m_detectors;
    bool m_hasOracle;
    neural::Profile m_profile;
    std::set<neural::Path> m_watched;
    neural::ContactLog m_contacts;
    std::map<std::string, neural::ReportLog> m_verdicts; //!< by detector
};

} // namespace ns3

#endif /* RUN_DIAGNOSIS_H */
