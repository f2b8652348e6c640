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
    return std::find_if(Registered().begin(), Registered().end(), [&](const auto& entry) {
        return entry.first == name;
    });
}

} // namespace

void
RegisterTopology(const std::string& name, TopologyFactory build)
{
    // Others would make it the name of a file, or of wan with regions.
    const auto isPlain = [](unsigned char c) { return std::isalnum(c) || c == '-' || c == '_'; };
    if (name.empty() || !std::all_of(name.begin(), name.end(), isPlain))
    {
        throw std::invalid_argument("topology \"" + name +
                                    "\": expected a name of letters, digits, '-' and '_'");
    }
    const std::vector<std::string>& builtIn = TopologyNames();
    if (IsRegisteredTopology(name) || std::count(builtIn.begin(), builtIn.end(), name) > 0)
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

} // namespace ns3
