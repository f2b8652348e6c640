// SPDX-License-Identifier: MIT
#include "cluster-diagnosis.h"

#include "model/detector/diagnosis/incident-merge.h"
#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"
#include "model/environment/net/host-id.h"
#include "neural-failure-detector.h"
#include "neural-observer.h"
#include "signs-of-life.h"

#include "ns3/boolean.h"
#include "ns3/consensus-server.h"
#include "ns3/log.h"
#include "ns3/node.h"
#include "ns3/pointer.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("ClusterDiagnosis");

NS_OBJECT_ENSURE_REGISTERED(ClusterDiagnosis);

namespace
{

/** @return the odds of `slow` and `pre-failure` together; nothing if a fixed rule has decided */
std::optional<neural::Slowness>
SlownessOf(const NeuralVerdict& verdict)
{
    if (verdict.reason == neural::ReportReason::DISK_ALARM)
    {
        return std::nullopt;
    }
    const float odds = neural::OddsIn(verdict.scores, neural::FailureClass::SLOW);
    // A report has added up the evidence of many ticks, each of which may be weak.
    constexpr float ODDS_OF_REPORT = 4;
    const float least =
        neural::HasCause(verdict.failureClass) ? ODDS_OF_REPORT : -neural::CERTAIN_ODDS;
    return {{std::max(odds, least), verdict.scores.cause}};
}

neural::PairModel
ModelOf(const NeuralFailureDetector& detector)
{
    PointerValue attribute;
    detector.GetAttribute("Service", attribute);
    const auto service = attribute.Get<NeuralInferenceService>();
    return {service->GetScorer().Config(),
            std::bind_front(&NeuralInferenceService::ScoreApart, PeekPointer(service))};
}

} // namespace

TypeId
ClusterDiagnosis::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::ClusterDiagnosis")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<ClusterDiagnosis>()
            .AddAttribute("StartTime",
                          "No incident begins before this time, nor in the warm-up or before the "
                          "first server runs",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&ClusterDiagnosis::m_startTime),
                          MakeTimeChecker(Seconds(0)))
            .AddTraceSource("Incident",
                            "An incident was opened, changed or closed",
                            MakeTraceSourceAccessor(&ClusterDiagnosis::m_incidentTrace),
                            "ns3::ClusterDiagnosis::IncidentCallback")
            .AddTraceSource("Score",
                            "A server or a link may be slow, or a server may lie",
                            MakeTraceSourceAccessor(&ClusterDiagnosis::m_scoreTrace),
                            "ns3::ClusterDiagnosis::ScoreCallback");
    return tid;
}

ClusterDiagnosis::ClusterDiagnosis() = default;

ClusterDiagnosis::~ClusterDiagnosis() = default;

Ptr<ClusterDiagnosis>
ClusterDiagnosis::Of(Ptr<Node> first)
{
    if (!first->GetObject<ClusterDiagnosis>())
    {
        first->AggregateObject(CreateObject<ClusterDiagnosis>());
    }
    return first->GetObject<ClusterDiagnosis>();
}

bool
ClusterDiagnosis::IsSetUp() const
{
    return m_contacts != nullptr;
}

void
ClusterDiagnosis::Relay(const IncidentEvent& event) const
{
    if (!IsSetUp())
    {
        m_incidentTrace(event);
    }
}

void
ClusterDiagnosis::Relay(const ScoreEvent& event) const
{
    if (!IsSetUp())
    {
        m_scoreTrace(event);
    }
}

void
ClusterDiagnosis::Setup(const std::vector<Ptr<HeartbeatMonitor>>& monitors)
{
    NS_ABORT_MSG_IF(m_contacts || monitors.empty(), "expected one Setup(), with monitors");
    m_monitors = monitors;
    m_contacts = std::make_unique<neural::Contacts>(ContactsOf(monitors));
    const auto accuse = [this](uint32_t server, uint32_t peer, uint32_t needed) {
        for (const auto& [label, merge] : m_merges)
        {
            merge->GetReports().TakeAccusation(ToNanos(Simulator::Now()), server, peer, needed);
        }
    };
    for (const Ptr<HeartbeatMonitor>& monitor : monitors)
    {
        ListenToSignsOfLife(*monitor, [this](const auto& sign) { OnSignOfLife(sign); });
        if (const auto server = ConsensusServer::Of(monitor->GetNode()))
        {
            // Only the servers of a user's protocol have this trace source.
            server->TraceConnectWithoutContext(
                "Accusation",
                Callback<void, uint32_t, uint32_t, uint32_t>(accuse));
        }
    }
}

