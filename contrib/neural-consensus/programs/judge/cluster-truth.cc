// SPDX-License-Identifier: MIT
#include "cluster-truth.h"

#include <algorithm>

namespace ns3::judge
{

namespace
{

using neural::FailureCause;
using neural::FailureClass;
using neural::Incident;

/** Adds a fact that cannot be missed for each span. */
void
AddUninjected(Condition condition, const TimeSet& times, std::vector<TrueFact>& facts)
{
    Incident incident{{}, FailureClass::CRASHED, condition.server};
    if (condition.trouble == Condition::PAUSED)
    {
        incident.failureClass = FailureClass::SLOW;
        incident.detail = Incident::Detail::PAUSED;
    }
    else if (condition.trouble == Condition::CUT_PATH)
    {
        incident = {{}, FailureClass::PARTITIONED, 0, {{condition.server, condition.peer}}};
    }
    for (const TimeSpan span : times.Spans())
    {
        incident.span = span;
        facts.push_back({incident, {{condition, TimeSet(span)}}});
    }
}

/** @return whether a queue on the path or at one of its ends was congested for most of a silence */
bool
IsOfFullQueue(Path path, TimeSpan silence, const std::vector<Congestion>& congestion)
{
    return std::ranges::any_of(congestion, [&](const Congestion& queue) {
        const bool isOnPath =
            queue.server == path.from || queue.server == path.to || queue.paths.contains(path);
        return queue.cause == Congestion::Cause::QUEUE && isOnPath &&
               2 * queue.times.Within(silence).Length() >= silence.Length();
    });
}

std::vector<TrueFact>
AllFacts(const faults::FaultHistory& history,
         const NaturalSilences& silences,
         const RemovedTimes& removed,
         const std::set<Path>& watched,
         const std::vector<Congestion>& congestion,
         TimeSpan run)
{
    std::vector<TrueFact> facts =
        FactsOfFaults(history.Log(), removed, watched, history.Options(), run);
    for (const auto& [path, times] : silences.outages)
    {
        for (const TimeSpan silence : times.Spans())
        {
            AddUninjected({Condition::CUT_PATH, path.from, path.to}, TimeSet(silence), facts);
            facts.back().isOfFullQueue =
                IsOfFullQueue(path, TimeSet(silence).Within(run).Hull(), congestion);
        }
    }
    for (const auto& [path, times] : silences.briefGaps)
    {
        for (const TimeSpan gap : times.Spans())
        {
            if (IsOfFullQueue(path, gap, congestion))
            {
                AddUninjected({Condition::CUT_PATH, path.from, path.to}, TimeSet(gap), facts);
                facts.back().isOfFullQueue = true;
            }
        }
    }
    for (const auto& [server, times] : silences.pauses)
    {
        AddUninjected({Condition::PAUSED, server}, times, facts);
    }
    for (const auto& [span, server] : history.Log().pauses)
    {
        if (!history.StandsStill(span.start, server)) // the symptom of a resource that runs out
        {
            const Nanos shortest = ShortestSilence(history.Options().heartbeatPeriod);
            AddUninjected({Condition::PAUSED, server},
                          TimeSet(Until(run.end, span)).Lasting(shortest),
                          facts);
        }
    }
    for (const faults::DownSpan& down : history.Log().downs)
    {
        if (down.span.start == Nanos{}) // the server starts later than the others
        {
            AddUninjected({Condition::DOWN, down.node}, TimeSet(Until(run.end, down.span)), facts);
        }
    }
    std::ranges::stable_sort(facts, [](const TrueFact& a, const TrueFact& b) {
        return a.incident.span.start < b.incident.span.start;
    });
    return facts;
}

} // namespace

ClusterTruth::ClusterTruth(const faults::FaultLabeller& labels,
                           const NaturalSilences& silences,
                           std::set<Path> watched,
                           neural::Profile profile,
                           TimeSpan run,
                           const RemovedTimes& removed,
                           const std::vector<Congestion>& congestion)
    : m_labels(labels),
      m_watched(std::move(watched)),
      m_profile(profile),
      m_facts(AllFacts(labels.History(), silences, removed, m_watched, congestion, run)),
      m_index(m_facts, [](const TrueFact& fact) {
          return faults::Span{fact.incident.span.start, fact.incident.span.end};
      })
{
    for (const TrueFact& fact : m_facts)
    {
        for (const auto& [condition, times] : fact.parts)
        {
            m_state[condition].Add(times);
            if (fact.losesVotesOf != 0)
            {
                m_state[{Condition::LOSING_VOTES, fact.losesVotesOf}].Add(times);
            }
        }
    }
    for (const auto& [server, times] : removed)
    {
        m_state[{Condition::REMOVED, server}] = times;
    }
    for (const Congestion& queue : congestion)
    {
        const bool isFull = queue.cause == Congestion::Cause::QUEUE;
        if (queue.server != 0)
        {
            const bool isDisk = queue.cause == Congestion::Cause::DISK;
            const auto trouble =
                isDisk ? Condition::CONGESTED_DISK : Condition::CONGESTED_PROCESSOR;
            m_state[{trouble, queue.server}].Add(queue.times);
            m_state[{Condition::QUEUED_MESSAGES, queue.server}].Add(isFull ? queue.times
                                                                           : TimeSet());
        }
        for (const auto& [path, times] : queue.paths)
        {
            const auto [low, high] = std::minmax(path.from, path.to);
            m_state[{Condition::CONGESTED_LINK, low, high}].Add(times);
            m_state[{Condition::QUEUED_MESSAGES, path.from}].Add(isFull ? times : TimeSet());
        }
    }
    for (uint32_t server = 1; server <= Servers(); ++server)
    {
        m_state[{Condition::SLOW_PATH, server}] = WhenMostPathsAreSlow(server, run);
    }
}

/** One slow path of several is a fault of that link, and not of the server. */
TimeSet
ClusterTruth::WhenMostPathsAreSlow(uint32_t server, TimeSpan run) const
{
    std::vector<TimeSet> slow;
    std::vector<TimeSet> stopped;
    for (uint32_t peer = 1; peer <= Servers(); ++peer)
    {
        if (IsWatched({server, peer}))
        {
            stopped.push_back(WhenStopped({peer, peer}, run));
            slow.push_back(When({Condition::SLOW_PATH, server, peer}).Without(stopped.back()));
        }
    }
    return TimesWithVotes(slow, stopped, [](std::size_t hit, std::size_t all) {
        return hit == all || (hit > 1 && hit >= all - hit);
    });
}

uint32_t
ClusterTruth::Servers() const
{
    return m_labels.History().Options().servers;
}

bool
ClusterTruth::IsWatched(Path path) const
{
    return m_watched.contains(path);
}

const TimeSet&
ClusterTruth::When(Condition condition) const
{
    static const TimeSet never;
    const auto found = m_state.find(condition);
    return found == m_state.end() ? never : found->second;
}

TimeSet
ClusterTruth::WhenStopped(Path path, TimeSpan window) const
{
    TimeSet stopped;
    for (const uint32_t server : {path.from, path.to})
    {
        for (const auto trouble : {Condition::DOWN, Condition::PAUSED, Condition::REMOVED})
        {
            stopped.Add(When({trouble, server}).Within(window));
        }
    }
    return stopped;
}

const std::vector<TrueFact>&
ClusterTruth::Facts() const
{
    return m_facts;
}

std::vector<const TrueFact*>
ClusterTruth::FactsIn(TimeSpan window) const
{
    std::vector<const TrueFact*> found;
    for (const TrueFact& fact : m_index.At(window.start))
    {
        found.push_back(&fact);
    }
    auto later = std::ranges::partition_point(m_facts, [&](const TrueFact& fact) {
        return fact.incident.span.start <= window.start;
    });
    for (; later != m_facts.end() && later->incident.span.start < window.end; ++later)
    {
        found.push_back(&*later);
    }
    return found;
}

bool
ClusterTruth::IsInjected(const TrueFact& fact) const
{
    return std::ranges::any_of(fact.faults, [this](std::size_t place) {
        return !m_labels.History().Log().faults.at(place).ofNetwork;
    });
}

bool
ClusterTruth::IsEssential(const TrueFact& fact, Condition part) const
{
    const TimeSet& held = fact.parts.at(part);
    const Path path{part.server, part.peer};
    TimeSet hidden = WhenStopped(path, fact.incident.span);
    if (part.trouble == Condition::SLOW_PATH) // an observer reports only one trouble of a peer
    {
        for (const Path way : {path, path.Reversed()})
        {
            hidden.Add(When({Condition::CUT_PATH, way.from, way.to}).Within(held.Hull()));
            for (const auto other : {Condition::LYING,
                                     Condition::SLOW_PROCESSOR,
                                     Condition::SLOW_MEMORY,
                                     Condition::SLOW_DISK})
            {
                hidden.Add(When({other, way.from}).Within(held.Hull()));
            }
        }
    }
    constexpr std::chrono::seconds TIME_TO_NOTICE{3};
    return hidden.IsEmpty() || !held.Without(hidden).Lasting(TIME_TO_NOTICE).IsEmpty();
}

bool
ClusterTruth::IsIdentifiableAt(Nanos time, Path path, const Incident& incident) const
{
    const faults::FaultLabel label = m_labels.At(time, path.to, path.from);
    const bool isIdentifiable = m_profile == neural::Profile::CORE      ? label.identifiableCore
                                : m_profile == neural::Profile::WITNESS ? label.identifiable
                                                                        : label.identifiableVitals;
    if (!isIdentifiable)
    {
        return false;
    }
    const FailureClass labelled = neural::ParseFailureClass(label.label);
    return neural::HasCause(labelled) ? neural::CauseOfSubtype(label.subtype) == incident.cause
                                      : labelled == incident.failureClass;
}

bool
ClusterTruth::IsIdentifiable(const TrueFact& fact) const
{
    constexpr std::chrono::milliseconds STEP{100};
    const Incident& incident = fact.incident;
    for (const Path path : m_watched)
    {
        const bool isHit = path.from == incident.server ||
                           incident.paths.count(path) + incident.paths.count(path.Reversed()) > 0;
        for (Nanos time = incident.span.start; isHit && time < incident.span.end; time += STEP)
        {
            if (IsIdentifiableAt(time, path, incident))
            {
                return true;
            }
        }
    }
    return false;
}

bool
ClusterTruth::LooksLikeAnother(const TrueFact& fact) const
{
    const Incident& incident = fact.incident;
    const bool isSilence = incident.failureClass == FailureClass::CRASHED ||
                           incident.failureClass == FailureClass::PARTITIONED ||
                           incident.detail == Incident::Detail::PAUSED;
    const bool withholds =
        incident.failureClass == FailureClass::BYZANTINE && fact.losesVotesOf != 0;
    return isSilence || withholds;
}

bool
ClusterTruth::IsSharedByAll(const TrueFact& fact) const
{
    const Incident& incident = fact.incident;
    for (uint32_t server = 1; server <= Servers(); ++server)
    {
        const Nanos shared =
            When({TroubleOf(incident.cause), server}).Within(incident.span).Length();
        if (incident.cause == FailureCause::NONE || incident.server == 0 ||
            2 * shared < incident.span.Length())
        {
            return false;
        }
    }
    return true;
}

} // namespace ns3::judge
