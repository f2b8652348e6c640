// SPDX-License-Identifier: MIT
#include "true-fact.h"

#include "model/faults/fault-kind.h"

#include <algorithm>
#include <array>

namespace ns3::judge
{

namespace
{

using faults::FaultKind;
using neural::FailureCause;
using neural::FailureClass;
using neural::Incident;

/** A fault that rests for longer, such as a flapping link, has another episode. */
constexpr std::chrono::seconds LONGEST_REST{2};
/** Faults that are planned for one time may start so far apart. */
constexpr std::chrono::seconds SAME_TIME{1};

FailureCause
CauseOfFault(const faults::FaultRecord& fault)
{
    constexpr std::array CAUSES{FailureCause::PROCESSOR,
                                FailureCause::MEMORY,
                                FailureCause::DISK,
                                FailureCause::LINK};
    const auto found =
        std::ranges::find(CAUSES, faults::TruthOf(fault).cause, neural::FailureCauseName);
    return found == CAUSES.end() ? FailureCause::NONE : *found;
}

FailureClass
ClassOfFault(const faults::FaultRecord& fault)
{
    return neural::ParseFailureClass(std::string(faults::TruthOf(fault).failureClass));
}

/** @return whether some messages of the fault's server never arrive, although it is heard */
bool
LosesOwnMessages(const faults::FaultRecord& fault)
{
    const bool isLossy =
        fault.kind == FaultKind::OMISSION ||
        (fault.kind == FaultKind::DEGRADE && CauseOfFault(fault) == FailureCause::LINK);
    return fault.kind == FaultKind::BYZANTINE_VOTE_WITHHOLDING ||
           fault.kind == FaultKind::BYZANTINE_SELECTIVE ||
           (isLossy && fault.detail.find("direction=in") == std::string::npos);
}

/** Reads one log, and divides each of its faults into episodes. */
class FaultEpisodes
{
  public:
    FaultEpisodes(const faults::FaultLog& log,
                  RemovedTimes removed,
                  const std::set<Path>& watched,
                  const faults::LabelOptions& cluster,
                  TimeSpan run);

    std::vector<TrueFact> Of(std::size_t place);

  private:
    std::set<Path> NamedPaths(const faults::FaultRecord& fault) const;
    Incident IncidentOf(const faults::FaultRecord& fault) const;
    std::vector<Condition> ConditionsOf(const Incident& fault) const;
    TimeSet WhenActive(Condition condition, const faults::FaultRecord& fault);
    TimeSet WhenTrue(Condition condition, TimeSpan fault);
    TimeSet WhenShown(Condition condition, const TimeSet& active);

