// SPDX-License-Identifier: MIT
#include "slowness-incidents.h"

#include "slow-paths.h"

#include <algorithm>
#include <limits>
#include <ranges>

namespace ns3::neural
{

namespace
{

constexpr float NO_ODDS = std::numeric_limits<float>::lowest();

/** The links of one fault need not show at once, so a new incident may change them for so long. */
constexpr std::chrono::seconds GATHERING_TIME{5};

/** Opens an incident, in the place of an earlier one with the same words if that is recent. */
void
Open(Nanos now, Incident words, Incident& latest, IncidentBook& book)
{
    const Nanos start = std::max(now - DIAGNOSIS_STEP, latest.span.end);
    const Nanos recovery = latest.number == 0 ? Nanos::max() : start - latest.span.end;
    const bool isOfLink = words.server == 0 || words.cause == FailureCause::LINK;
    if (recovery > LONGEST_RECOVERY && isOfLink && recovery <= LONGEST_RECOVERY_OF_LINKS &&
        words.failureClass == FailureClass::SLOW)
    {
        ++latest.times;
    }
    else if (recovery > LONGEST_RECOVERY)
    {
        latest = std::move(words);
        latest.span.start = start;
    }
    latest.lastStart = start;
    latest.span.end = now;
    book.Tell(now, latest);
}

/** Extends an open incident, or closes it. */
void
Continue(Nanos now, bool holds, Incident& incident, IncidentBook& book)
{
    if (holds)
    {
        incident.span.end = now;
        book.Tell(now, incident);
    }
    else if (now - incident.span.end > LONGEST_BREAK)
    {
        book.Close(now, incident);
    }
}

/** With only two peers, one whose link is slow accounts for half of what a server's paths show. */
float
DoubtByPeer(const ClusterView& view, const IncidentBook& book, uint32_t server, FailureCause cause)
{
    constexpr float DOUBT = 3;
    const std::vector<uint32_t>& peers = view.GetContacts().PeersOf(server);
    const auto isBlamed = [&book](uint32_t peer) { return book.Blames(peer, FailureCause::LINK); };
    const bool isHalf = peers.size() == 2 && std::ranges::any_of(peers, isBlamed);
    return cause == FailureCause::LINK && isHalf ? DOUBT : 0;
}

/**
 * On a real host, a process that waits for the processor also measures long writes. So a model that
 * weighs both causes at once has to be certain of the disk.
 */
bool
IsExplainedByProcessor(const ClusterOdds& odds,
                       const IncidentBook& book,
                       uint32_t server,
                       FailureCause cause)
{
    const std::map<FailureCause, float>& slow = odds.servers.at(server).slow;
    return cause == FailureCause::DISK && slow.at(cause) < CERTAIN_ODDS &&
           slow.contains(FailureCause::PROCESSOR) && book.Blames(server, FailureCause::PROCESSOR);
}

} // namespace

struct SlownessIncidents::Moment
{
    const ClusterView& view;
    const ClusterOdds& odds;
    const OddsThreshold& threshold;
    IncidentBook& book;
};

void
SlownessIncidents::Step(const ClusterView& view,
                        const ClusterOdds& odds,
                        const OddsThreshold& threshold,
                        IncidentBook& book)
{
    const Moment moment{view, odds, threshold, book};
    std::set<std::pair<uint32_t, FailureCause>> troubles;
    for (const auto& [kind, incident] : m_ofServers)
    {
        if (book.IsOpen(incident))
        {
            troubles.emplace(incident.server, incident.cause);
        }
    }
    for (const auto& [id, server] : odds.servers)
    {
        for (const auto& [cause, slow] : server.slow)
        {
            if (threshold.Opens(slow))
            {
                troubles.emplace(id, cause);
            }
        }
    }
    for (const auto& [server, cause] : troubles)
    {
        StepServer(moment, server, cause);
    }
    StepLinks(moment);
}

/** A warning takes the place of the slowness with its cause. */
void
SlownessIncidents::StepServer(const Moment& moment, uint32_t server, FailureCause cause)
{
    const auto& [view, all, threshold, book] = moment;
    float odds = NO_ODDS;
    bool isFailing = false;
    if (const auto own = all.servers.find(server);
        own != all.servers.end() && own->second.slow.contains(cause) && !view.IsAway(server))
    {
        odds = own->second.slow.at(cause);
        isFailing = own->second.isFailing &&
                    odds == std::ranges::max(own->second.slow | std::views::values);
    }
    const auto follow = [&](FailureClass failureClass, bool opens, bool holds) -> Incident& {
        Incident& latest = m_ofServers[{server, {failureClass, cause}}];
        const auto timeLeft = view.GetReports().TimeLeft(view.Now(), server, cause);
        if (book.IsOpen(latest))
        {
            latest.timeLeft = holds ? timeLeft : latest.timeLeft;
            Continue(view.Now(), holds, latest, book);
        }
        else if (opens && !view.IsAbsent(server))
        {
            const std::vector<Absence>& absences = view.GetContacts().AbsencesOf(server);
            const auto endsIt = [&latest](const Absence& absence) {
                return absence.end != Absence::End::RESUMED && absence.span.end > latest.lastStart;
            };
            latest = std::ranges::any_of(absences, endsIt) ? Incident() : latest;
            Incident words{{}, failureClass, server, {}, cause};
            words.timeLeft = latest.timeLeft = timeLeft;
            Open(view.Now(), words, latest, book);
        }
        return latest;
    };
    Incident& slowness = m_ofServers[{server, {FailureClass::SLOW, cause}}];
    const bool isSlow = book.IsOpen(slowness)
                            ? threshold.Holds(odds)
                            : threshold.Opens(odds - DoubtByPeer(view, book, server, cause)) &&
                                  !IsExplainedByProcessor(all, book, server, cause);
    if (isSlow && isFailing && !view.IsAbsent(server) && book.IsOpen(slowness))
    {
        book.Close(view.Now(), slowness);
    }
    const bool holdsWarning = threshold.Holds(odds) && isFailing;
    if (!book.IsOpen(follow(FailureClass::PRE_FAILURE, isSlow && isFailing, holdsWarning)))
    {
        follow(FailureClass::SLOW, isSlow, isSlow);
    }
}

/** @return the excess of each link that seems slow, unless another incident or a silence has it */
std::map<Link, float>
SlownessIncidents::UntoldLinks(const Moment& moment, const SlowPaths* beside) const
{
    const auto& [view, all, threshold, book] = moment;
    const auto explains = [&](uint32_t end) {
        return view.IsAbsent(end) || book.Blames(end, FailureCause::LINK) ||
               book.Blames(end, FailureCause::NONE);
    };
    std::map<Link, float> untold;
    for (const auto& [link, odds] : all.links)
    {
        const auto tells = [&](const SlowPaths& other) {
            return &other != beside && book.IsOpen(other.incident) &&
                   other.incident.paths.contains({link.first, link.second});
        };
        if (threshold.Holds(odds) && !explains(link.first) && !explains(link.second) &&
            std::ranges::none_of(m_ofLinks, tells))
        {
            untold[link] = threshold.ExcessOf(odds);
        }
    }
    return untold;
}

void
SlownessIncidents::StepLinks(const Moment& moment)
{
    const auto& [view, all, threshold, book] = moment;
    const Nanos now = view.Now();
    const auto holds = [&](Link link) {
        return all.links.contains(link) && threshold.Holds(all.links.at(link)) &&
               !view.IsAway(link.first) && !view.IsAway(link.second);
    };
    for (SlowPaths& each : m_ofLinks)
    {
        auto& [incident, evidence] = each;
        if (!book.IsOpen(incident))
        {
            continue;
        }
        const bool goesOn = std::ranges::any_of(LinksOf(incident.paths), holds);
        if (goesOn && now - incident.span.start < GATHERING_TIME)
        {
            for (const auto& [link, excess] : UntoldLinks(moment, &each))
            {
                evidence[link] = std::max(evidence[link], excess);
            }
            incident.paths = PathsOfOneFault(evidence, view.GetContacts());
        }
        Continue(now, goesOn, incident, book);
    }

    const std::map<Link, float> untold = UntoldLinks(moment, nullptr);
    const auto opens = [&](Link link) { return threshold.Opens(all.links.at(link)); };
    if (std::ranges::any_of(untold | std::views::keys, opens))
    {
        const Incident words{{},
                             FailureClass::SLOW,
                             0,
                             PathsOfOneFault(untold, view.GetContacts())};
        const auto earlier = std::ranges::find_if(m_ofLinks, [&](const SlowPaths& each) {
            return each.incident.paths == words.paths;
        });
        SlowPaths& latest = earlier == m_ofLinks.end() ? m_ofLinks.emplace_back() : *earlier;
        latest.evidence = untold;
        Open(now, words, latest.incident, book);
    }
    std::erase_if(m_ofLinks, [now](const SlowPaths& each) {
        return now - each.incident.span.end > LONGEST_RECOVERY_OF_LINKS;
    });
}

} // namespace ns3::neural
