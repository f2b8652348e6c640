// SPDX-License-Identifier: MIT
#include "registered-topologies.h"

#include "model/environment/net/host-id.h"

#include <algorithm>
#include <cctype>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

using Registry = std::vector<std::pair<std::string, TopologyFactory>>;

Registry&
Registered()
{
    static Registry registry;
    return registry;
}

Registry::const_iterator
FindRegistered(const std::string& name)
{
    return std::ranges::find_if(Registered(),
                                [&](const auto& entry) { return entry.first == name; });
}

/** Calls a function with the name and the value of each option that a topology has to apply. */
template <typename Visit>
void
ForEachTopologyOption(const TopologyOptions& options, const Visit& visit)
{
    visit("link-rate", options.linkRate);
    visit("link-delay", options.linkDelay);
    visit("radios", options.radios);
    visit("distance", options.distanceMetres);
    visit("background-load", options.backgroundLoad);
    visit("tcp-flows", options.tcpFlows);
    visit("queue-disc", options.queueDisc);
}

} // namespace

void
RegisterTopology(const std::string& name, TopologyFactory build)
{
    // Others would make it the name of a file, or of wan with regions.
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    if (name.empty() || !std::ranges::all_of(name, isPlain))
    {
        throw std::invalid_argument("topology \"" + name +
                                    "\": expected a name of letters, digits, '-' and '_'");
    }
    const std::vector<std::string>& builtIn = TopologyNames();
    if (IsRegisteredTopology(name) || std::ranges::contains(builtIn, name))
    {
        throw std::invalid_argument("topology \"" + name + "\" exists: expected another name");
    }
    Registered().emplace_back(name, std::move(build));
}

std::vector<std::string>
RegisteredTopologyNames()
{
    std::vector<std::string> names;
    for (const auto& [name, build] : Registered())
    {
        names.push_back(name);
    }
    return names;
}

bool
IsRegisteredTopology(const std::string& name)
{
    return FindRegistered(name) != Registered().end();
}

ConsensusTopology
BuildRegisteredTopology(const TopologyOptions& options)
{
    options.impairment.Validate();
    ForEachTopologyOption(options, [](const char*, const auto& option) { option.MarkUnread(); });
    ConsensusTopology topology = FindRegistered(options.name)->second(options);
    if (topology.Servers().GetN() != options.servers)
    {
        const std::string made = std::to_string(topology.Servers().GetN());
        throw std::invalid_argument("topology " + options.name + " has made " + made +
                                    " servers: expected options.servers, which is " +
                                    std::to_string(options.servers) + ", or --nodes=" + made);
    }
    for (uint32_t id = 1; id <= topology.HostCount() && !options.impairment.IsNeutral(); ++id)
    {
        const Ptr<HostNetwork> network = HostNetworkOf(topology.Host(id));
        if (!network->IsBuilt()) // whose builder has done so
        {
            network->SetNetworkImpairment(options.impairment);
        }
    }
    return topology;
}

std::vector<std::string>
IgnoredOptions(const TopologyOptions& options, const ConsensusTopology& topology)
{
    std::vector<std::string> names;
    ForEachTopologyOption(options, [&names](const char* name, const auto& option) {
        if (option.IsIgnored())
        {
            names.emplace_back(name);
        }
    });
    if (options.random && topology.Parameters().empty()) // which lists all that was drawn
    {
        names.emplace_back("random-network");
    }
    return names;
}

} // namespace ns3