    const faults::FaultLog& m_log;
    RemovedTimes m_removed;
    const std::set<Path>& m_watched;
    Nanos m_memory;
    Nanos m_shortest; //!< silence or slowness that is an incident
    TimeSpan m_run;
    std::map<uint32_t, TimeSet> m_down;
    std::map<uint32_t, TimeSet> m_paused;
    std::map<uint32_t, TimeSet> m_slowDisk;
    std::map<Path, TimeSet> m_cut;
};

FaultEpisodes::FaultEpisodes(const faults::FaultLog& log,
                             RemovedTimes removed,
                             const std::set<Path>& watched,
                             const faults::LabelOptions& cluster,
                             TimeSpan run)
    : m_log(log),
      m_removed(std::move(removed)),
      m_watched(watched),
      m_memory(cluster.memory),
      m_shortest(ShortestSilence(cluster.heartbeatPeriod)),
      m_run(run)
{
    for (const faults::DownSpan& down : log.downs)
    {
        m_down[down.node].Add(Until(run.end, down.span));
    }
    for (const faults::SymptomSpan& symptom : log.symptoms)
    {
        if (symptom.subtype == "pause" || symptom.subtype == "disk")
        {
            (symptom.subtype == "pause" ? m_paused : m_slowDisk)[symptom.node].Add(
                Until(run.end, symptom.span));
        }
    }
    for (const auto& [span, cut] : log.cuts)
    {
        m_cut[{cut.from, cut.to}].Add(Until(run.end, span));
    }
}

/** @return the paths that a fault is limited to; none if it hits a whole server */
std::set<Path>
FaultEpisodes::NamedPaths(const faults::FaultRecord& fault) const
{
    std::set<Path> paths;
    for (const faults::Cut& link : fault.links)
    {
        paths.insert({link.from, link.to});
    }
    if (fault.kind != FaultKind::OMISSION)
    {
        return paths;
    }
    auto symptom = std::ranges::partition_point(m_log.symptoms, [&](const auto& each) {
        return each.span.start < fault.span.start;
    });
    for (; symptom != m_log.symptoms.end() && symptom->span.start == fault.span.start; ++symptom)
    {
        if (symptom->node == fault.node && symptom->subtype == "omission")
        {
            for (const uint32_t peer : symptom->peers)
            {
                paths.insert({fault.node, peer});
            }
        }
    }
    return paths;
}

Incident
FaultEpisodes::IncidentOf(const faults::FaultRecord& fault) const
{
    Incident incident;
    incident.span = Until(m_run.end, fault.span);
    incident.failureClass =
        ClassOfFault(fault) == FailureClass::PRE_FAILURE ? FailureClass::SLOW : ClassOfFault(fault);
    incident.cause = CauseOfFault(fault);
    incident.detail =
        fault.kind == FaultKind::PAUSE ? Incident::Detail::PAUSED : Incident::Detail::NONE;
    const std::set<Path> named = NamedPaths(fault);
    const auto isWatched = [this](Path path) {
        return m_watched.contains(path) || m_watched.contains(path.Reversed());
    };
    const bool isAnyWatched = std::ranges::any_of(named, isWatched);
    for (const Path path : named)
    {
        if (isWatched(path) || !isAnyWatched) // a fault that no observer can see is missed
        {
            incident.paths.insert(
                {path, incident.failureClass == FailureClass::SLOW ? path.Reversed() : path});
        }
    }
    incident.server = named.empty() ? fault.node : 0;
    return incident;
}

std::vector<Condition>
FaultEpisodes::ConditionsOf(const Incident& fault) const
{
    if (fault.detail == Incident::Detail::PAUSED)
    {
        return {{Condition::PAUSED, fault.server}};
    }
    if (fault.failureClass == FailureClass::CRASHED)
    {
        return {{Condition::DOWN, fault.server}};
    }
    if (fault.failureClass == FailureClass::BYZANTINE)
    {
        return {{Condition::LYING, fault.server}};
    }
    const bool isCut = fault.failureClass == FailureClass::PARTITIONED;
    if (!isCut && fault.cause != FailureCause::LINK)
    {
        return {{TroubleOf(fault.cause), fault.server}};
    }
    std::vector<Condition> conditions;
    for (const Path path : fault.server == 0 ? fault.paths : m_watched)
    {
        if (fault.server == 0 || path.from == fault.server)
        {
            conditions.push_back(
                {isCut ? Condition::CUT_PATH : Condition::SLOW_PATH, path.from, path.to});
        }
    }
    return conditions;
}

/** @return the fault's time without its rests */
TimeSet
FaultEpisodes::WhenActive(Condition condition, const faults::FaultRecord& fault)
{
    const TimeSpan span = Until(m_run.end, fault.span);
    if (condition.trouble == Condition::CUT_PATH)
    {
        return m_cut[{condition.server, condition.peer}].Within(span);
    }
    if (fault.isOfProtocol) // a primary cannot equivocate once it has been replaced
    {
        TimeSet told;
        for (const faults::Deviation& lie : m_log.deviations)
        {
            if (lie.from == fault.node && lie.kind == fault.kind)
            {
                told.Add({lie.at, lie.at + Nanos(1)});
            }
        }
        return told.Within(span).Bridged(LONGEST_REST);
    }
    return fault.kind == FaultKind::SLOW_DISK ? m_slowDisk[fault.node].Within(span) : TimeSet(span);
}

/** @return when it is right to report the condition */
TimeSet
FaultEpisodes::WhenTrue(Condition condition, TimeSpan fault)
{
    TimeSet times(fault);
    if (condition.trouble == Condition::DOWN)
    {
        // Nothing shows at which moment of a pause a server has crashed.
        times.Add(m_paused[condition.server].Overlapping({fault.start - Nanos(1), fault.start}));
        return times;
    }
    if (condition.trouble == Condition::LYING)
    {
        times = times.Widened({}, m_memory);
    }
    else if (condition.trouble == Condition::CUT_PATH)
    {
        times = m_cut[{condition.server, condition.peer}].Within(fault);
    }
    return times.Without(m_down[condition.server]).Without(m_down[condition.peer]);
}

/** @return when no crash, pause, cut or removal hides the condition from the observers */
TimeSet
FaultEpisodes::WhenShown(Condition condition, const TimeSet& active)
{
    if (condition.trouble == Condition::DOWN || condition.trouble == Condition::PAUSED)
    {
        return active.Without(m_removed[condition.server]);
    }
    const auto whileRunning = [this](uint32_t server, const TimeSet& times) {
        return times.Without(m_down[server]).Without(m_paused[server]).Without(m_removed[server]);
    };
    const TimeSet running = whileRunning(condition.peer, whileRunning(condition.server, active));
    if (condition.peer != 0)
    {
        return condition.trouble == Condition::CUT_PATH
                   ? running
                   : running.Without(m_cut[{condition.server, condition.peer}]);
    }
    TimeSet heard;
    for (auto path = m_watched.lower_bound({condition.server, 0});
         path != m_watched.end() && path->from == condition.server;
         ++path)
    {
        heard.Add(whileRunning(path->to, running).Without(m_cut[*path]));
    }
    return heard;
}

std::vector<TrueFact>
FaultEpisodes::Of(std::size_t place)
{
    const faults::FaultRecord& fault = m_log.faults[place];
    const Incident whole = IncidentOf(fault);
    std::map<Condition, TimeSet> parts;
    TimeSet held;
    TimeSet active;
    TimeSet shown;
    for (const Condition condition : ConditionsOf(whole))
    {
        parts[condition] = WhenTrue(condition, whole.span).Within(m_run);
        held.Add(parts[condition]);
        active.Add(WhenActive(condition, fault));
        shown.Add(WhenShown(condition, WhenActive(condition, fault)));
    }
    // The moment between two faults that were planned for one time cannot be missed.
    const bool isPartlyHidden = shown.Length() < active.Length();
    shown = shown.Bridged(LONGEST_REST).Lasting(isPartlyHidden ? SAME_TIME : Nanos{});
    // Without a fault, an incident about shorter trouble is false, and no observer can tell the
    // two apart. Only a restart or a lie shows that there was a fault.
    if (whole.failureClass != FailureClass::CRASHED &&
        whole.failureClass != FailureClass::BYZANTINE)
    {
        shown = shown.Lasting(m_shortest);
    }

    std::vector<TrueFact> episodes;
    held = held.Bridged(LONGEST_REST);
    for (const TimeSpan span : held.Spans())
    {
        TrueFact episode{whole, {}, {place}, shown.Within(span)};
        episode.incident.span = span;
        if (IsCutShort(fault, span.start, m_run.end))
        {
            episode.due = {};
        }
        for (const auto& [condition, times] : parts)
        {
            if (times.Overlaps(span))
            {
                episode.parts[condition] = times.Within(span);
            }
            else
            {
                episode.incident.paths.erase({condition.server, condition.peer});
            }
        }
        if (ClassOfFault(fault) == FailureClass::PRE_FAILURE)
        {
            episode.crash = whole.span.end;
        }
        episode.mayStillCrash = fault.kind == FaultKind::DEGRADE && !fault.span.end;
        episode.losesVotesOf = LosesOwnMessages(fault) ? fault.node : 0;
        episodes.push_back(episode);
    }
    return episodes;
}

bool
AreOneCut(const Incident& a, const Incident& b)
{
    std::set<uint32_t> ends;
    for (const Path path : a.paths)
    {
        ends.insert({path.from, path.to});
    }
    const auto meets = [&ends](Path path) {
        return ends.contains(path.from) || ends.contains(path.to);
    };
    const Nanos margin = std::min<Nanos>(SAME_TIME, a.span.Length()) / 2;
    return a.failureClass == FailureClass::PARTITIONED && b.failureClass == a.failureClass &&
           a.span.Widened(margin).Covers(b.span) && b.span.Widened(margin).Covers(a.span) &&
           std::ranges::any_of(b.paths, meets);
}

/** @return whether the episode has become part of one of the facts, which began no later */
bool
JoinsEarlierCut(const TrueFact& episode, std::vector<TrueFact>& facts)
{
    const Nanos earliest = episode.incident.span.start - SAME_TIME;
    for (auto fact = facts.rbegin(); fact != facts.rend() && fact->incident.span.start >= earliest;
         ++fact)
    {
        if (AreOneCut(fact->incident, episode.incident))
        {
            fact->incident.paths.insert(episode.incident.paths.begin(),
                                        episode.incident.paths.end());
            fact->faults.insert(episode.faults.begin(), episode.faults.end());
            fact->due.Add(episode.due);
            for (const auto& [condition, times] : episode.parts)
            {
                fact->parts[condition].Add(times);
            }
            return true;
        }
    }
    return false;
}

} // namespace

Condition::Trouble
TroubleOf(FailureCause cause)
{
    switch (cause)
    {
    case FailureCause::PROCESSOR:
        return Condition::SLOW_PROCESSOR;
    case FailureCause::MEMORY:
        return Condition::SLOW_MEMORY;
    case FailureCause::DISK:
        return Condition::SLOW_DISK;
    default:
        return Condition::SLOW_PATH;
    }
}

bool
IsCutShort(const faults::FaultRecord& fault, Nanos start, Nanos cutOff)
{
    constexpr std::chrono::seconds TIME_TO_NOTICE{5};
    return fault.span.end.value_or(Nanos::max()) > cutOff && cutOff - start < TIME_TO_NOTICE;
}

std::vector<TrueFact>
FactsOfFaults(const faults::FaultLog& log,
              const RemovedTimes& removed,
              const std::set<Path>& watched,
              const faults::LabelOptions& cluster,
              TimeSpan run)
{
    FaultEpisodes reader(log, removed, watched, cluster, run);
    std::multimap<Nanos, TrueFact> episodes;
    for (std::size_t place = 0; place < log.faults.size(); ++place)
    {
        if (!faults::TruthOf(log.faults[place]).failureClass.empty())
        {
            for (const TrueFact& episode : reader.Of(place))
            {
                episodes.emplace(episode.incident.span.start, episode);
            }
        }
    }
    std::vector<TrueFact> facts;
    for (const auto& [start, episode] : episodes)
    {
        if (!JoinsEarlierCut(episode, facts))
        {
            facts.push_back(episode);
        }
    }
    return facts;
}

} // namespace ns3::judge
