// The life of the neural failure detector, the way of rows and messages through it, and suspicions.

#include "neural-failure-detector.h"

#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/diagnosis/unfamiliarity.h"
#include "model/detector/features/panel-columns.h"
#include "model/detector/forecast/observer-record.h"
#include "model/detector/neural/peer-scorer.h"
#include "model/environment/host/nanos.h"
#include "neural-observer.h"
#include "neural-suspicion-rule.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("NeuralFailureDetector");

NeuralFailureDetector::NeuralFailureDetector()
    : SuspicionSource("neural"),
      m_paths(std::make_shared<forecast::ObserverRecord>())
{
}

NeuralFailureDetector::~NeuralFailureDetector() = default;

neural::DetectorSettings
NeuralFailureDetector::GetSettings() const
{
    return {m_classes, m_falseAlarms, m_forecast, m_mistakes, m_threshold, ToNanos(m_hardTimeout)};
}

neural::ResolvedDetector
NeuralFailureDetector::Describe() const
{
    neural::ResolvedDetector present = m_resolved;
    present.settings = GetSettings();
    present.profile = m_observer->GetProfile();
    return present;
}

bool
NeuralFailureDetector::NeedsFeatures() const
{
    return m_classes || m_resolved.decider != neural::Decider::FORECAST;
}

void
NeuralFailureDetector::RequireLocalModel() const
{
    if (m_service->GetScorer().Config().isCentral)
    {
        throw std::invalid_argument("the model of " + Label() +
                                    " asks for the observers of its rows, so it is a central "
                                    "monitor: it may diagnose, but not drive elections");
    }
}

Ptr<NeuralObserver>
NeuralFailureDetector::GetObserver() const
{
    return m_observer;
}

void
NeuralFailureDetector::Setup(const neural::ResolvedDetector& resolved,
                             Ptr<NeuralObserver> observer,
                             Ptr<NodeCpu> cpu,
                             Ptr<NeuralInferenceService> service)
{
    NS_ABORT_MSG_IF(m_observer, "a neural failure detector is set up once");
    m_resolved = resolved;
    m_label = resolved.name;
    m_classes = resolved.settings.classes;
    m_falseAlarms = resolved.settings.wrongReports;
    m_forecast = resolved.settings.forecast;
    m_mistakes = resolved.settings.falsePositives;
    m_threshold = resolved.settings.threshold;
    m_hardTimeout = ToTime(resolved.settings.timeout);
    m_observer = observer;
    m_cpu = cpu;
    m_service = service;
    for (uint32_t host : observer->GetWatched())
    {
        Target target;
        target.host = host;
        m_targets.push_back(target);
    }
    m_firstPeer = service->AddPeers(*this, observer->GetObserver(), observer->GetWatched());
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

std::shared_ptr<forecast::ObserverRecord>
NeuralFailureDetector::GetPaths() const
{
    return m_paths;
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
        if (NeedsFeatures())
        {
            m_observer->StartFeatures();
        }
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
NeuralFailureDetector::OnObservation(Time, uint32_t, uint32_t host, const std::vector<float>& row)
{
    if (m_up && NeedsFeatures())
    {
        const std::size_t index = IndexOf(host);
        Target& target = m_targets[index];
        const bool seesProofs = m_resolved.profile != neural::Profile::CORE;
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
        m_rule->OnArrival(index, arrival);
    }
}

std::unique_ptr<NeuralFailureDetector::Rule>
NeuralFailureDetector::MakeRule()
{
    const bool hasForecast = m_resolved.decider == neural::Decider::FORECAST;
    if (hasForecast != (m_mistakes > 0) || hasForecast == (m_threshold > 0) ||
        hasForecast == m_forecast.empty())
    {
        throw std::invalid_argument(Label() +
                                    ": Mistakes, SuspicionThreshold or Forecast was switched on or "
                                    "off too late: expected that before Install()");
    }
    return hasForecast ? MakeForecastRule() : std::make_unique<ClassifierRule>(*this);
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
        m_suspicionTrace(now, self, target.host, Label(), suspected, level);
        Announce(target.host, OpinionOf(target.host));
    }
}

void
NeuralFailureDetector::CountSuspected()
{
    const auto count =
        std::ranges::count_if(m_targets, [](const Target& target) { return target.suspected; });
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
