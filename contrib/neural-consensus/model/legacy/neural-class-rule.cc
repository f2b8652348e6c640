// SPDX-License-Identifier: MIT
#include "model/host/nanos.h"
#include "model/neural/silence-watch.h"
#include "model/watch/neural-suspicion-rule.h"
#include "silence-limit.h"

#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

/** Before, there is little that a silence could be compared with. */
constexpr std::chrono::seconds LEARNING{60};

constexpr double USUAL_THRESHOLD = 0.5;

} // namespace

NeuralFailureDetector::ClassRule::ClassRule(NeuralFailureDetector& detector)
    : m_detector(detector),
      m_threshold(detector.m_threshold > 0 ? detector.m_threshold : USUAL_THRESHOLD),
      m_longest(detector.m_hardTimeout.IsZero() ? Seconds(2) : detector.m_hardTimeout),
      m_watches(detector.m_targets.size())
{
}

NeuralFailureDetector::ClassRule::~ClassRule() = default;

void
NeuralFailureDetector::ClassRule::SetUp(bool up)
{
    for (std::size_t i = 0; i < m_watches.size(); ++i)
    {
        Watch& watch = m_watches[i];
        watch.overdue.Cancel();
        watch.hard.Cancel();
        if (!up)
        {
            continue;
        }
        watch.silent = false;
        watch.ticks = 0;
        watch.patience.fill(ToNanos(m_longest));
        watch.hard =
            Simulator::Schedule(m_detector.m_observer->GetClock()->ToSimulated(ToNanos(m_longest)),
                                &ClassRule::OnHardTimer,
                                this,
                                i);
    }
    if (up)
    {
        m_born = m_detector.m_observer->GetClock()->Monotonic();
    }
}

void
NeuralFailureDetector::ClassRule::OnRow(std::size_t index)
{
    Watch& watch = m_watches[index];
    ++watch.ticks;
    if (m_detector.m_mistakes > 0 && watch.silent &&
        EndOfPatience(index) > m_detector.m_observer->GetClock()->Monotonic())
    {
        // Others have heard the peer since.
        watch.silent = false;
        m_detector.Decide(m_detector.m_targets[index], false, 0);
        OnHard(index);
    }
}

void
NeuralFailureDetector::ClassRule::OnArrival(std::size_t index,
                                            const detection::PeerArrival& /* arrival */)
{
    Watch& watch = m_watches[index];
    const bool promises = m_detector.m_mistakes > 0;
    if (watch.silent)
    {
        watch.silent = false;
        OnHard(index); // waits for the next silence
    }
    else if (promises && m_detector.m_observer->GetClock()->UntilMonotonic(EndOfPatience(index)) <
                             Simulator::GetDelayLeft(watch.hard))
    {
        OnHard(index); // patience has become shorter
    }
    Target& target = m_detector.m_targets[index];
    if (target.suspected && (promises || !LookAt(index)))
    {
        m_detector.Decide(target, false, 0);
    }
    if (watch.overdue.IsExpired())
    {
        OnOverdue(index);
    }
}

void
NeuralFailureDetector::ClassRule::OnScores(std::size_t index,
                                           const Request& request,
                                           const neural::Scores& scores)
{
    double level = 0;
    for (std::size_t i = 0; i < neural::CLASS_COUNT; ++i)
    {
        level += m_detector.m_suspect[i] ? scores.probability[i] : 0;
    }
    Target& target = m_detector.m_targets[index];
    const bool outdated =
        level >= m_threshold && !target.suspected && request.arrivals != target.arrivals;
    if (m_watches[index].silent || outdated)
    {
        return;
    }
    const bool isNamed =
        target.verdict && IsYetToLearn() && IsSilent(index) &&
        m_detector.m_suspect.at(static_cast<std::size_t>(target.verdict->failureClass));
    const bool suspects = isNamed || (m_detector.m_mistakes == 0 && level >= m_threshold);
    m_detector.Decide(target, suspects, level);
    if (!suspects && m_watches[index].overdue.IsExpired())
    {
        OnOverdue(index);
    }
}

std::chrono::nanoseconds
NeuralFailureDetector::ClassRule::EndOfPatience(std::size_t index)
{
    Watch& watch = m_watches[index];
    if (m_detector.m_mistakes == 0)
    {
        const auto last =
            m_detector.m_observer->GetFeatures(m_detector.m_targets[index].host).LastArrival();
        return last.value_or(m_born) + watch.patience[0];
    }
    // Making it costs more than a message, and it changes slowly.
    const std::chrono::nanoseconds now = m_detector.m_observer->GetClock()->Monotonic();
    if (now - watch.patienceMade >= std::chrono::seconds(1))
    {
        watch.patienceMade = now;
        MakePatience(index);
    }
    const auto end = [&](NeuralObserver::SilenceScope scope) {
        return m_detector.m_observer->GetSilences(scope).LastSign(index) +
               watch.patience[static_cast<std::size_t>(scope)];
    };
    const std::chrono::nanoseconds alone = end(NeuralObserver::SilenceScope::ALONE);
    return m_detector.m_service->GetProfile() == neural::Profile::CORE
               ? alone
               : std::min(alone, end(NeuralObserver::SilenceScope::TOGETHER));
}

