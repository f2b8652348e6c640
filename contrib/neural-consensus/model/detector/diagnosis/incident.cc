// SPDX-License-Identifier: MIT
#include "incident.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <tuple>

namespace ns3::neural
{

namespace
{

/** @return "1, 2, 3", and of a long list its beginning */
std::string
ShortList(std::vector<std::string> names)
{
    constexpr std::size_t MOST = 6;
    if (names.size() <= MOST)
    {
        return codec::Join(names);
    }
    const std::size_t all = names.size();
    names.resize(MOST / 2);
    return Format("{} and {} more", codec::Join(names), all - names.size());
}

std::string
ListServers(const std::set<uint32_t>& servers)
{
    std::vector<std::string> names;
    names.reserve(servers.size());
    for (const uint32_t server : servers)
    {
        names.push_back(std::to_string(server));
    }
    return ShortList(names);
}

/** @return such as "links 1-2, 3>4" */
std::string
ListLinks(const std::set<Path>& paths)
{
    std::vector<std::string> names;
    for (const Path path : paths)
    {
        const bool isOneWay = !paths.contains(path.Reversed());
        if (isOneWay || path.from < path.to)
        {
            names.push_back(std::to_string(path.from) + (isOneWay ? ">" : "-") +
                            std::to_string(path.to));
        }
    }
    return (names.size() == 1 ? "link " : "links ") + ShortList(names);
}

using Servers = std::set<uint32_t>;

std::string
DescribeSplit(std::vector<Servers> groups)
{
    std::ranges::sort(groups, [](const Servers& a, const Servers& b) {
        return a.size() != b.size() ? a.size() < b.size() : a < b;
    });
    if (groups.size() == 2)
    {
        return ListServers(groups[0]) + " cut off from " + ListServers(groups[1]);
    }
    constexpr std::size_t MOST_GROUPS = 7;
    if (groups.size() > MOST_GROUPS)
    {
        return Format("split into {} groups", groups.size());
    }
    std::string text;
    for (const Servers& group : groups)
    {
        text += (text.empty() ? "split into " : " | ") + ListServers(group);
    }
    return text;
}

/** Names groups of servers if the paths are exactly those between them. */
std::string
DescribeCut(const std::set<Path>& paths)
{
    Servers all;
    std::map<uint32_t, Servers> unheardBy;
    for (const auto [from, to] : paths)
    {
        all.insert({from, to});
        unheardBy[to].insert(from);
    }
    std::map<Servers, Servers> deafTo;
    for (const auto& [server, unheard] : unheardBy)
    {
        deafTo[unheard].insert(server);
    }
    if (deafTo.size() == 1)
    {
        const auto& [unheard, deaf] = *deafTo.begin();
        return ListServers(deaf) + (deaf.size() == 1 ? " does not hear " : " do not hear ") +
               ListServers(unheard);
    }
    std::vector<Servers> groups;
    for (const auto& [unheard, deaf] : deafTo)
    {
        if (unheardBy.size() < all.size() || unheard.size() + deaf.size() < all.size())
        {
            return ListLinks(paths) + " cut";
        }
        groups.push_back(deaf);
    }
    return DescribeSplit(groups);
}

/** Names two groups of servers if the paths are exactly those between them. */
std::string
DescribeSlowPaths(const std::set<Path>& paths)
{
    std::map<uint32_t, Servers> peers;
    for (const auto [from, to] : paths)
    {
        peers[from].insert(to);
        peers[to].insert(from);
    }
    std::set<Servers> groups;
    for (const auto& [server, own] : peers)
    {
        groups.insert(own);
    }
    if (groups.size() != 2 || groups.begin()->size() < 2 || groups.rbegin()->size() < 2)
    {
        return ListLinks(paths) + " slow";
    }
    return "paths between " + ListServers(*groups.begin()) + " and " +
           ListServers(*groups.rbegin()) + " slow";
}

std::string
DescribeOnce(const Incident& incident)
{
    const std::string server = std::to_string(incident.server);
    switch (incident.detail)
    {
    case Incident::Detail::RESTARTED:
        return server + " restarted";
    case Incident::Detail::ALL_DOWN:
        return "all servers down";
    case Incident::Detail::PAUSED:
        return server + " paused";
    case Incident::Detail::PROVEN:
        return server + " byzantine, with proof";
    case Incident::Detail::ACCUSED:
        return server + " byzantine, accused by " + ListServers(incident.accusers);
    case Incident::Detail::WAS_DOWN:
        return server + " was down";
    case Incident::Detail::VOTES_MISSING:
        return "votes of " + server + " missing";
    case Incident::Detail::NONE:
        break;
    }
    if (incident.server == 0)
    {
        return incident.failureClass == FailureClass::PARTITIONED
                   ? DescribeCut(incident.paths)
                   : DescribeSlowPaths(incident.paths);
    }
    const std::string state = incident.failureClass == FailureClass::PRE_FAILURE
                                  ? "about to crash"
                                  : detection::FailureClassName(incident.failureClass);
    const bool hasCause = incident.cause != FailureCause::NONE;
    return server + " " + state + (hasCause ? ": " + FailureCauseName(incident.cause) : "");
}

/** @return with two digits and more decimals, and from 1,000 ms on in seconds */
std::string
WithUnit(double value, const std::string& unit, int more = 0)
{
    constexpr double MS = 1000;
    constexpr double NEGLIGIBLE = 0.001;
    if (unit == "ms" && value >= MS)
    {
        return WithUnit(value / MS, "s", more);
    }
    const int decimals =
        value < NEGLIGIBLE ? 0 : 1 - static_cast<int>(std::floor(std::log10(value)));
    const bool isWhole = more == 0 && value == std::round(value);
    return Format("{:.{}f}", value, isWhole ? 0 : std::max(decimals, 0) + more) +
           (unit.empty() ? "" : " " + unit);
}

/** @return the further decimals with which a value differs from the usual one, if up to two do */
int
DecimalsToDiffer(double value, double usual)
{
    for (int more = 0; more <= 2; ++more)
    {
        if (WithUnit(value, "ms", more) != WithUnit(usual, "ms", more))
        {
            return more;
        }
    }
    return 0;
}

} // namespace

void
Incident::TakeExplanationsOf(const Incident& other)
{
    explanations = other.explanations;
    scores = other.scores;
    overlaps = other.overlaps;
    confidence = other.confidence;
}

const char*
IncidentChangeName(IncidentChange change)
{
    constexpr std::array<const char*, 3> NAMES{"opened", "changed", "closed"};
    return NAMES.at(static_cast<std::size_t>(change));
}

std::set<Link>
LinksOf(const std::set<Path>& paths)
{
    std::set<Link> links;
    for (const Path path : paths)
    {
        links.insert(std::minmax(path.from, path.to));
    }
    return links;
}

bool
HaveSameWords(const Incident& a, const Incident& b)
{
    const auto words = [](const Incident& each) {
        return std::tie(each.failureClass, each.server, each.paths, each.cause, each.detail);
    };
    return words(a) == words(b);
}

std::string
Describe(const Incident& incident)
{
    const std::string count = std::to_string(incident.times) + " times";
    if (incident.times == 1)
    {
        return DescribeOnce(incident);
    }
    // After a list of servers, a comma would make the count one of them.
    return DescribeOnce(incident) + (incident.paths.empty() ? ", " + count : " (" + count + ")");
}

std::string
Describe(const Explanation& explanation)
{
    const auto& [name, unit, value, usual, low, high, share, server, observers] = explanation;
    if (name == "silence" && std::isnan(share) && server != 0 && !std::isnan(value))
    {
        return Format("{} did not hear {} for {}, usually at most {}",
                      observers.empty() ? "the others" : ListServers(observers),
                      server,
                      WithUnit(value, unit),
                      WithUnit(high, unit));
    }
    const bool isUnconfirmed = std::isnan(share) && !std::isnan(usual) && !observers.empty();
    const int more = std::isnan(value + usual) ? 0 : DecimalsToDiffer(value, usual);
    return name + (std::isnan(value) ? "" : " " + WithUnit(value, unit, more)) +
           (std::isnan(usual) ? "" : ", usually " + WithUnit(usual, unit, more)) +
           (observers.empty() ? "" : ", seen by " + ListServers(observers)) +
           (isUnconfirmed ? " (unusual, but not confirmed by the model)" : "");
}

bool
IsScored(const Incident& incident)
{
    return incident.detail == Incident::Detail::NONE &&
           (HasCause(incident.failureClass) || incident.failureClass == FailureClass::BYZANTINE);
}

bool
Shows(Path path, const Incident& incident)
{
    return path.from == incident.server || incident.paths.contains(path);
}

std::string
DescribeTimeLeft(const Incident& incident)
{
    if (!incident.timeLeft)
    {
        return "";
    }
    const auto seconds = std::chrono::round<std::chrono::seconds>(*incident.timeLeft).count();
    return FailureCauseName(incident.cause) +
           (incident.cause == FailureCause::MEMORY ? ", empty in " : ", exhausted in ") +
           std::to_string(seconds) + " s at this rate";
}

} // namespace ns3::neural
