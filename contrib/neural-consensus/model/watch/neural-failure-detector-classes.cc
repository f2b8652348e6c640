// SPDX-License-Identifier: MIT
// Which class the neural failure detector reports of each peer.

#include "model/neural/calibration.h"
#include "model/neural/class-decision.h"
#include "model/neural/unfamiliarity.h"
#include "neural-failure-detector.h"
#include "neural-observer.h"

#include "ns3/log.h"
#include "ns3/node-clock.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

using neural::FailureClass;

void
NeuralFailureDetector::StartClasses()
{
    const neural::Calibration& calibration = m_service->GetCalibration();
    // Shared out evenly between the peers and the classes beside `healthy`.
    const std::size_t shares = m_targets.size() * (neural::CLASS_COUNT - 1);
    const double each = m_falseAlarms / static_cast<double>(std::max<std::size_t>(shares, 1));
    std::array<double, neural::CLASS_COUNT> thresholds{};
    for (std::size_t i = 0; i < neural::CLASS_COUNT; ++i)
    {
        thresholds[i] = calibration.alarmRates[i].ThresholdFor(each);
    }
    m_decisions.assign(m_targets.size(),
                       neural::ClassDecision(thresholds, calibration.namingOffsets));
    m_unfamiliarity = std::make_unique<neural::Unfamiliarity>(m_targets.size());
    for (Target& target : m_targets)
    {
        target.verdict.reset();
    }
    // Of what the model sees: an observer may see more.
    const std::vector<std::string>& features = neural::FeatureNames(m_service->GetProfile());
    const auto proof = std::find(features.begin(), features.end(), "guilty");
    m_proof =
        proof == features.end() ? SIZE_MAX : static_cast<std::size_t>(proof - features.begin());
}

void
NeuralFailureDetector::ReportTick(std::size_t index, Time tick, const neural::Scores& scores)
{
    Target& target = m_targets[index];
    NeuralVerdict verdict;
    verdict.time = tick;
    verdict.observer = m_observer->GetObserver();
    verdict.target = target.host;
    verdict.scores = scores;
    verdict.tickClass =
        neural::NameClass(scores.probability, m_service->GetCalibration().namingOffsets);
    verdict.failureClass = m_decisions[index].Take(scores.probability, target.proven);
    // Where no other observer is left to confirm a silence, the classifier may go on doubting it.
    constexpr std::chrono::seconds LONG_SUSPICION{1};
    if (verdict.failureClass == FailureClass::HEALTHY && HasDecidingForecast() &&
        target.suspected && m_observer->GetClock()->Monotonic() - target.since >= LONG_SUSPICION)
    {
        verdict.failureClass = FailureClass::CRASHED;
    }
    if (verdict.failureClass == FailureClass::HEALTHY && IsSuddenlySlow(target))
    {
        verdict.failureClass = FailureClass::SLOW;
    }
    Report(target, verdict);
}

/** Between two ticks, when a message arrives. */
void
NeuralFailureDetector::ReportSuddenSlowness(Target& target)
{
    if (target.verdict && target.verdict->failureClass == FailureClass::HEALTHY &&
        IsSuddenlySlow(target))
    {
        NeuralVerdict verdict = *target.verdict;
        verdict.time = Simulator::Now();
        verdict.failureClass = FailureClass::SLOW;
        Report(target, verdict);
    }
}

bool
NeuralFailureDetector::IsSuddenlySlow(const Target& target) const
{
    return m_slownessAlarm && m_service->GetProfile() != neural::Profile::CORE &&
           m_observer->IsSlow(target.host);
}

void
NeuralFailureDetector::Report(Target& target, NeuralVerdict verdict)
{
    verdict.confidence =
        verdict.scores.probability.at(static_cast<std::size_t>(verdict.failureClass));
    const FailureClass last = target.verdict ? target.verdict->failureClass : FailureClass::HEALTHY;
    const auto isAnomalous = [limit = GetAnomalyThreshold()](const NeuralVerdict& each) {
        return limit > 0 && each.scores.anomaly > limit;
    };
    const bool wasAnomalous = target.verdict && isAnomalous(*target.verdict);
    target.verdict = verdict;
    if (!m_classes)
    {
        return;
    }
    const bool isWeak = verdict.failureClass == FailureClass::SLOW ||
                        verdict.failureClass == FailureClass::PRE_FAILURE;
    const bool wasUnfamiliar = m_unfamiliarity->IsUnfamiliar();
    m_unfamiliarity->Take(IndexOf(target.host), isWeak, m_observer->GetClock()->Monotonic());
    if (m_unfamiliarity->IsUnfamiliar() && !wasUnfamiliar)
    {
        m_unfamiliarTrace(verdict.observer);
    }
    m_verdictTrace(verdict);
    if (isAnomalous(verdict) != wasAnomalous)
    {
        m_anomalyTrace(verdict, !wasAnomalous);
    }
    if (verdict.failureClass != last)
    {
        NS_LOG_STATIC_TEMPLATE_DEFINE("NeuralFailureDetector");
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << Label() << " at server "
                               << verdict.observer << " classifies server " << target.host << " as "
                               << detection::FailureClassName(verdict.failureClass)
                               << " with confidence " << verdict.confidence);
        Announce(target.host, OpinionOf(target.host));
    }
}

double
NeuralFailureDetector::GetAnomalyThreshold() const
{
    return m_service->GetCalibration().anomalyThreshold;
}

std::optional<NeuralVerdict>
NeuralFailureDetector::GetVerdict(uint32_t target) const
{
    const Target* found = Find(target);
    return found && m_classes ? found->verdict : std::nullopt;
}

} // namespace ns3
