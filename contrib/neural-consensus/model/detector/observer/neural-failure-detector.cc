// The life of the neural failure detector, the way of rows and messages through it, and suspicions.

#include "neural-failure-detector.h"

#include "model/detector/diagnosis/alert-rules.h"
#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/diagnosis/unfamiliarity.h"
#include "model/detector/features/panel-columns.h"
#include "model/detector/forecast/observer-record.h"
#include "model/detector/neural/detector-choice.h"
#include "model/detector/neural/resolved-detector.h"
#include "neural-observer.h"
#include "neural-suspicion-rule.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("NeuralFailureDetector");

NeuralFailureDetector::NeuralFailureDetector()
    : SuspicionSource("neural"),
      m_paths(std::make_shared<forecast::ObserverRecord>())
{
}

NeuralFailureDetector::~NeuralFailureDetector() = default;

void
NeuralFailureDetector::Configure(const neural::DetectorChoice& choice)
{
    NS_ABORT_MSG_IF(m_observer, "a neural failure detector is configured before Setup()");
    m_label = choice.name;
    m_modelFile = choice.model;
    m_hasClassifier = !choice.withoutClassifier;
    m_holds = choice.holds;
    m_classes = choice.classes.value_or(m_classes);
    m_falseAlarms = choice.falseAlarms.value_or(m_falseAlarms);
    m_forecast = choice.forecast.value_or(m_forecast.empty() ? choice.defaultForecast : m_forecast);
    m_mistakes = choice.mistakes.value_or(m_mistakes);
    m_threshold = choice.threshold.value_or(m_threshold);
    m_hardTimeout = choice.timeout ? NanoSeconds(choice.timeout->count()) : m_hardTimeout;
    m_slownessAlarm = m_slownessAlarm || (choice.needsSlownessAlarm && !HasDecidingForecast());
}

neural::ResolvedDetector
NeuralFailureDetector::Describe() const
{
    const neural::Profile profile = m_observer->GetProfile();
    if (Label().rfind(neural::ALERT_RULES, 0) == 0) // whose scorer is a timeout
    {
        return {m_modelFile, profile, neural::Decider::TIMEOUT, "", std::nullopt};
    }
    neural::ResolvedDetector resolved{m_modelFile, profile, GetDecider(), m_forecast, std::nullopt};
    resolved.hasClassifier = m_hasClassifier;
    resolved.holds = GetHolds();
    if (HasDecidingForecast())
    {
        resolved.origin = neural::OriginOfForecast(m_forecast);
    }
    return resolved;
}

void
NeuralFailureDetector::SetForecast(const std::string& model)
{
    NS_ABORT_MSG_IF(m_rule, "a forecast is set before the start");
    m_forecast = model;
}

bool
NeuralFailureDetector::NeedsFeatures() const
{
    return m_classes || !HasDecidingForecast();
}

Ptr<NeuralObserver>
NeuralFailureDetector::GetObserver() const
{
    return m_observer;
}

void
NeuralFailureDetector::Setup(Ptr<NeuralObserver> observer,
                             Ptr<NodeCpu> cpu,
                             Ptr<NeuralInferenceService> service)
{
    NS_ABORT_MSG_IF(m_observer, "a neural failure detector is set up once");
    m_observer = observer;
    m_cpu = cpu;
    m_service = service;
    for (uint32_t host : observer->GetWatched())
    {
        Target target;
        target.host = host;
        m_targets.push_back(target);
    }
    m_firstPeer = service->AddPeers(*this, m_targets.size());
    observer->TraceConnectWithoutContext("Liveness",
                                         MakeCallback(&NeuralFailureDetector::OnLiveness, this));
    observer->TraceConnectWithoutContext("Observation",
                                         MakeCallback(&NeuralFailureDetector::OnObservation, this));
    observer->TraceConnectWithoutContext("Arrival",
                                         MakeCallback(&NeuralFailureDetector::OnArrival, this));
    if (observer->IsUp())
    {
        OnLiveness(true);
    }
}

void
NeuralFailureDetector::SetLabel(const std::string& label)
{
    m_label = label;
}

detection::Opinion
NeuralFailureDetector::OpinionOf(uint32_t host) const
{
    const Target* target = Find(host);
    if (!target)
    {
        return {};
    }
    detection::Opinion opinion{target->suspected, target->level, std::nullopt, target->since};
    opinion.reason = target->reason;
    if (m_classes && target->verdict)
    {
        opinion.failureClass = target->verdict->failureClass;
        // If most disks are bad, each majority has one, whichever server leads.
        opinion.standsOut = !m_unfamiliarity->IsUnfamiliar() &&
                            target->verdict->reason != neural::ReportReason::DISK_ALARM;
    }
    return opinion;
}

std::string
NeuralFailureDetector::GetForecast() const
{
    return HasDecidingForecast() ? m_forecast : "";
}

std::shared_ptr<forecast::ObserverRecord>
NeuralFailureDetector::GetPaths() const
{
    return m_paths;
}

void
NeuralFailureDetector::SetModelFile(const std::string& model)
{
    m_modelFile = model;
}

const std::string&
NeuralFailureDetector::GetModelFile() const
{
    return m_modelFile;
}

void
NeuralFailureDetector::DoDispose()
{
    NS_LOG_FUNCTION(this);
    if (m_service)
    {
        OnLiveness(false);
    }
    m_rule = nullptr;
    m_observer = nullptr;
    m_cpu = nullptr;
    m_service = nullptr;
    Object::DoDispose();
}