void
NeuralFailureDetector::ClassRule::MakePatience(std::size_t index)
{
    Watch& watch = m_watches[index];
    // Once it has learnt for a while it is wrong up to twice as often as later, so it allows itself
    // less.
    constexpr std::chrono::duration<double> GROWN{600};
    const bool hearsOthers = m_detector.m_service->GetProfile() != neural::Profile::CORE;
    for (const auto scope :
         {NeuralObserver::SilenceScope::ALONE, NeuralObserver::SilenceScope::TOGETHER})
    {
        const neural::SilenceWatch& silences = m_detector.m_observer->GetSilences(scope);
        std::chrono::nanoseconds& patience = watch.patience[static_cast<std::size_t>(scope)];
        patience = ToNanos(m_longest);
        const std::chrono::nanoseconds age = watch.patienceMade - silences.Begun();
        if (age >= LEARNING)
        {
            const double mistakes = m_detector.m_mistakes * std::min(1.0, age / GROWN);
            const double tolerated = neural::ToleratedSilence(silences.ScalesOf(index),
                                                              mistakes / (hearsOthers ? 2 : 1));
            patience =
                std::min(patience, std::chrono::nanoseconds(static_cast<int64_t>(tolerated * 1e9)));
        }
    }
}

bool
NeuralFailureDetector::ClassRule::IsYetToLearn() const
{
    return m_detector.m_mistakes > 0 &&
           m_detector.m_observer->GetClock()->Monotonic() - m_born < LEARNING;
}

bool
NeuralFailureDetector::ClassRule::IsSilent(std::size_t index) const
{
    const neural::SilenceWatch& silences =
        m_detector.m_observer->GetSilences(NeuralObserver::SilenceScope::ALONE);
    return m_detector.m_observer->GetClock()->Monotonic() - silences.LastSign(index) >=
           2 * ToNanos(m_detector.m_observer->GetHeartbeatInterval());
}

bool
NeuralFailureDetector::ClassRule::LookAt(std::size_t index)
{
    Watch& watch = m_watches[index];
    if (watch.ticks < m_detector.m_service->GetWarmUp())
    {
        return false;
    }
    m_detector.Submit(m_detector.m_targets[index],
                      true,
                      m_detector.m_observer->Look(m_detector.m_targets[index].host));
    return true;
}

void
NeuralFailureDetector::ClassRule::OnOverdueTimer(std::size_t index)
{
    // Behind the messages that wait for the CPU: first read, then judge.
    m_detector.m_cpu->ExecuteLast([this, index, life = m_detector.m_life]() {
        if (m_detector.m_up && life == m_detector.m_life && m_watches[index].overdue.IsExpired())
        {
            OnOverdue(index);
        }
    });
}

void
NeuralFailureDetector::ClassRule::OnOverdue(std::size_t index)
{
    Watch& watch = m_watches[index];
    const neural::FeatureExtractor& features =
        m_detector.m_observer->GetFeatures(m_detector.m_targets[index].host);
    const std::optional<std::chrono::nanoseconds> last = features.LastHeartbeat();
    if (!last || m_detector.m_targets[index].suspected || m_detector.m_mistakes > 0)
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
    watch.overdue =
        Simulator::Schedule(wait, &NeuralFailureDetector::ClassRule::OnOverdueTimer, this, index);
}

void
NeuralFailureDetector::ClassRule::OnHardTimer(std::size_t index)
{
    m_detector.m_cpu->ExecuteLast([this, index, life = m_detector.m_life]() {
        if (m_detector.m_up && life == m_detector.m_life)
        {
            OnHard(index);
        }
    });
}

void
NeuralFailureDetector::ClassRule::OnHard(std::size_t index)
{
    Watch& watch = m_watches[index];
    const Time wait = m_detector.m_observer->GetClock()->UntilMonotonic(EndOfPatience(index));
    if (wait.IsZero())
    {
        watch.silent = true;
        m_detector.Decide(m_detector.m_targets[index], true, 1);
        return;
    }
    watch.hard.Cancel();
    watch.hard =
        Simulator::Schedule(wait, &NeuralFailureDetector::ClassRule::OnHardTimer, this, index);
}

} // namespace ns3
