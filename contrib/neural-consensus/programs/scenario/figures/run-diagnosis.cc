// SPDX-License-Identifier: MIT
#include "run-diagnosis.h"

#include "model/detector/diagnosis/incident-merge.h"
#include "model/detector/observer/signs-of-life.h"
#include "model/environment/host/nanos.h"
#include "programs/scenario/setup/scenario-options.h"
#include "programs/truth/fault-oracle.h"

#include "ns3/simulator.h"

namespace ns3
{

namespace
{

constexpr const char* ORACLE_LABEL = "oracle";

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

void
TakeReportsOfOracle(const faults::FaultLabeller& labels,
                    const std::set<neural::Path>& watched,
                    Nanos time,
                    neural::Reports& reports)
{
    const faults::FaultOracle oracle(labels);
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
        reports.Take(time, {target, observer}, {reported, neural::CauseOfSubtype(subtype)});
    }
}

} // namespace

RunDiagnosis::RunDiagnosis(const ScenarioOptions& options,
                           const ClusterObservation& observation,
                           Time start)
    : m_observation(observation),
      m_profile(options.profile.value_or(neural::Profile::VITALS)),
      m_hasOracle(options.diagnosesAll && options.Writes("oracle.csv"))
{
    for (const DetectorRequest& detector : options.detectors)
    {
        if (options.diagnosesAll || ReportsClasses(detector))
        {
            m_detectors.push_back(detector.label);
        }
    }
    if (!m_detectors.empty())
    {
        m_diagnosis = CreateObject<ClusterDiagnosis>();
        TimeValue asked;
        m_diagnosis->GetAttribute("StartTime", asked);
        m_diagnosis->SetAttribute("StartTime", TimeValue(Max(start, asked.Get())));
        m_diagnosis->Setup(observation.Monitors());
        const auto shown = ClusterDiagnosis::Of(observation.Monitors().at(0)->GetNode());
        const auto keep = [this, shown](const IncidentEvent& event) {
            m_events[event.detector].push_back(event);
            shown->Relay(event);
        };
        m_diagnosis->TraceConnectWithoutContext("Incident",
                                                Callback<void, const IncidentEvent&>(keep));
        const auto keepScore =
            [this, shown, isKept = options.Writes("cluster-scores.csv")](const ScoreEvent& event) {
                if (isKept)
                {
                    m_scores[event.detector].push_back(event);
                }
                shown->Relay(event);
            };
        m_diagnosis->TraceConnectWithoutContext("Score",
                                                Callback<void, const ScoreEvent&>(keepScore));
    }
    for (const std::string& label : m_detectors)
    {
        for (const auto& [observer, source] : observation.Sources(label))
        {
            m_diagnosis->AddDetector(observer, *source);
        }
    }
    for (std::size_t i = 0; m_hasOracle && i < observation.Monitors().size(); ++i)
    {
        ListenToSignsOfLife(*observation.Monitors()[i],
                            [this](const auto& sign) { m_signs.push_back(sign); });
    }
    for (const Ptr<HeartbeatMonitor>& monitor : observation.Monitors())
    {
        if (const Ptr<ConsensusServer> server = ConsensusServer::Of(monitor->GetNode()))
        {
            server->TraceConnectWithoutContext("Membership",
                                               MakeCallback(&RunDiagnosis::OnMembership, this));
        }
    }
}

void
RunDiagnosis::OnMembership(uint32_t /* server */, const MembershipChange& change)
{
    m_removals.Take(ToNanos(Simulator::Now()), change.entry, change.member, change.isRemoved);
}

RunDiagnosis::~RunDiagnosis()
{
    if (m_diagnosis)
    {
        m_diagnosis->Dispose();
    }
}

bool
RunDiagnosis::IsWanted() const
{
    return !m_detectors.empty() || m_hasOracle;
}

/** Plays the run again to the same merge, with the oracle in the place of a detector. */
std::vector<IncidentEvent>
RunDiagnosis::EventsOfOracle(const faults::FaultLabeller& labels, neural::TimeSpan run) const
{
    const std::set<neural::Path> watched = WatchedPaths(m_observation);
    neural::Contacts contacts = ContactsOf(m_observation.Monitors());
    neural::IncidentMerge merge(contacts);
    std::vector<IncidentEvent> events;
    auto sign = m_signs.begin();
    for (auto now = run.start + neural::DIAGNOSIS_STEP; now < run.end;
         now += neural::DIAGNOSIS_STEP)
    {
        TakeReportsOfOracle(labels, watched, now - neural::DIAGNOSIS_STEP, merge.GetReports());
        for (; sign != m_signs.end() && sign->time < now; ++sign)
        {
            contacts.Take(*sign);
        }
        for (const auto& [change, incident] : merge.Step({run.start, now}))
        {
            events.push_back({ToTime(now), ORACLE_LABEL, change, incident});
        }
    }
    return events;
}

judge::RemovedTimes
RunDiagnosis::RemovedUntil(Nanos end) const
{
    judge::RemovedTimes removed;
    for (uint32_t server = 1; server <= m_observation.Monitors().size(); ++server)
    {
        for (const neural::TimeSpan span : m_removals.SpansOf(server))
        {
            removed[server].Add({span.start, std::min(span.end, end)});
        }
    }
    return removed;
}

std::vector<judge::TrueFact>
RunDiagnosis::FactsOfFaults(const faults::FaultLabeller& labels, neural::TimeSpan run) const
{
    return judge::FactsOfFaults(labels.History().Log(),
                                RemovedUntil(run.end),
                                WatchedPaths(m_observation),
                                labels.History().Options(),
                                run);
}

std::vector<IncidentTable>
RunDiagnosis::Judge(const faults::FaultLabeller& labels,
                    const judge::NaturalSilences& silences,
                    const std::vector<judge::Congestion>& congestion,
                    neural::TimeSpan run) const
{
    std::vector<IncidentTable> tables;
    if (!IsWanted())
    {
        return tables;
    }
    const judge::RemovedTimes removed = RemovedUntil(run.end);
    const judge::ClusterTruth
        truth(labels, silences, WatchedPaths(m_observation), m_profile, run, removed, congestion);
    for (const std::string& label : m_detectors)
    {
        const auto events = m_events.find(label);
        tables.push_back(
            TableOf(label,
                    events == m_events.end() ? std::vector<IncidentEvent>() : events->second,
                    truth,
                    run.end));
        if (m_scores.contains(label))
        {
            tables.back().scores = m_scores.at(label);
        }
    }
    if (m_hasOracle)
    {
        tables.push_back(TableOf(ORACLE_LABEL, EventsOfOracle(labels, run), truth, run.end));
    }
    return tables;
}

} // namespace ns3
