// SPDX-License-Identifier: MIT
// An incident in words.

#include "cluster-diagnosis.h"
#include "model/codec/text-values.h"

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
    return codec::Join(names) + " and " + std::to_string(all - names.size()) + " more";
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

std::string
ListLinks(const std::set<Link>& links)
{
    std::vector<std::string> names;
    names.reserve(links.size());
    for (const auto& [low, high] : links)
    {
        names.push_back(std::to_string(low) + "-" + std::to_string(high));
    }
    return (links.size() == 1 ? "link " : "links ") + ShortList(names);
}

/** Names two sides if the links are exactly those between them. */
std::string
DescribeCut(const std::set<Link>& links)
{
    std::map<uint32_t, std::set<uint32_t>> cutFrom;
    for (const auto& [low, high] : links)
    {
        cutFrom[low].insert(high);
        cutFrom[high].insert(low);
    }
    std::set<std::set<uint32_t>> sides;
    for (const auto& [server, others] : cutFrom)
    {
        sides.insert(others);
    }
    if (sides.size() != 2)
    {
        return ListLinks(links) + " cut";
    }
    std::set<uint32_t> smaller = *sides.begin();
    std::set<uint32_t> larger = *sides.rbegin();
    if (smaller.size() > larger.size())
    {
        smaller.swap(larger);
    }
    return ListServers(smaller) + " cut off from " + ListServers(larger);
}

} // namespace

std::string
Describe(const Incident& incident)
{
    const std::string subject =
        incident.server != 0 ? std::to_string(incident.server) : ListLinks(incident.links);
    const std::string cause = incident.cause == FailureCause::NONE || incident.server == 0
                                  ? ""
                                  : ": " + FailureCauseName(incident.cause);
    switch (incident.failureClass)
    {
    case FailureClass::PARTITIONED:
        return DescribeCut(incident.links);
    case FailureClass::PRE_FAILURE:
        return subject + " about to crash" + cause;
    case FailureClass::BYZANTINE:
        return subject + (incident.isProven ? " byzantine, with proof" : " byzantine");
    default:
        return subject + " " + detection::FailureClassName(incident.failureClass) + cause;
    }
}

} // namespace ns3::neural