void
ClusterDiagnosis::AddDetector(uint32_t observer, detection::SuspicionSource& detector)
{
    const auto monitor = std::ranges::find_if(m_monitors, [observer](const auto& each) {
        return HostIdOf(each->GetNode()) == observer;
    });
    NS_ABORT_MSG_IF(monitor == m_monitors.end(), "expected a server of Setup()");
    neural::IncidentMerge& merge = MergeOf(detector.Label());
    neural::Reports& reports = merge.GetReports();
    BooleanValue hasClasses(false);
    if (auto* classifier = dynamic_cast<NeuralFailureDetector*>(&detector))
    {
        classifier->GetAttribute("Classes", hasClasses);
        merge.SetHolds(classifier->GetHolds());
        merge.SetWrongReports(classifier->GetSettings().wrongReports);
        ListenToVerdicts(*classifier, merge);
    }
    const auto take = [&reports,
                       observer,
                       isMissingIfSuspected = !hasClasses.Get(),
                       suspected =
                           std::set<uint32_t>()](uint32_t peer,
                                                 const detection::Opinion& opinion) mutable {
        const Nanos now = ToNanos(Simulator::Now());
        if (!opinion.suspected)
        {
            suspected.erase(peer);
        }
        else if (suspected.insert(peer).second)
        {
            reports.TakeSuspicion(now, peer);
        }
        if (isMissingIfSuspected && reports.About(peer).contains(observer))
        {
            reports.Take(now,
                         {peer, observer},
                         opinion.suspected ? neural::MISSING : neural::NO_FINDING);
        }
    };
    detector.Listen(take);
    for (const uint32_t peer : (*monitor)->GetWatched())
    {
        const bool isMissing =
            !hasClasses.Get() && (*monitor)->IsUp() && detector.OpinionOf(peer).suspected;
        reports.Take(ToNanos(Simulator::Now()),
                     {peer, observer},
                     isMissing ? neural::MISSING : neural::NO_FINDING);
    }
}

neural::IncidentMerge&
ClusterDiagnosis::MergeOf(const std::string& detector)
{
    for (const auto& [label, merge] : m_merges)
    {
        if (label == detector)
        {
            return *merge;
        }
    }
    m_merges.emplace_back(detector, std::make_unique<neural::IncidentMerge>(*m_contacts));
    return *m_merges.back().second;
}

void
ClusterDiagnosis::ListenToVerdicts(NeuralFailureDetector& detector, neural::IncidentMerge& merge)
{
    neural::Reports& reports = merge.GetReports();
    const auto network = detector.GetClusterNetwork();
    const Nanos tick = ToNanos(detector.GetObserver()->GetTickInterval());
    neural::LearnedOdds* learned = network ? &merge.UseNetwork(*network, tick) : nullptr;
    neural::IncidentExplainer& explainer = merge.GetExplainer();
    explainer.SetModel(ModelOf(detector), tick);
    const auto take = [&detector, &reports, &explainer, learned](const NeuralVerdict& verdict) {
        using neural::FailureClass;
        const Nanos time = ToNanos(verdict.time);
        const neural::Path path{verdict.target, verdict.observer};
        const NeuralObserver& observer = *detector.GetObserver();
        const std::vector<float>& row = observer.GetRow(verdict.target);
        reports.Take(time, path, {verdict.failureClass, verdict.cause}, SlownessOf(verdict));
        explainer.TakeRow(time,
                          path,
                          row,
                          neural::ReadingsOf(row,
                                             observer.GetVitals(verdict.target),
                                             ToNanos(observer.GetHeartbeatInterval())));
        if (learned)
        {
            learned->TakeRow(time, path, row, observer.HasDiskAlarm(verdict.target));
        }
        const bool isHeard = verdict.failureClass != FailureClass::CRASHED &&
                             verdict.failureClass != FailureClass::PARTITIONED;
        if (neural::ResourceTrends& trends = reports.TrendsOf(verdict.target);
            isHeard && trends.IsDue(time) && observer.GetProfile() == neural::Profile::VITALS)
        {
            trends.Take(time, row);
        }
        if (verdict.isProvenLiar)
        {
            reports.TakeProof(time, verdict.target);
            explainer.TakeProof(path, observer.GetBrokenRule(verdict.target));
        }
    };
    detector.TraceConnectWithoutContext("Verdict", Callback<void, const NeuralVerdict&>(take));
}

