// SPDX-License-Identifier: MIT
#include "protocol-registry.h"

#include "idle-cluster.h"
#include "model/codec/text-values.h"
#include "plugin-cluster.h"
#include "programs/options/option-values.h"
#include "raft-cluster.h"
#include "tendermint-cluster.h"

#include "ns3/protocol-helper.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

namespace
{

template <typename Cluster>
std::unique_ptr<ScenarioCluster>
MakeCluster(const ScenarioOptions& options, const ConsensusTopology* topology)
{
    return topology ? std::make_unique<Cluster>(options, *topology)
                    : std::make_unique<Cluster>(options);
}

template <typename Cluster>
ProtocolEntry
EntryOf(ProtocolTraits traits)
{
    return {std::move(traits), &MakeCluster<Cluster>, &Cluster::Describe};
}

} // namespace

std::vector<ProtocolEntry>
Protocols()
{
    std::vector<ProtocolEntry> protocols;
    for (const std::string& name : RegisteredProtocolNames())
    {
        protocols.push_back(EntryOf<PluginCluster>(PluginCluster::Traits(name)));
    }
    protocols.push_back(EntryOf<RaftCluster>(RaftCluster::Traits()));
    protocols.push_back(EntryOf<TendermintCluster>(TendermintCluster::Traits()));
    protocols.push_back(EntryOf<IdleCluster>(IdleCluster::Traits()));
    return protocols;
}

std::string
ProtocolNames(const std::string& option)
{
    std::vector<std::string> names;
    for (const ProtocolEntry& protocol : Protocols())
    {
        if (option.empty() || protocol.traits.options.contains(option))
        {
            names.push_back(protocol.traits.name);
        }
    }
    const std::string last = names.back();
    names.pop_back();
    return codec::Join(names) + (names.empty() ? "" : " or ") + last;
}

void
RequireOption(const ProtocolTraits& protocol, const std::string& option)
{
    if (!protocol.options.contains(option))
    {
        throw std::invalid_argument("option --" + option +
                                    ": expected --protocol=" + ProtocolNames(option));
    }
}

bool
IsProtocol(const std::string& name)
{
    const std::vector<ProtocolEntry> protocols = Protocols();
    return std::ranges::any_of(protocols, [&name](const ProtocolEntry& each) {
        return each.traits.name == name;
    });
}

ProtocolEntry
ProtocolNamed(const std::string& name)
{
    for (const ProtocolEntry& protocol : Protocols())
    {
        if (protocol.traits.name == name)
        {
            return protocol;
        }
    }
    RefuseValue("protocol", name, ProtocolNames());
}

ProtocolTraits
TraitsOf(const ScenarioOptions& options)
{
    if (!options.areReal)
    {
        return ProtocolNamed(options.protocol).traits;
    }
    ProtocolTraits real;
    real.name = real.title = options.protocol;
    real.takesAdvice = true;
    return real;
}

void
DescribeServers(Ptr<Application> server, ScenarioOptions& options)
{
    const TypeId type = server->GetInstanceTypeId();
    for (const ProtocolEntry& protocol : Protocols())
    {
        TypeId known;
        if (TypeId::LookupByNameFailSafe(protocol.traits.serverType, &known) &&
            (type == known || type.IsChildOf(known)))
        {
            options.protocol = protocol.traits.name;
            protocol.describe(server, options);
            return;
        }
    }
    throw std::invalid_argument(type.GetName() + " is a server of no known protocol: expected "
                                                 "RaftHelper, TendermintHelper or ProtocolHelper");
}

} // namespace ns3
