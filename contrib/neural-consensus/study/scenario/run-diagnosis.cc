// SPDX-License-Identifier: MIT
#include "run-diagnosis.h"

#include "model/host/nanos.h"
#include "model/net/host-id.h"
#include "scenario-options.h"
#include "study/truth/fault-oracle.h"

#include "ns3/simulator.h"

namespace ns3
{

namespace
{

std::set<neural::Path>
WatchedPaths(const ClusterObservation& observation)
{
    std::set<neural::Path> paths;
    for (const auto& [observer, target] : observation.Pairs())
    {
        paths.insert({target, observer});
    }
    return paths;
}

/** Merges what a function says at each tick for each running observer. */
template <typename Decide>
neural::ClusterDiagnosis
AtEachTick(const faults::FaultHistory& history,
           const std::set<neural::Path>& watched,
           neural::TimeSpan run,
           const Decide& decide)
{
    neural::ClusterDiagnosis diagnosis;
    for (faults::Nanos time = run.start; time < run.end; time += std::chrono::milliseconds(100))
    {
        for (const auto [target, observer] : watched)
        {
            if (!history.DownAt(time, observer) && !history.IsPaused(time, observer))
            {
                diagnosis.Take({time, observer, target, decide(time, observer, target)});
            }
        }
    }
    return diagnosis;
}

} // namespace

RunDiagnosis::RunDiagnosis(const ScenarioOptions& options, const ClusterObservation& observation)
    : m_hasOracle(options.diagnosesAll && options.Writes("oracle.csv")),
      m_profile(options.hasNamedProfile ? options.profile : neural::Profile::VITALS),
      m_watched(WatchedPaths(observation))
{
    for (const DetectorRequest& detector : options.detectors)
    {
        if (options.diagnosesAll || ReportsClasses(detector))
        {
            m_detectors.push_back(detector);
        }
    }
    if (m_detectors.empty() && !m_hasOracle)
    {
        return;
    }
    for (const Ptr<NeuralFailureDetector>& detector : observation.NeuralDetectors())
    {
        Listen(detector);
    }
}

void
RunDiagnosis::Listen(Ptr<NeuralFailureDetector> detector)
{
    const auto take = [reports = &m_verdicts[detector->Label()]](const NeuralVerdict& verdict) {
        reports->Take({ToNanos(verdict.time),
                       verdict.observer,
                       verdict.target,
                       verdict.failureClass,
                       verdict.cause,
                       verdict.isProvenLiar});
    };
    detector->TraceConnectWithoutContext("Verdict", Callback<void, const NeuralVerdict&>(take));
}

std::vector<IncidentTable>
RunDiagnosis::Judge(const RunRecord& record,
                    const faults::FaultLabeller& labels,
                    const judge::NaturalSilences& silences,
                    neural::TimeSpan run) const
{
    std::vector<IncidentTable> tables;
    if (m_detectors.empty() && !m_hasOracle)
    {
        return tables;
    }
    const judge::ClusterTruth truth(labels, silences, m_watched, m_profile, run);
    const auto add = [&](const std::string& name, const neural::ClusterDiagnosis& diagnosis) {
        std::vector<neural::Incident> incidents;
        for (neural::Incident incident : diagnosis.Incidents())
        {
            if (incident.span.end > run.start) // classifiers begin within the warm-up
            {
                incident.span.start = std::max(incident.span.start, run.start);
                incidents.push_back(incident);
            }
        }
        tables.push_back({name, judge::JudgeIncidents(incidents, truth)});
    };
    for (const DetectorRequest& detector : m_detectors)
    {
        const auto bySuspicion = [&](faults::Nanos time, uint32_t observer, uint32_t target) {
            const auto& mind = record.MindOf(detector.label, {observer, target});
            const auto next =
                std::partition_point(mind.begin(), mind.end(), [time](const auto& change) {
                    const auto [at, isSuspected] = change;
                    return at <= time;
                });
            return next != mind.begin() && std::prev(next)->suspected
                       ? neural::FailureClass::CRASHED
                       : neural::FailureClass::HEALTHY;
        };
        add(detector.label,
            ReportsClasses(detector) ? m_verdicts.at(detector.label)
                                     : AtEachTick(labels.History(), m_watched, run, bySuspicion));
    }
    if (m_hasOracle)
    {
        const auto byOracle = [&labels](faults::Nanos time, uint32_t observer, uint32_t target) {
            return neural::ParseFailureClass(
                faults::FaultOracle(labels).At(time, observer, target));
        };
        add("oracle", AtEachTick(labels.History(), m_watched, run, byOracle));
    }
    return tables;
}

} // namespace ns3
