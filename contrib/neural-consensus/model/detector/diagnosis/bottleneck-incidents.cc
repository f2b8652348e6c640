// SPDX-License-Identifier: MIT
#include "bottleneck-incidents.h"

#include "spell.h"

#include <algorithm>
#include <utility>

namespace ns3::neural
{

namespace
{

/** Round trips through one queue rise alike: by no more than this factor apart. */
constexpr int ALIKE_WITHIN = 3;

bool
IsReportedSlow(const ClusterView& view, Path path)
{
    return view.ReportedSince(path, SLOW_BY_LINK) || view.ReportedSince(path, SLOW_WITHOUT_CAUSE);
}

/**
 * Follows the links whose round trips have risen like those of a first one.
 * @return for each server that they reach, whether it is on the side of the first one's receiver
 */
std::map<uint32_t, bool>
SidesAround(const ClusterView& view, Path first, const std::set<uint32_t>& leftOut)
{
    const Nanos excess = view.RoundTripsOn(first).Excess();
    std::map<uint32_t, bool> sides{{first.from, false}};
    for (std::vector<uint32_t> next{first.from}; !next.empty();)
    {
        const uint32_t server = next.back();
        next.pop_back();
        for (const uint32_t peer : view.GetContacts().PeersOf(server))
        {
            if (leftOut.count(peer) == 0 && !view.IsAway(peer) &&
                ALIKE_WITHIN * view.RoundTripsOn({server, peer}).Excess() >= excess &&
                sides.emplace(peer, !sides.at(server)).second)
            {
                next.push_back(peer);
            }
        }
    }
    return sides;
}

/** @return the paths between the sides; none unless exactly these are slow, and both are groups */
std::set<Path>
PathsBetween(const ClusterView& view, const std::map<uint32_t, bool>& sides, Nanos excess)
{
    const auto far = static_cast<std::size_t>(
        std::count_if(sides.begin(), sides.end(), [](const auto& side) { return side.second; }));
    if (far < 2 || sides.size() - far < 2)
    {
        return {};
    }
    std::set<Path> between;
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (sides.count(path.from) == 0 || sides.count(path.to) == 0)
        {
            continue;
        }
        const bool crosses = sides.at(path.from) != sides.at(path.to);
        if (crosses != (ALIKE_WITHIN * contact.roundTrips.Excess() >= excess))
        {
            return {};
        }
        if (crosses)
        {
            between.insert(path);
        }
    }
    return between;
}

/** @return the paths of each bottleneck of which an observer reports at least one */
std::vector<std::set<Path>>
ReportedBottlenecks(const ClusterView& view, std::set<uint32_t> leftOut)
{
    std::vector<std::set<Path>> found;
    for (const auto& [path, contact] : view.GetContacts().Paths())
    {
        if (!contact.roundTrips.IsRaised() ||
            leftOut.count(path.from) + leftOut.count(path.to) > 0 || !IsReportedSlow(view, path))
        {
            continue;
        }
        const std::map<uint32_t, bool> sides = SidesAround(view, path, leftOut);
        if (std::set<Path> paths = PathsBetween(view, sides, contact.roundTrips.Excess());
            !paths.empty())
        {
            found.push_back(std::move(paths));
        }
        for (const auto& [server, side] : sides) // so that each step looks at a link only once
        {
            leftOut.insert(server);
        }
    }
    return found;
}

} // namespace

void
BottleneckIncidents::Step(const ClusterView& view,
                          IncidentBook& book,
                          const std::set<uint32_t>& slowServers)
{
    const Nanos now = view.Now();
    for (const std::set<Path>& paths : ReportedBottlenecks(view, slowServers))
    {
        for (const Link& link : LinksOf(paths))
        {
            m_lastSlow[link] = now;
        }
        auto& [reported, incident] = m_bottlenecks[paths];
        const bool goesOn = reported.Length() > Nanos{} && now - reported.end <= DIAGNOSIS_STEP;
        reported = {goesOn ? reported.start : now - DIAGNOSIS_STEP, now};
        if (!book.IsOpen(incident) && reported.Length() < LASTING_REPORT)
        {
            continue;
        }
        if (!book.IsOpen(incident))
        {
            const Incident earlier =
                std::exchange(incident, {reported, FailureClass::SLOW, 0, paths});
            incident.lastStart = reported.start;
            TakeNumberOfEarlier(earlier, incident);
        }
        incident.span.end = now;
        book.Tell(now, incident);
    }
    for (auto at = m_bottlenecks.begin(); at != m_bottlenecks.end();)
    {
        auto& [reported, incident] = at->second;
        if (book.IsOpen(incident) && now - incident.span.end > LONGEST_BREAK)
        {
            book.Close(now, incident);
        }
        const Nanos kept = incident.number != 0 ? LONGEST_RECOVERY_OF_LINKS : Nanos{};
        at = now - reported.end > kept && !book.IsOpen(incident) ? m_bottlenecks.erase(at)
                                                                 : std::next(at);
    }
}

Nanos
BottleneckIncidents::LastSlow(Link link) const
{
    const auto found = m_lastSlow.find(link);
    return found == m_lastSlow.end() ? Nanos{} : found->second;
}

} // namespace ns3::neural
