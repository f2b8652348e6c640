// SPDX-License-Identifier: MIT
#include "network-layout.h"

#include "model/codec/format.h"

#include "ns3/channel-list.h"
#include "ns3/csma-channel.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/mobility-model.h"
#include "ns3/node-list.h"
#include "ns3/point-to-point-channel.h"
#include "ns3/pointer.h"
#include "ns3/simple-channel.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ns3
{

namespace
{

/** Of the circle of a network without positions. */
constexpr double USUAL_RADIUS = 40;

using Neighbours = std::vector<std::vector<std::size_t>>; //!< by the index of a symbol

/** @return the type of a Wi-Fi device's MAC, or of any other device */
std::string
RoleOfDevice(Ptr<NetDevice> device)
{
    PointerValue mac;
    const bool hasMac = device->GetAttributeFailSafe("Mac", mac) && mac.GetObject();
    return (hasMac ? mac.GetObject()->GetInstanceTypeId() : device->GetInstanceTypeId()).GetName();
}

std::string
LabelOfNode(Ptr<Node> node)
{
    static const std::map<std::string, std::string> words{{"ns3::ApWifiMac", "access-point"},
                                                          {"ns3::BridgeNetDevice", "switch"},
                                                          {"ns3::LteEnbNetDevice", "eNodeB"}};
    const bool hasIp = node->GetObject<Ipv4>() || node->GetObject<Ipv6>();
    std::string word = hasIp && node->GetNDevices() > 2 ? "router" : "node"; // one is the loopback
    for (uint32_t i = 0; i < node->GetNDevices(); ++i)
    {
        if (const auto known = words.find(RoleOfDevice(node->GetDevice(i))); known != words.end())
        {
            word = known->second;
        }
    }
    return Format("{}-{}", word, node->GetId());
}

void
AddLinks(Ptr<Channel> channel,
         const std::map<Ptr<Node>, std::size_t>& indexOf,
         NetworkLayout& layout)
{
    const bool isWire = DynamicCast<PointToPointChannel>(channel) ||
                        DynamicCast<CsmaChannel>(channel) || DynamicCast<SimpleChannel>(channel);
    std::vector<std::size_t> ends;
    std::vector<std::size_t> accessPoints;
    for (std::size_t i = 0; i < channel->GetNDevices(); ++i)
    {
        const Ptr<NetDevice> device = channel->GetDevice(i);
        if (!device || !device->GetNode())
        {
            continue;
        }
        const std::string role = RoleOfDevice(device);
        if (isWire || role == "ns3::StaWifiMac")
        {
            ends.push_back(indexOf.at(device->GetNode()));
        }
        else if (role == "ns3::ApWifiMac")
        {
            accessPoints.push_back(indexOf.at(device->GetNode()));
        }
    }
    if (isWire ? ends.size() < 2 : accessPoints.size() != 1)
    {
        return; // stations may change between several access points
    }
    if (isWire && ends.size() > 2)
    {
        layout.symbols.push_back({nullptr, "bus", {}});
    }
    const std::size_t hub = !isWire           ? accessPoints[0]
                            : ends.size() > 2 ? layout.symbols.size() - 1
                                              : ends[0];
    for (const std::size_t end : ends)
    {
        if (end != hub)
        {
            layout.links.insert(std::minmax(hub, end));
        }
    }
}

/** @return the lowest and the highest corner of the symbols */
std::pair<Vector, Vector>
BoundsOf(const NetworkLayout& layout, const std::vector<std::size_t>& indices)
{
    Vector low = layout.symbols[indices.front()].position;
    Vector high = low;
    for (const std::size_t index : indices)
    {
        const Vector& at = layout.symbols[index].position;
        low = {std::min(low.x, at.x), std::min(low.y, at.y), 0};
        high = {std::max(high.x, at.x), std::max(high.y, at.y), 0};
    }
    return {low, high};
}

/** The first one is at the top. */
void
PlaceOnCircle(const std::vector<std::size_t>& indices,
              const Vector& centre,
              double radius,
              NetworkLayout& layout)
{
    for (std::size_t i = 0; i < indices.size(); ++i)
    {
        const double angle =
            2 * M_PI * static_cast<double>(i) / static_cast<double>(indices.size());
        layout.symbols[indices[i]].position = {centre.x + radius * std::sin(angle),
                                               centre.y - radius * std::cos(angle),
                                               0};
    }
}

/** Moves each symbol to the mean of its neighbours, and then parts those that coincide. */
void
PlaceBetweenNeighbours(const std::vector<std::size_t>& indices,
                       const Neighbours& neighbours,
                       double gap,
                       NetworkLayout& layout)
{
    constexpr int ROUNDS = 200;
    for (int round = 0; round < ROUNDS; ++round)
    {
        for (const std::size_t index : indices)
        {
            Vector sum;
            for (const std::size_t neighbour : neighbours[index])
            {
                sum = sum + layout.symbols[neighbour].position;
            }
            const auto count = static_cast<double>(neighbours[index].size());
            layout.symbols[index].position = {sum.x / count, sum.y / count, 0};
        }
    }
    for (const std::size_t index : indices)
    {
        NetworkLayout::Symbol& symbol = layout.symbols[index];
        const auto coincides = [&](const NetworkLayout::Symbol& other) {
            return &other != &symbol && CalculateDistance(other.position, symbol.position) < gap;
        };
        while (std::ranges::any_of(layout.symbols, coincides))
        {
            symbol.position.y += gap;
        }
    }
}

/** Hosts and other ends of the network stand on a circle, and what joins them stands inside. */
void
PlaceSymbols(std::size_t hosts, NetworkLayout& layout)
{
    Neighbours neighbours(layout.symbols.size());
    for (const auto& [a, b] : layout.links)
    {
        neighbours[a].push_back(b);
        neighbours[b].push_back(a);
    }
    std::vector<std::size_t> all;
    std::vector<std::size_t> located;
    std::vector<std::size_t> outer;
    std::vector<std::size_t> inner;
    for (std::size_t index = 0; index < layout.symbols.size(); ++index)
    {
        NetworkLayout::Symbol& symbol = layout.symbols[index];
        const auto mobility = symbol.node ? symbol.node->GetObject<MobilityModel>() : nullptr;
        symbol.position = mobility ? mobility->GetPosition() : Vector();
        (mobility                                        ? located
         : index < hosts || neighbours[index].size() < 2 ? outer
                                                         : inner)
            .push_back(index);
        all.push_back(index);
    }
    double radius = USUAL_RADIUS;
    Vector centre(1.25 * radius, 1.25 * radius, 0);
    if (!located.empty()) // the circle then stands to their right
    {
        const auto [low, high] = BoundsOf(layout, located);
        radius = std::max({high.x - low.x, high.y - low.y, 2.0}) / 2;
        centre = {high.x + 1.5 * radius, (low.y + high.y) / 2, 0};
    }
    // Hosts of one switch or router stand side by side.
    const auto switchOf = [&](std::size_t index) {
        return neighbours[index].size() == 1 ? neighbours[index][0] : 0;
    };
    std::ranges::stable_sort(outer, [&](std::size_t a, std::size_t b) {
        return switchOf(a) < switchOf(b);
    });
    PlaceOnCircle(outer, centre, radius, layout);
    PlaceBetweenNeighbours(inner, neighbours, radius / 6, layout);
    const auto [low, high] = BoundsOf(layout, all);
    layout.extent = std::max({high.x - low.x, high.y - low.y, 2 * radius});
}

} // namespace

NetworkLayout
LayOutNetwork(const ConsensusTopology& topology)
{
    NetworkLayout layout;
    std::map<Ptr<Node>, std::size_t> indexOf;
    for (uint32_t id = 1; id <= topology.HostCount(); ++id)
    {
        indexOf[topology.Host(id)] = layout.symbols.size();
        layout.symbols.push_back({topology.Host(id), topology.HostName(id), {}});
    }
    for (auto node = NodeList::Begin(); node != NodeList::End(); ++node)
    {
        if (indexOf.emplace(*node, layout.symbols.size()).second)
        {
            layout.symbols.push_back({*node, LabelOfNode(*node), {}});
        }
    }
    for (auto channel = ChannelList::Begin(); channel != ChannelList::End(); ++channel)
    {
        AddLinks(*channel, indexOf, layout);
    }
    PlaceSymbols(topology.HostCount(), layout);
    return layout;
}

} // namespace ns3
