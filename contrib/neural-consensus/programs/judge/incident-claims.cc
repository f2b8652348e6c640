// SPDX-License-Identifier: MIT
#include "incident-claims.h"

#include "model/codec/format.h"
#include "shared-paths.h"

#include <algorithm>

namespace ns3::judge
{

using neural::FailureCause;
using neural::FailureClass;
using neural::Incident;

namespace
{

/** @return the server of an incident, or the one at which its several links meet; otherwise 0 */
uint32_t
CentreOf(const Incident& incident)
{
    const std::set<neural::Link> links = LinksOf(incident.paths);
    if (links.size() < 2)
    {
        return incident.server;
    }
    for (const uint32_t end : {links.begin()->first, links.begin()->second})
    {
        const auto endsThere = [end](const neural::Link& link) {
            return link.first == end || link.second == end;
        };
        if (std::ranges::all_of(links, endsThere))
        {
            return end;
        }
    }
    return 0;
}

/** @return the last time up to `time` in which the server was down or paused, if there is one */
std::optional<TimeSpan>
LastStop(const ClusterTruth& truth, uint32_t server, Nanos time)
{
    std::optional<TimeSpan> last;
    for (const Condition::Trouble trouble : {Condition::DOWN, Condition::PAUSED})
    {
        const std::vector<TimeSpan>& spans = truth.When({trouble, server}).Spans();
        const auto next = std::ranges::partition_point(spans, [time](TimeSpan span) {
            return span.start < time;
        });
        if (next != spans.begin() && (!last || std::prev(next)->end > last->end))
        {
            last = *std::prev(next);
        }
    }
    return last;
}

/** "Crashed" says that a server is down now, and "restarted" that it was down only briefly. */
std::string
ContradictionOf(const Incident& incident, const ClusterTruth& truth)
{
    constexpr std::chrono::seconds LONGEST_RESTART{2};
    const bool isOfAll = incident.detail == Incident::Detail::ALL_DOWN;
    const bool saysDown = isOfAll || incident.detail == Incident::Detail::NONE;
    for (uint32_t server = 1; server <= truth.Servers(); ++server)
    {
        const bool isMeant =
            isOfAll ? !truth.When({Condition::REMOVED, server}).Contains(incident.known)
                    : server == incident.server;
        const auto stop = isMeant ? LastStop(truth, server, incident.known) : std::nullopt;
        if (stop && saysDown && stop->end < incident.known)
        {
            return Format("{} ran again from {} s", server, InTenths(stop->end));
        }
        if (stop && incident.detail == Incident::Detail::RESTARTED &&
            stop->Length() > LONGEST_RESTART)
        {
            return Format("{} was down for {} s", server, InTenths(stop->Length()));
        }
    }
    return "";
}

} // namespace

IncidentClaims::IncidentClaims(const Incident& incident, const ClusterTruth& truth)
    : m_truth(truth),
      m_centre(CentreOf(incident)),
      m_span{incident.span.start, incident.span.end + Nanos(1)}
{
    if (incident.failureClass == FailureClass::CRASHED)
    {
        m_wrongWords = ContradictionOf(incident, truth);
    }
    if (incident.detail == Incident::Detail::ALL_DOWN)
    {
        for (uint32_t server = 1; server <= truth.Servers(); ++server)
        {
            AddClaim({{Condition::DOWN, server}, {Condition::REMOVED, server}});
        }
    }
    else if (incident.server == 0)
    {
        for (const Path path : incident.paths)
        {
            AddPath(path, incident.failureClass == FailureClass::PARTITIONED);
        }
    }
    else if (incident.detail == Incident::Detail::PAUSED)
    {
        AddClaim({{Condition::PAUSED, incident.server}});
    }
    else if (incident.detail == Incident::Detail::VOTES_MISSING)
    {
        AddClaim({{Condition::LOSING_VOTES, incident.server}});
    }
    else if (neural::HasCause(incident.failureClass))
    {
        AddSlowServer(incident.server, incident.cause);
    }
    else
    {
        const bool isLie = incident.failureClass == FailureClass::BYZANTINE;
        AddClaim({{isLie ? Condition::LYING : Condition::DOWN, incident.server}});
    }
}

void
IncidentClaims::AddClaim(const std::vector<Condition>& anyOf)
{
    Claim& claim = m_claims.emplace_back();
    for (const Condition condition : anyOf)
    {
        claim.held.Add(
            m_truth.When(condition).Overlapping({m_span.start - REPORT_LAG, m_span.end}));
        m_told.insert(condition);
    }
}

void
IncidentClaims::AddPath(Path path, bool isCut)
{
    const Condition::Trouble trouble = isCut ? Condition::CUT_PATH : Condition::SLOW_PATH;
    std::vector<Condition> anyOf{{trouble, path.from, path.to}};
    if (!isCut || !m_truth.IsWatched(path)) // round trips tell no direction
    {
        anyOf.push_back({trouble, path.to, path.from});
    }
    AddClaim(anyOf);
    m_claims.back().hidden = m_truth.WhenStopped(path, m_span);
}

/**
 * An incident without a cause fits any cause. The cause `link` is true if half of the server's
 * links are slow, and at least two if it has two.
 */
void
IncidentClaims::AddSlowServer(uint32_t server, FailureCause cause)
{
    std::vector<Condition> anyOf;
    for (const FailureCause each :
         {FailureCause::PROCESSOR, FailureCause::MEMORY, FailureCause::DISK, FailureCause::LINK})
    {
        if (cause == each || cause == FailureCause::NONE)
        {
            anyOf.push_back({TroubleOf(each), server});
        }
    }
    AddClaim(anyOf);
    if (const uint32_t neighbour =
            NeighbourWithSameSlowPaths(server,
                                       cause,
                                       {m_span.start - REPORT_LAG, m_span.end},
                                       m_truth))
    {
        m_wrongWords = "the same paths were slow for server " + std::to_string(neighbour);
    }
    if (m_told.contains({Condition::SLOW_PATH, server}) &&
        m_truth.When({Condition::SLOW_PATH, server}).Overlaps(m_span.Widened(REPORT_LAG)))
    {
        for (uint32_t peer = 1; peer <= m_truth.Servers(); ++peer)
        {
            m_told.insert(
                {{Condition::SLOW_PATH, server, peer}, {Condition::SLOW_PATH, peer, server}});
        }
    }
}

bool
IncidentClaims::HaveHeld() const
{
    return std::ranges::none_of(m_claims, [](const Claim& claim) { return claim.held.IsEmpty(); });
}

std::string
IncidentClaims::WrongTime() const
{
    Nanos first = Nanos::max();
    for (const auto& [held, hidden] : m_claims)
    {
        first = std::min(first, held.Hull().start);
        // The paths of one cut need not fail at the same moment.
        const TimeSet untrue = TimeSet(m_span)
                                   .Without(held.Widened(REPORT_LAG, END_TOLERANCE))
                                   .Without(hidden.Widened(REPORT_LAG, REPORT_LAG));
        if (!untrue.IsEmpty())
        {
            const TimeSet before = held.Within({held.Hull().start, untrue.Hull().start});
            return before.IsEmpty() ? "only from " + InTenths(held.Hull().start) + " s"
                                    : "only until " + InTenths(before.Hull().end) + " s";
        }
    }
    return m_span.start < first ? "only from " + InTenths(first) + " s" : "";
}

const std::string&
IncidentClaims::WrongWords() const
{
    return m_wrongWords;
}

bool
IncidentClaims::AreTrue() const
{
    return HaveHeld() && WrongTime().empty() && m_wrongWords.empty();
}

std::set<Condition>
IncidentClaims::PartsOf(const TrueFact& fact) const
{
    const bool tellsAll = m_told.contains({Condition::LOSING_VOTES, fact.losesVotesOf});
    std::set<Condition> parts;
    for (const auto& [condition, times] : fact.parts)
    {
        if (!tellsAll && !m_told.contains(condition))
        {
            continue;
        }
        // The last moments of an incident do not tell of the next fault, nor the first of the last.
        // Any detector learns of a restart, which is too late for a crash that it could have seen.
        const bool isLongCrash =
            condition.trouble == Condition::DOWN && times.Length() > 2 * REPORT_LAG;
        const bool mayBeLate = !isLongCrash && !m_truth.When(condition).Contains(m_span.start);
        const bool beginsWithIt = times.Overlaps(
            {m_span.start - (mayBeLate ? REPORT_LAG : Nanos{}), m_span.start + Nanos(1)});
        if (beginsWithIt ||
            times.Within(m_span).Length() >= std::min<Nanos>(REPORT_LAG, times.Length() / 2))
        {
            parts.insert(condition);
        }
    }
    return parts;
}

bool
IncidentClaims::TellsOf(const TrueFact& fact) const
{
    // Two servers share a link, but an incident about one of them says nothing of the other.
    const uint32_t centre = CentreOf(fact.incident);
    const bool isOfAnotherServer = centre != 0 && m_centre != 0 && centre != m_centre;
    return !isOfAnotherServer && !PartsOf(fact).empty();
}

std::string
InTenths(Nanos time)
{
    return Format("{:.1f}", InSeconds(time));
}

} // namespace ns3::judge
