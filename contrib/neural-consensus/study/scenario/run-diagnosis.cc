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

neural::ReportLog
ReportsOfOracle(const faults::FaultLabeller& labels,
                const std::set<neural::Path>& watched,
                neural::TimeSpan run)
{
    constexpr std::chrono::milliseconds TICK{100};
    const faults::FaultOracle oracle(labels);
    neural::ReportLog reports;
    for (faults::Nanos time = run.start; time < run.end; time += TICK)
    {
        for (const auto [target, observer] : watched)
        {
            const std::string name = oracle.At(time, observer, target);
            if (name.empty()) // the observer does not run
            {
                continue;
            }
            const neural::FailureClass reported = neural::ParseFailureClass(name);
            const std::string subtype =
                neural::HasCause(reported) ? labels.SlowAt(time, observer, target).subtype : "";
            reports.TakeReport(time, observer, target, {reported, neural::CauseOfSubtype(subtype)});
        }
    }
    return reports;
}

} // namespace

RunDiagnosis::RunDiagnosis(const ScenarioOptions& options, const ClusterObservation& observation)
    : m_hasOracle(options.diagnosesAll && options.Writes("oracle.csv")),
      m_profile(options.hasNamedProfile ? options.profile : neural::Profile::VITALS),
      m_watched(WatchedPaths(observation)),
      m_contacts(options.topology.servers, m_watched, ToNanos(observation.Period()))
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
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        Listen(monitor);
    }
    for (const Ptr<NeuralFailureDetector>& detector : observation.NeuralDetectors())
    {
        Listen(detector);
    }
}

void
RunDiagnosis::Listen(Ptr<HeartbeatMonitor> monitor)
{
    const uint32_t server = HostIdOf(monitor->GetNode());
    const auto start = [this, server](uint32_t, bool isUp) {
        if (!isUp) // a server that crashes does not say so
        {
            return;
        }
        m_contacts.TakeStart(ToNanos(Simulator::Now()), server);
        for (auto& [detector, reports] : m_verdicts)
        {
            reports.TakeStart(ToNanos(Simulator::Now()), server);
        }
    };
    const auto send = [this, server](uint32_t, uint32_t, uint64_t) {
        m_contacts.TakeSent(ToNanos(Simulator::Now()), server);
    };
    const auto receive = [this, server](const detection::PeerArrival& arrival) {
        m_contacts.TakeArrival(ToNanos(Simulator::Now()), server, arrival);
    };
    monitor->TraceConnectWithoutContext("Liveness", Callback<void, uint32_t, bool>(start));
    monitor->TraceConnectWithoutContext("Tx", Callback<void, uint32_t, uint32_t, uint64_t>(send));
    monitor->TraceConnectWithoutContext("Arrival",
                                        Callback<void, const detection::PeerArrival&>(receive));
}

void
RunDiagnosis::Listen(Ptr<NeuralFailureDetector> detector)
{
    const auto take = [reports = &m_verdicts[detector->Label()]](const NeuralVerdict& verdict) {
        const faults::Nanos time = ToNanos(verdict.time);
        reports->TakeReport(time,
                            verdict.observer,
                            verdict.target,
                            {verdict.failureClass, verdict.cause});
        if (verdict.isProvenLiar)
        {
            reports->TakeProof(time, verdict.target);
        }
    };
    detector->TraceConnectWithoutContext("Verdict", Callback<void, const NeuralVerdict&>(take));
}

/** A detector without classes reports `crashed` while it suspects a peer. */
neural::ReportLog
RunDiagnosis::ReportsOf(const DetectorRequest& detector, const RunRecord& record) const
{
    const bool hasClasses = ReportsClasses(detector);
    neural::ReportLog reports = hasClasses ? m_verdicts.at(detector.label) : neural::ReportLog();
    for (const neural::Path path : m_watched)
    {
        const auto take = [&](faults::Nanos time, bool isSuspected) {
            if (isSuspected)
            {
                reports.TakeSuspicion(time, path.from);
            }
            if (!hasClasses)
            {
                const auto reported =
                    isSuspected ? neural::FailureClass::CRASHED : neural::FailureClass::HEALTHY;
                reports.TakeReport(time,
                                   path.to,
                                   path.from,
                                   {reported, neural::FailureCause::NONE});
            }
        };
        take({}, false);
        for (const auto& [time, isSuspected] : record.MindOf(detector.label, {path.to, path.from}))
        {
            take(time, isSuspected);
        }
    }
    return reports;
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
    const auto add = [&](const std::string& name, const neural::ReportLog& reports) {
        tables.push_back({name, judge::JudgeIncidents(Diagnose(m_contacts, reports, run), truth)});
    };
    for (const DetectorRequest& detector : m_detectors)
    {
        add(detector.label, ReportsOf(detector, record));
    }
    if (m_hasOracle)
    {
        add("oracle", ReportsOfOracle(labels, m_watched, run));
    }
    return tables;
}

} // namespace ns3
