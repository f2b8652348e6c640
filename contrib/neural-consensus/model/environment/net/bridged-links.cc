// SPDX-License-Identifier: MIT
#include "bridged-links.h"

#include "radio-links.h"

#include "ns3/bridge-net-device.h"
#include "ns3/channel.h"

#include <algorithm>
#include <set>

namespace ns3
{

namespace
{

using Segments = std::set<Ptr<Channel>>;

Segments
SegmentsOf(Ptr<NetDevice> device)
{
    const auto bridge = DynamicCast<BridgeNetDevice>(device);
    Segments segments{ChannelOf(device)};
    for (uint32_t i = 0; bridge && i < bridge->GetNBridgePorts(); ++i)
    {
        segments.insert(ChannelOf(bridge->GetBridgePort(i)));
    }
    return segments;
}

bool
AreJoined(Ptr<NetDevice> from, Ptr<NetDevice> to, std::vector<Ptr<NetDevice>> bridges)
{
    Segments reached = SegmentsOf(from);
    const auto isReached = [&reached](Ptr<NetDevice> device) {
        const Segments own = SegmentsOf(device);
        return std::find_first_of(own.begin(), own.end(), reached.begin(), reached.end()) !=
               own.end();
    };
    while (!isReached(to))
    {
        const auto next = std::ranges::find_if(bridges, isReached);
        if (next == bridges.end())
        {
            return false;
        }
        reached.merge(SegmentsOf(*next));
        bridges.erase(next);
    }
    return true;
}

} // namespace

bool
AreSeparated(Ptr<NetDevice> from, Ptr<NetDevice> to, const std::vector<Ptr<NetDevice>>& bridges)
{
    std::vector<Ptr<NetDevice>> up = bridges;
    std::erase_if(up, &IsHostDown);
    return up.size() < bridges.size() && !AreJoined(from, to, up) && AreJoined(from, to, bridges);
}

} // namespace ns3
