// SPDX-License-Identifier: MIT
#include "cluster-diagnosis.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

constexpr std::chrono::milliseconds VERDICT_LASTS{100};
constexpr std::chrono::milliseconds SHORTEST_INCIDENT{300};
constexpr std::chrono::seconds LONGEST_BREAK{2};

bool
AreClose(std::chrono::nanoseconds one, std::chrono::nanoseconds other)
{
    return std::chrono::abs(one - other) <= LONGEST_BREAK;
}

/** Joins the cuts of single links that began or ended together. Incidents are sorted by start. */
std::vector<Incident>
JoinCuts(const std::vector<Incident>& incidents)
{
    std::vector<Incident> joined;
    for (const Incident& next : incidents)
    {
        const auto isSameCut = [&next](const Incident& earlier) {
            return earlier.failureClass == FailureClass::PARTITIONED &&
                   next.span.start <= earlier.span.end &&
                   (AreClose(next.span.start, earlier.span.start) ||
                    AreClose(next.span.end, earlier.span.end));
        };
        const auto same = next.failureClass == FailureClass::PARTITIONED
                              ? std::find_if(joined.rbegin(), joined.rend(), isSameCut)
                              : joined.rend();
        if (same == joined.rend())
        {
            joined.push_back(next);
            continue;
        }
        same->paths.insert(next.paths.begin(), next.paths.end());
        same->span.end = std::max(same->span.end, next.span.end);
    }
    return joined;
}

/** Ends the slowness of a server where a warning takes its place. */
void
YieldToWarnings(std::vector<Incident>& incidents)
{
    for (const Incident& warning : incidents)
    {
        if (warning.failureClass != FailureClass::PRE_FAILURE)
        {
            continue;
        }
        for (Incident& slow : incidents)
        {
            if (slow.failureClass == FailureClass::SLOW && slow.server == warning.server &&
                AreClose(slow.span.end, warning.span.end))
            {
                slow.span.end = std::min(slow.span.end, warning.span.start);
            }
        }
    }
}

void
DropFlickers(std::vector<Incident>& incidents)
{
    const auto isFlicker = [](const Incident& incident) {
        return incident.span.end - incident.span.start < SHORTEST_INCIDENT &&
               incident.detail != Incident::Detail::PROVEN;
    };
    incidents.erase(std::remove_if(incidents.begin(), incidents.end(), isFlicker), incidents.end());
}

} // namespace

void
ClusterDiagnosis::Take(const Verdict& verdict)
{
    if (verdict.time > m_now)
    {
        for (const auto& [id, server] : m_servers)
        {
            JudgeServer(id, server);
        }
        m_now = verdict.time;
    }
    m_servers[verdict.observer].lastVerdict = m_now;
    Server& target = m_servers[verdict.target];
    target.about[verdict.observer] = verdict;
    if (verdict.isProvenLiar && !std::exchange(target.isProvenLiar, true))
    {
        Extend({FailureClass::BYZANTINE, {verdict.target, 0}}).isProven = true;
    }
}

void
ClusterDiagnosis::JudgeServer(uint32_t id, const Server& server)
{
    std::size_t observers = 0;
    std::map<FailureClass, std::vector<FailureCause>> votes;
    for (const auto& [observer, verdict] : server.about)
    {
        if (!IsRunning(observer))
        {
            continue;
        }
        ++observers;
        FailureClass vote = verdict.failureClass;
        if (server.lastVerdict &&
            (vote == FailureClass::CRASHED || vote == FailureClass::PARTITIONED))
        {
            vote = IsRunning(id) ? FailureClass::PARTITIONED : FailureClass::CRASHED;
        }
        if (vote == FailureClass::PARTITIONED)
        {
            Extend({vote, std::minmax(id, observer)});
        }
        else if (vote != FailureClass::HEALTHY)
        {
            votes[vote].push_back(verdict.cause);
        }
        if (vote == FailureClass::PRE_FAILURE)
        {
            votes[FailureClass::SLOW].push_back(verdict.cause);
        }
        if (vote == FailureClass::SLOW && IsOnlySlowFor(id, observer) &&
            IsOnlySlowFor(observer, id))
        {
            Extend({vote, std::minmax(id, observer)});
        }
    }
    const std::size_t needed = std::max((observers + 1) / 2, std::min<std::size_t>(observers, 2));
    for (const auto& [failureClass, causes] : votes)
    {
        if (causes.size() >= needed)
        {
            Spell& spell = Extend({failureClass, {id, 0}});
            for (const FailureCause cause : causes)
            {
                ++spell.causes.at(static_cast<std::size_t>(cause));
            }
        }
    }
}

bool
ClusterDiagnosis::IsRunning(uint32_t id) const
{
    const std::optional<Nanos>& last = m_servers.at(id).lastVerdict;
    return last && m_now - *last < VERDICT_LASTS;
}

/** @return whether this observer reports the target as slow, and there are others, which do not */
bool
ClusterDiagnosis::IsOnlySlowFor(uint32_t observer, uint32_t target) const
{
    const std::map<uint32_t, Verdict>& about = m_servers.at(target).about;
    return about.size() > 1 && about.count(observer) > 0 &&
           std::all_of(about.begin(), about.end(), [&](const auto& each) {
               const bool isSlow =
                   IsRunning(each.first) && each.second.failureClass == FailureClass::SLOW;
               return isSlow == (each.first == observer);
           });
}

/** Notes that a condition holds now. */
ClusterDiagnosis::Spell&
ClusterDiagnosis::Extend(const Condition& condition)
{
    std::vector<Spell>& spells = m_spells[condition];
    if (spells.empty() || !AreClose(spells.back().end, m_now))
    {
        spells.emplace_back().start = m_now;
    }
    spells.back().end = m_now;
    return spells.back();
}

std::vector<Incident>
ClusterDiagnosis::Incidents() const
{
    std::vector<Incident> incidents;
    for (const auto& [condition, spells] : m_spells)
    {
        const auto& [failureClass, place] = condition;
        const bool isLink = place.second != 0;
        for (const Spell& spell : spells)
        {
            const auto most = std::max_element(spell.causes.begin(), spell.causes.end());
            incidents.push_back(
                {{spell.start, spell.end},
                 failureClass,
                 isLink ? 0 : place.first,
                 isLink ? std::set<Path>{{place.first, place.second}, {place.second, place.first}}
                        : std::set<Path>(),
                 static_cast<FailureCause>(most - spell.causes.begin()),
                 spell.isProven ? Incident::Detail::PROVEN : Incident::Detail::NONE});
        }
    }
    DropFlickers(incidents);
    YieldToWarnings(incidents);
    DropFlickers(incidents);
    std::stable_sort(incidents.begin(), incidents.end(), [](const Incident& a, const Incident& b) {
        return a.span.start < b.span.start;
    });
    return JoinCuts(incidents);
}

} // namespace ns3::neural
