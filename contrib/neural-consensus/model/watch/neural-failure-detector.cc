#include "neural-failure-detector.h"

#include "model/neural/calibration.h"
#include "model/neural/class-decision.h"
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
    : SuspicionSource("neural")
{
}

NeuralFailureDetector::~NeuralFailureDetector() = default;

void
NeuralFailureDetector::SetForecast(const std::string& model)
{
    NS_ABORT_MSG_IF(m_rule, "a forecast is set before the start");
    m_forecast = model;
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
    // Of what the model sees: an observer may see more.
    const std::vector<std::string>& features = neural::FeatureNames(service->GetProfile());
    const auto proof = std::find(features.begin(), features.end(), "guilty");
    m_proof =
        proof == features.end() ? SIZE_MAX : static_cast<std::size_t>(proof - features.begin());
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
    if (target->verdict)
    {
        opinion.failureClass = target->verdict->failureClass;
    }
    return opinion;
}

std::optional<NeuralVerdict>
NeuralFailureDetector::GetVerdict(uint32_t target) const
{
    const Target* found = Find(target);
    return found ? found->verdict : std::nullopt;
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
    m_decisions = StartDecisions();
    for (Target& target : m_targets)
    {
        if (up)
        {
            target.arrivals = 0;
            target.verdict.reset();
            Decide(target, false, 0);
        }
    }
    if (up && !m_rule)
    {
        // Not earlier: attributes may be set until the start.
        m_rule = KeepsOlderRules() ? std::unique_ptr<Rule>(std::make_unique<ClassRule>(*this))
                                   : std::make_unique<ForecastRule>(*this, m_forecast);
    }
    if (m_rule)
    {
        m_rule->SetUp(up);
    }
}

std::vector<neural::ClassDecision>
NeuralFailureDetector::StartDecisions() const
{
    if (!m_up)
    {
        return {};
    }
    // Shared out evenly between the peers and the classes beside `healthy`.
    const double each =
        m_falseAlarms /
        static_cast<double>(std::max<std::size_t>(m_targets.size() * (neural::CLASS_COUNT - 1), 1));
    return {m_targets.size(),
            neural::ClassDecision(ThresholdsFor(each), m_service->GetCalibration().namingOffsets)};
}

std::array<double, neural::CLASS_COUNT>
NeuralFailureDetector::ThresholdsFor(double perHour) const
{
    const neural::AlarmRates& rates = m_service->GetCalibration().alarmRates;
    std::array<double, neural::CLASS_COUNT> thresholds{};
    std::transform(rates.begin(), rates.end(), thresholds.begin(), [perHour](const auto& rate) {
        return rate.ThresholdFor(perHour);
    });
    return thresholds;
}

void
NeuralFailureDetector::OnObservation(Time, uint32_t, uint32_t host, const std::vector<float>& row)
{
    if (m_up)
    {
        const std::size_t index = IndexOf(host);
        Target& target = m_targets[index];
        target.proven = m_proof < row.size() && row[m_proof] >= 1;
        Submit(target, false, row);
        m_rule->OnRow(index);
    }
}

void
NeuralFailureDetector::OnArrival(const detection::PeerArrival& arrival)
{
    if (!m_up)
    {
        return;
    }
    const std::size_t index = IndexOf(arrival.peer);
    Target& target = m_targets[index];
    ++target.arrivals;
    if (target.verdict && target.verdict->failureClass == neural::FailureClass::HEALTHY &&
        IsSlow(target))
    {
        NeuralVerdict verdict = *target.verdict;
        verdict.time = Simulator::Now();
        verdict.failureClass = neural::FailureClass::SLOW;
        Name(target, verdict);
    }
    m_rule->OnArrival(index, arrival);
}

bool
NeuralFailureDetector::KeepsOlderRules() const
{
    return m_forecast.empty() || m_threshold > 0;
}

bool
NeuralFailureDetector::IsSlow(const Target& target) const
{
    return (m_slownessAlarm || KeepsOlderRules()) &&
           m_service->GetProfile() != neural::Profile::CORE && m_observer->IsSlow(target.host);
}

void
NeuralFailureDetector::Name(Target& target, NeuralVerdict verdict)
{
    verdict.confidence =
        verdict.scores.probability.at(static_cast<std::size_t>(verdict.failureClass));
    const neural::FailureClass last =
        target.verdict ? target.verdict->failureClass : neural::FailureClass::HEALTHY;
    target.verdict = verdict;
    m_verdictTrace(verdict);
    if (verdict.failureClass != last)
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << Label() << " at server "
                               << verdict.observer << " classifies server " << target.host << " as "
                               << detection::FailureClassName(verdict.failureClass)
                               << " with confidence " << verdict.confidence);
        Announce(target.host, OpinionOf(target.host));
    }
}

void
NeuralFailureDetector::OnScores(const Request& request, const neural::Scores& scores)
{
    if (m_cpu->IsPaused())
    {
        return; // nobody is there to draw conclusions
    }
    Target& target = m_targets[request.peer - m_firstPeer];
    if (!request.provisional)
    {
        neural::ClassDecision& decision = m_decisions[request.peer - m_firstPeer];
        NeuralVerdict verdict;
        verdict.time = request.time;
        verdict.observer = m_observer->GetObserver();
        verdict.target = target.host;
        verdict.tickClass =
            neural::NameClass(scores.probability, m_service->GetCalibration().namingOffsets);
        verdict.failureClass = decision.Take(scores.probability, target.proven);
        verdict.scores = scores;
        if (verdict.failureClass == neural::FailureClass::HEALTHY && IsSlow(target))
        {
            verdict.failureClass = neural::FailureClass::SLOW;
        }
        Name(target, verdict);
    }
    m_rule->OnScores(request.peer - m_firstPeer, request, scores);
}

void
NeuralFailureDetector::Submit(const Target& target, bool provisional, const std::vector<float>& row)
{
    Request request;
    request.peer = m_firstPeer + static_cast<uint32_t>(&target - m_targets.data());
    request.provisional = provisional;
    request.arrivals = target.arrivals;
    m_service->Submit(*this, request, row);
    m_cpu->Spend(m_inferenceCost);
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
                               << target.host << " at level " << level);
        m_suspicionTrace.now(now, self, target.host, Label(), suspected, level);
        m_suspicionTrace.before(now, self, target.host, suspected, level);
        Announce(target.host, OpinionOf(target.host));
    }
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
