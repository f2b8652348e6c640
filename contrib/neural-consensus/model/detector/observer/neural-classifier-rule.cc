// SPDX-License-Identifier: MIT
#include "model/detector/neural/peer-scorer.h"
#include "model/environment/host/nanos.h"
#include "neural-suspicion-rule.h"

#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

NeuralFailureDetector::ClassifierRule::ClassifierRule(NeuralFailureDetector& detector)
    : m_detector(detector),
      m_longest(detector.m_hardTimeout.IsZero() ? ToTime(detector.m_resolved.longestWait)
                                                : detector.m_hardTimeout),
      m_watches(detector.m_targets.size())
{
}

void
NeuralFailureDetector::ClassifierRule::SetUp(bool up)
{
    for (Watch& watch : m_watches)
    {
        watch.overdue.Cancel();
        watch.hard.Cancel();
    }
    if (!up)
    {
        return;
    }
    const Ptr<NodeClock> clock = m_detector.m_observer->GetClock();
    m_born = clock->Monotonic();
    for (std::size_t i = 0; i < m_watches.size(); ++i)
    {
        m_watches[i] = {};
        m_watches[i].hard = Simulator::Schedule(clock->ToSimulated(ToNanos(m_longest)),
                                                &ClassifierRule::OnHardTimer,
                                                this,
                                                i);
    }
}

void
NeuralFailureDetector::ClassifierRule::OnRow(std::size_t index)
{
    ++m_watches[index].ticks;
}

void
NeuralFailureDetector::ClassifierRule::OnArrival(std::size_t index,
                                                 const detection::PeerArrival& /* arrival */)
{
    Watch& watch = m_watches[index];
    if (watch.silent)
    {
        watch.silent = false;
        CheckSilence(index); // waits for the next one
    }
    Target& target = m_detector.m_targets[index];
    if (!m_detector.m_service->GetScorer().CanPeek())
    {
        const auto now = m_detector.m_observer->GetClock()->Monotonic();
        const auto silence = now - std::exchange(watch.lastArrival, now);
        if (silence >= 2 * ToNanos(m_detector.m_observer->GetHeartbeatInterval()))
        {
            m_detector.Trust(target);
        }
        return;
    }
    if (target.suspected && !LookAt(index))
    {
        m_detector.Trust(target);
    }
    if (watch.overdue.IsExpired())
    {
        CheckOverdue(index);
    }
}

void
NeuralFailureDetector::ClassifierRule::OnScores(std::size_t index,
                                                const Request& request,
                                                const neural::Scores& scores)
{
    double level = 0;
    for (std::size_t i = 0; i < neural::CLASS_COUNT; ++i)
    {
        level += m_detector.m_suspect[i] ? scores.probability[i] : 0;
    }
    Target& target = m_detector.m_targets[index];
    const bool suspects = level >= m_detector.m_threshold;
    const bool outdated = suspects && !target.suspected && request.arrivals != target.arrivals;
    if (m_watches[index].silent || outdated)
    {
        return;
    }
    if (suspects)
    {
        m_detector.Suspect(target, detection::Reason::CLASSIFIER, level);
        return;
    }
    m_detector.Trust(target, level);
    if (m_detector.m_service->GetScorer().CanPeek() && m_watches[index].overdue.IsExpired())
    {
        CheckOverdue(index);
    }
}

bool
NeuralFailureDetector::ClassifierRule::LookAt(std::size_t index)
{
    Watch& watch = m_watches[index];
    if (watch.ticks < m_detector.m_service->GetScorer().Config().window)
    {
        return false;
    }
    m_detector.Submit(m_detector.m_targets[index],
                      true,
                      m_detector.m_observer->Look(m_detector.m_targets[index].host));
    return true;
}

void
NeuralFailureDetector::ClassifierRule::OnOverdueTimer(std::size_t index)
{
    // Behind the messages that wait for the CPU: first read, then judge.
    m_detector.m_cpu->ExecuteLast([this, index, life = m_detector.m_life]() {
        if (m_detector.m_up && life == m_detector.m_life && m_watches[index].overdue.IsExpired())
        {
            CheckOverdue(index);
        }
    });
}

void
NeuralFailureDetector::ClassifierRule::CheckOverdue(std::size_t index)
{
    Watch& watch = m_watches[index];
    const neural::FeatureExtractor& features =
        m_detector.m_observer->GetFeatures(m_detector.m_targets[index].host);
    const std::optional<std::chrono::nanoseconds> last = features.LastHeartbeat();
    if (!last || m_detector.m_targets[index].suspected)
    {
        return; // looks again when something arrives or trust returns
    }
    Ptr<NodeClock> clock = m_detector.m_observer->GetClock();
    const std::chrono::nanoseconds now = clock->Monotonic();
    const neural::FeatureExtractor::Intervals intervals = features.HeartbeatIntervals(now);
    const double mean = intervals.count > 0
                            ? intervals.meanSeconds
                            : m_detector.m_observer->GetHeartbeatInterval().GetSeconds();
    const double tolerated = m_detector.m_overdueFactor * mean +
                             m_detector.m_overdueDeviations * intervals.deviationSeconds;
    const std::chrono::nanoseconds due =
        *last + std::chrono::nanoseconds(static_cast<int64_t>(tolerated * 1e9));
    Time wait = clock->UntilMonotonic(due);
    if (wait.IsZero())
    {
        LookAt(index);
        wait = m_detector.m_overdueRepeat;
    }
    watch.overdue = Simulator::Schedule(wait, &ClassifierRule::OnOverdueTimer, this, index);
}

void
NeuralFailureDetector::ClassifierRule::OnHardTimer(std::size_t index)
{
    m_detector.m_cpu->ExecuteLast([this, index, life = m_detector.m_life]() {
        if (m_detector.m_up && life == m_detector.m_life)
        {
            CheckSilence(index);
        }
    });
}

void
NeuralFailureDetector::ClassifierRule::CheckSilence(std::size_t index)
{
    Watch& watch = m_watches[index];
    const NeuralObserver& observer = *m_detector.m_observer;
    const auto last = observer.GetFeatures(m_detector.m_targets[index].host).LastArrival();
    const Time wait =
        observer.GetClock()->UntilMonotonic(last.value_or(m_born) + ToNanos(m_longest));
    if (wait.IsZero())
    {
        watch.silent = true;
        m_detector.Suspect(m_detector.m_targets[index],
                           m_detector.m_hardTimeout.IsZero() ? detection::Reason::LONGEST_WAIT
                                                             : detection::Reason::TIMEOUT,
                           1);
        return;
    }
    watch.hard.Cancel();
    watch.hard = Simulator::Schedule(wait, &ClassifierRule::OnHardTimer, this, index);
}

} // namespace ns3
