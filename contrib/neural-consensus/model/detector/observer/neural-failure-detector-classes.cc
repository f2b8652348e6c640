// SPDX-License-Identifier: MIT
// Which class the neural failure detector reports of each peer.

#include "model/detector/diagnosis/class-reporter.h"
#include "model/detector/diagnosis/unfamiliarity.h"
#include "model/detector/neural/peer-scorer.h"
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
    const auto peers = static_cast<double>(std::max<std::size_t>(m_targets.size(), 1));
    m_reporters.assign(
        m_targets.size(),
        neural::ClassReporter(m_service->GetScorer().GetCalibration(), m_falseAlarms / peers));
    m_unfamiliarity = std::make_unique<neural::Unfamiliarity>(m_targets.size());
    for (Target& target : m_targets)
    {
        target.verdict.reset();
    }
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
    verdict.tickClass = neural::NameClass(scores.probability,
                                          m_service->GetScorer().GetCalibration().namingOffsets);
    m_reporters[index].Take(scores);
    Report(target, Decided(index, verdict));
}

/** @return the verdict with the report that stands now */
NeuralVerdict
NeuralFailureDetector::Decided(std::size_t index, NeuralVerdict verdict) const
{
    const Target& target = m_targets[index];
    neural::ClassReporter::Signs signs;
    if (m_resolved.decider == neural::Decider::FORECAST && target.suspected)
    {
        signs.suspectedFor = m_observer->GetClock()->Monotonic() - target.since;
        const auto wellBefore = target.since - std::chrono::seconds(2);
        signs.wasLastHeard = std::ranges::all_of(m_targets, [&](const Target& other) {
            return &other == &target || (other.suspected && other.since < wellBefore);
        });
    }
    if (m_resolved.profile == neural::Profile::VITALS)
    {
        signs.isRunningOut = neural::IsRunningOut(m_observer->GetRow(target.host));
        signs.hasDiskAlarm = m_observer->HasDiskAlarm(target.host);
    }
    const neural::ClassReporter::Report report = m_reporters[index].Decide(signs);
    verdict.failureClass = report.failureClass;
    verdict.cause = report.cause;
    verdict.reason = report.reason;
    verdict.isProvenLiar = target.proven;
    return verdict;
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
    const bool isDiskAlarm = verdict.reason == neural::ReportReason::DISK_ALARM;
    const bool wasDiskAlarm =
        target.verdict && target.verdict->reason == neural::ReportReason::DISK_ALARM;
    target.verdict = verdict;
    if (!m_classes)
    {
        return;
    }
    const bool isWeak = neural::HasCause(verdict.failureClass) && !isDiskAlarm;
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
    if (verdict.failureClass != last || isDiskAlarm != wasDiskAlarm)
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
    return m_service->GetScorer().GetCalibration().anomalyThreshold;
}

neural::Holds
NeuralFailureDetector::GetHolds() const
{
    neural::Holds holds = m_service->GetScorer().GetCalibration().holds;
    for (const auto& [cause, time] : m_resolved.holds)
    {
        neural::SetHold(holds, cause, time);
    }
    return holds;
}

std::shared_ptr<const neural::ClusterNetwork>
NeuralFailureDetector::GetClusterNetwork() const
{
    return m_service->GetScorer().GetClusterNetwork();
}

std::optional<NeuralVerdict>
NeuralFailureDetector::GetVerdict(uint32_t target) const
{
    const Target* found = Find(target);
    return found && m_classes ? found->verdict : std::nullopt;
}

} // namespace ns3