std::vector<neural::Incident>
ClusterDiagnosis::GetOpenIncidents(const std::string& detector) const
{
    std::string labels;
    for (const auto& [label, merge] : m_merges)
    {
        if (detector.empty() || label == detector)
        {
            return merge->OpenIncidents();
        }
        labels += (labels.empty() ? ": expected " : " or ") + label;
    }
    throw std::invalid_argument("the diagnosis has no detector '" + detector + "'" + labels);
}

void
ClusterDiagnosis::OnSignOfLife(const neural::SignOfLife& sign)
{
    m_contacts->Take(sign);
    if (sign.kind == neural::SignOfLife::Kind::STARTED)
    {
        for (const auto& [label, merge] : m_merges)
        {
            merge->GetReports().TakeStart(sign.time, sign.server);
        }
    }
    m_lastSign = Simulator::Now();
    m_firstSign = m_firstSign.value_or(m_lastSign);
    if (!m_nextStep && !m_monitors.empty())
    {
        ScheduleStep();
    }
}

void
ClusterDiagnosis::ScheduleStep()
{
    const Nanos wait = neural::DIAGNOSIS_STEP - ToNanos(Simulator::Now()) % neural::DIAGNOSIS_STEP;
    m_nextStep = Simulator::Schedule(ToTime(wait), &ClusterDiagnosis::Step, this);
}

void
ClusterDiagnosis::Step()
{
    m_nextStep.reset();
    // Steps that could find nothing new would keep a simulation without Stop() running.
    const Time now = Simulator::Now();
    const auto isStopped = [](const auto& monitor) { return monitor->IsStopped(); };
    if (std::ranges::all_of(m_monitors, isStopped))
    {
        return;
    }
    const Time begin = std::max({m_startTime, WarmUpEnd(), m_firstSign.value_or(now)});
    if (ToNanos(now - Max(m_lastSign, begin)) <
        m_contacts->SettlingTime() + 2 * neural::LONGEST_BREAK)
    {
        ScheduleStep();
    }
    if (now <= begin)
    {
        return;
    }
    std::vector<IncidentEvent> events;
    for (const auto& [label, merge] : m_merges)
    {
        for (const auto& [change, incident] : merge->Step({ToNanos(begin), ToNanos(now)}))
        {
            events.push_back({now, label, change, incident});
        }
        if (!m_scoreTrace.IsEmpty() && ToNanos(now) % neural::CLUSTER_STEP == Nanos())
        {
            TellScores(label, *merge);
        }
    }
    for (const IncidentEvent& event : events)
    {
        NS_LOG_INFO("At time " << now.As(Time::S) << " incident " << event.incident.number << " of "
                               << event.detector << " is "
                               << neural::IncidentChangeName(event.change) << ": "
                               << neural::Describe(event.incident));
        m_incidentTrace(event);
    }
}

void
ClusterDiagnosis::TellScores(const std::string& detector, const neural::IncidentMerge& merge) const
{
    using neural::FailureCause;
    const double threshold = neural::ScoreOf(merge.GetThreshold().Opening());
    const bool tellsAll = ToNanos(Simulator::Now()) % std::chrono::seconds(10) == Nanos();
    const auto tell = [&](neural::Link place, bool isOfLie, FailureCause cause, float odds) {
        constexpr float LEAST_ODDS = -3.9F;
        if (tellsAll || odds >= LEAST_ODDS)
        {
            m_scoreTrace({Simulator::Now(),
                          detector,
                          place.first,
                          place.second,
                          isOfLie,
                          cause,
                          neural::ScoreOf(odds),
                          threshold});
        }
    };
    const neural::ClusterOdds& all = merge.GetOdds();
    for (const auto& [id, server] : all.servers)
    {
        for (const auto& [cause, odds] : server.slow)
        {
            tell({id, 0}, false, cause, odds);
        }
        if (all.judgesLies)
        {
            tell({id, 0}, true, FailureCause::NONE, server.lie);
        }
    }
    for (const auto& [link, odds] : all.links)
    {
        tell(link, false, FailureCause::NONE, odds);
    }
}

void
ClusterDiagnosis::DoDispose()
{
    if (m_nextStep)
    {
        m_nextStep->Cancel();
    }
    m_monitors.clear();
    Object::DoDispose();
}

} // namespace ns3