void
NeuralFailureDetector::OnLiveness(bool up)
{
    NS_LOG_FUNCTION(this << up);
    ++m_life;
    m_up = up;
    m_service->Forget(*this);
    if (up)
    {
        NS_ABORT_MSG_IF(NeedsFeatures() && !m_observer->HasFeatures(),
                        "without Classes, set Classes and SuspicionThreshold before Install()");
        StartClasses();
        for (Target& target : m_targets)
        {
            target.arrivals = 0;
            Trust(target);
        }
    }
    if (up && !m_rule)
    {
        m_rule = MakeRule(); // not earlier: attributes may be set until the start
    }
    if (m_rule)
    {
        m_rule->SetUp(up);
    }
    CountSuspected();
}

void
NeuralFailureDetector::OnObservation(Time, uint32_t, uint32_t host, const std::vector<float>&)
{
    if (m_up && NeedsFeatures())
    {
        const std::vector<float>& row = m_observer->GetRow(host); // the trace may show less
        const std::size_t index = IndexOf(host);
        Target& target = m_targets[index];
        const bool seesProofs = m_service->GetProfile() != neural::Profile::CORE;
        target.proven = target.proven || (seesProofs && row[neural::GUILTY] >= 1);
        Submit(target, false, row);
        m_rule->OnRow(index);
    }
}

void
NeuralFailureDetector::OnArrival(const detection::PeerArrival& arrival)
{
    if (m_up)
    {
        const std::size_t index = IndexOf(arrival.peer);
        ++m_targets[index].arrivals;
        ReportSuddenSlowness(index);
        m_rule->OnArrival(index, arrival);
    }
}

bool
NeuralFailureDetector::HasDecidingForecast() const
{
    return !m_forecast.empty() && m_threshold == 0;
}

neural::Decider
NeuralFailureDetector::GetDecider() const
{
    if (HasDecidingForecast())
    {
        return neural::Decider::FORECAST;
    }
    return m_mistakes > 0 ? neural::Decider::SILENCES : neural::Decider::CLASSIFIER;
}

std::unique_ptr<NeuralFailureDetector::Rule>
NeuralFailureDetector::MakeRule()
{
    switch (GetDecider())
    {
    case neural::Decider::FORECAST:
        return MakeForecastRule();
    case neural::Decider::SILENCES:
        return MakeSilenceRule();
    default:
        return std::make_unique<ClassifierRule>(*this);
    }
}

void
NeuralFailureDetector::OnScores(const Request& request, const neural::Scores& scores)
{
    if (m_cpu->IsPaused())
    {
        return; // nobody is there to draw conclusions
    }
    const std::size_t index = request.peer - m_firstPeer;
    if (!request.provisional)
    {
        ReportTick(index, request.time, scores);
    }
    m_rule->OnScores(index, request, scores);
}

void
NeuralFailureDetector::Submit(const Target& target, bool provisional, const std::vector<float>& row)
{
    Request request;
    request.peer = m_firstPeer + static_cast<uint32_t>(&target - m_targets.data());
    request.provisional = provisional;
    request.wantsAnomaly = m_anomalyScores || !m_anomalyTrace.IsEmpty();
    request.arrivals = target.arrivals;
    m_service->Submit(*this, request, row);
    m_cpu->Spend(m_inferenceCost);
}

void
NeuralFailureDetector::Suspect(Target& target, detection::Reason reason, double level)
{
    target.reason = target.suspected ? target.reason : reason;
    Decide(target, true, level);
}

void
NeuralFailureDetector::Trust(Target& target, double level)
{
    target.reason = detection::Reason::NONE;
    Decide(target, false, level);
}

void
NeuralFailureDetector::Decide(Target& target, bool suspected, double level)
{
    target.level = level;
    if (suspected != target.suspected)
    {
        target.suspected = suspected;
        target.since = m_observer->GetClock()->Monotonic();
        const Time now = Simulator::Now();
        const uint32_t self = m_observer->GetObserver();
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << Label() << " at server "
                               << self << (suspected ? " suspects" : " trusts") << " server "
                               << target.host << " at level " << level
                               << (suspected ? ", by the " : "")
                               << (suspected ? detection::ReasonName(target.reason) : ""));
        CountSuspected();
        m_suspicionTrace.now(now, self, target.host, Label(), suspected, level);
        m_suspicionTrace.before(now, self, target.host, suspected, level);
        Announce(target.host, OpinionOf(target.host));
    }
}

void
NeuralFailureDetector::CountSuspected()
{
    const auto count = std::count_if(m_targets.begin(), m_targets.end(), [](const Target& target) {
        return target.suspected;
    });
    m_suspectedPeers = m_up ? static_cast<uint32_t>(count) : 0;
}

std::size_t
NeuralFailureDetector::IndexOf(uint32_t host) const
{
    const Target* found = Find(host);
    NS_ABORT_MSG_IF(!found, "host " << m_observer->GetObserver() << " does not watch " << host);
    return static_cast<std::size_t>(found - m_targets.data());
}

const NeuralFailureDetector::Target*
NeuralFailureDetector::Find(uint32_t host) const
{
    const auto it =
        std::lower_bound(m_targets.begin(),
                         m_targets.end(),
                         host,
                         [](const Target& target, uint32_t id) { return target.host < id; });
    return it != m_targets.end() && it->host == host ? &*it : nullptr;
}

} // namespace ns3
