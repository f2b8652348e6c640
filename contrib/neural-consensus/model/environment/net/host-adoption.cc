// SPDX-License-Identifier: MIT
#include "host-adoption.h"

#include "host-directory.h"
#include "model/codec/format.h"

#include "ns3/node-list.h"

#include <algorithm>
#include <memory>
#include <stdexcept>
#include <string>

namespace ns3
{

namespace
{

[[noreturn]] void
RefuseNode(Ptr<Node> node, const std::string& reason)
{
    throw std::invalid_argument(Format("node {} {}", node->GetId(), reason));
}

bool
HasAddress(Ptr<Node> node, bool ofIpv6)
{
    const std::vector<NodeAddress> addresses = AddressesOf(node);
    return std::ranges::any_of(addresses, [ofIpv6](const NodeAddress& own) {
        return !own.isLinkLocal && (own.ipv6 != nullptr) == ofIpv6;
    });
}

bool
IsOfBuiltTopology(Ptr<Node> node)
{
    const auto network = node->GetObject<HostNetwork>();
    return network && network->IsBuilt();
}

std::shared_ptr<HostDirectory>
DirectoryOf(Ptr<Node> node)
{
    const auto network = node->GetObject<HostNetwork>();
    return network ? network->GetDirectory() : nullptr;
}

/** @return the directory that some of the nodes have, or a new one */
std::shared_ptr<HostDirectory>
CommonDirectory(const NodeContainer& nodes)
{
    std::shared_ptr<HostDirectory> common;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto own = DirectoryOf(*node);
        if (own && common && own != common)
        {
            RefuseNode(*node, "is a host of another cluster: expected the nodes of one cluster");
        }
        common = own ? own : common;
    }
    const auto allHave = [&nodes](bool ofIpv6) {
        return std::all_of(nodes.Begin(), nodes.End(), [ofIpv6](Ptr<Node> node) {
            return HasAddress(node, ofIpv6);
        });
    };
    return common ? common : std::make_shared<HostDirectory>(!allHave(false) && allHave(true));
}

/** Enters a node into a directory. A network that the program has numbered keeps its id. */
void
Enter(Ptr<Node> node, HostNetwork& network, const std::shared_ptr<HostDirectory>& directory)
{
    if (network.GetHostId() == 0)
    {
        const uint32_t known = directory->IdOf(node);
        network.SetHostId(known != 0 ? known : directory->NextId());
    }
    directory->Add(network.GetHostId(), node);
    network.SetDirectory(directory);
}

void
RequireAddress(Ptr<Node> node, const HostDirectory& directory)
{
    if (IsOfBuiltTopology(node))
    {
        RefuseNode(node,
                   "is of a built topology, unlike others: expected all nodes from one place");
    }
    if (!HasAddress(node, directory.UsesIpv6()))
    {
        RefuseNode(node,
                   std::string("has no ") + (directory.UsesIpv6() ? "global IPv6" : "IPv4") +
                       " address: install InternetStackHelper, and assign IPv4 or global IPv6 "
                       "addresses to all hosts first");
    }
}

void
Adopt(const NodeContainer& nodes, bool takesRelays)
{
    if (std::all_of(nodes.Begin(), nodes.End(), &IsOfBuiltTopology))
    {
        return;
    }
    const std::shared_ptr<HostDirectory> directory = CommonDirectory(nodes);
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const bool isRelay =
            takesRelays && (*node)->GetNDevices() > 0 && AddressesOf(*node).empty();
        if (!DirectoryOf(*node) && !isRelay)
        {
            RequireAddress(*node, *directory);
        }
    }
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        if (!(*node)->GetObject<HostNetwork>())
        {
            (*node)->AggregateObject(CreateObject<HostNetwork>());
        }
        Enter(*node, *(*node)->GetObject<HostNetwork>(), directory);
    }
}

} // namespace

void
AdoptHosts(const NodeContainer& nodes)
{
    Adopt(nodes, false);
}

void
AdoptHostsOrRelays(const NodeContainer& nodes)
{
    // Where no node has an address yet, the program has forgotten to assign them.
    Adopt(nodes, std::any_of(NodeList::Begin(), NodeList::End(), [](Ptr<Node> node) {
              return !AddressesOf(node).empty();
          }));
}

Ptr<HostNetwork>
AdoptClient(Ptr<Node> node, const NodeContainer& servers)
{
    AdoptHosts(servers);
    const auto directory = servers.GetN() > 0 ? DirectoryOf(servers.Get(0)) : nullptr;
    if (!directory || !DirectoryOf(node) || DirectoryOf(node) == directory)
    {
        AdoptHosts(NodeContainer(servers, node));
        return node->GetObject<HostNetwork>();
    }
    RequireAddress(node, *directory);
    const auto view = CreateObject<HostNetwork>(); // the node has that of its first cluster
    Enter(node, *view, directory);
    return view;
}

} // namespace ns3
