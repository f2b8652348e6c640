// SPDX-License-Identifier: MIT
#include "cross-traffic.h"

#include "core-network.h"
#include "model/environment/net/tcp-downloads.h"

#include "ns3/background-traffic.h"
#include "ns3/csma-helper.h"
#include "ns3/double.h"
#include "ns3/ipv4-interface-container.h"
#include "ns3/neighbor-cache-helper.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

namespace
{

constexpr int64_t DOWNLOAD_STREAM = TopologyDraw::STREAM + 1000;
constexpr int64_t BURST_STREAMS = DOWNLOAD_STREAM + 1;

constexpr uint32_t DATAGRAM_BYTES = 1400;
constexpr uint32_t PPP_FRAME_BYTES = DATAGRAM_BYTES + 30;
constexpr uint32_t ETHERNET_FRAME_BYTES = DATAGRAM_BYTES + 58; // with the gap between frames
/// In the mean: 11 ms at 100 Mbit/s, and 0.57 s at 2 Mbit/s.
constexpr int DATAGRAMS_PER_BURST = 100;

/** A host outside of the cluster. */
struct Outsider
{
    Ptr<Node> node;
    Ipv4Address address;
};

/** @return what the user has given, or 0. Only a given value is recorded, and none is random. */
double
Given(ConsensusTopologyBuilder& builder, const std::string& name, std::optional<double> value)
{
    return value ? builder.Draw().Number(name, {0, 0, 0}, value) : 0.0;
}

/** @param number of the host's network, 10.1.NUMBER.0/30; even ones are at the first router */
Outsider
AttachOutsider(const Bottleneck& bottleneck, uint32_t number)
{
    const Bottleneck::End& near = bottleneck.ends[number % 2];
    const Bottleneck::End& far = bottleneck.ends[1 - number % 2];
    const uint32_t network = Ipv4Address("10.1.0.0").Get() + (number << 8);
    Outsider host{ConsensusTopologyBuilder::MakeOutsider(), Ipv4Address(network + 1)};
    const Ipv4Address gateway(network + 2);
    // Faster than the bottleneck at any rate, so that the queue forms there.
    const DataRate rate(10 * bottleneck.rate.GetBitRate());
    const NetDeviceContainer link =
        PointToPointLinks(rate, MicroSeconds(100)).Install(host.node, near.router);
    const uint32_t interface =
        ConsensusTopologyBuilder::AddInterface(link.Get(0), host.address, LINK_MASK);
    ConsensusTopologyBuilder::AddInterface(link.Get(1), gateway, LINK_MASK);
    RoutingOf(host.node)->SetDefaultRoute(gateway, interface);
    RoutingOf(far.router)
        ->AddNetworkRouteTo(Ipv4Address(network), LINK_MASK, near.address, far.interface);
    return host;
}

/**
 * Lets two hosts send bursts to each other.
 * @param spacing of the datagrams in a burst
 * @param share of the time that the bursts of each host take
 * @return the number of streams used
 */
int64_t
ExchangeBursts(const std::array<Outsider, 2>& hosts, Time spacing, double share, int64_t stream)
{
    spacing = std::max(spacing, NanoSeconds(1));
    const auto bitsPerSecond = std::ceil(8 * DATAGRAM_BYTES / spacing.GetSeconds());
    int64_t used = 0;
    for (uint32_t i = 0; i < 2; ++i)
    {
        const auto traffic = CreateObject<BackgroundTraffic>();
        traffic->SetAttribute("Rate", DataRateValue(static_cast<uint64_t>(bitsPerSecond)));
        traffic->SetAttribute("Load", DoubleValue(share));
        traffic->SetAttribute("MeanBurst", TimeValue(DATAGRAMS_PER_BURST * spacing));
        traffic->SetAttribute("PacketSize", UintegerValue(DATAGRAM_BYTES));
        traffic->SetPeers({hosts[1 - i].address});
        used += traffic->AssignTrafficStreams(stream + used);
        hosts[i].node->AddApplication(traffic);
    }
    return used;
}

/** @return ns-3's default of 128 KiB, or more where one download needs that to build a queue */
uint32_t
WindowBytes(const Bottleneck& bottleneck)
{
    const double roundTripSeconds = 2 * bottleneck.delay.GetSeconds() + 0.0004;
    const double inFlight = roundTripSeconds * bottleneck.rate.GetBitRate() / 8;
    return static_cast<uint32_t>(std::clamp<double>(2 * inFlight, 128 << 10, 256 << 20));
}

} // namespace

void
AddCrossTraffic(ConsensusTopologyBuilder& builder, const Bottleneck& bottleneck)
{
    if (const double flows = Given(builder, "tcp_flows", builder.Options().tcpFlows); flows > 0)
    {
        const Outsider sender = AttachOutsider(bottleneck, 0);
        const Outsider receiver = AttachOutsider(bottleneck, 1);
        sender.node->AddApplication(
            CreateObject<TcpDownloads>(TcpDownloads::Settings{receiver.node,
                                                              receiver.address,
                                                              flows,
                                                              WindowBytes(bottleneck),
                                                              DOWNLOAD_STREAM}));
    }
    // Two pairs share the load at the bottleneck's own rate. A queue grows while both send.
    const double load = Given(builder, "background_load", builder.Options().backgroundLoad);
    int64_t stream = BURST_STREAMS;
    for (uint32_t pair = 1; pair <= 2 && load > 0; ++pair)
    {
        stream += ExchangeBursts(
            {AttachOutsider(bottleneck, 2 * pair), AttachOutsider(bottleneck, 2 * pair + 1)},
            bottleneck.rate.CalculateBytesTxTime(PPP_FRAME_BYTES),
            load / 2,
            stream);
    }
}

void
AddCrossTraffic(ConsensusTopologyBuilder& builder, Ptr<CsmaChannel> bus)
{
    const double load = Given(builder, "background_load", builder.Options().backgroundLoad);
    if (load == 0)
    {
        return;
    }
    CsmaHelper csma;
    csma.SetQueue("ns3::DropTailQueue<Packet>", "MaxSize", StringValue(DEVICE_QUEUE_SIZE));
    std::array<Outsider, 2> hosts;
    Ipv4InterfaceContainer interfaces;
    int64_t stream = BURST_STREAMS;
    for (uint32_t i = 0; i < 2; ++i)
    {
        Outsider& host = hosts[i];
        host = {ConsensusTopologyBuilder::MakeOutsider(),
                Ipv4Address(Ipv4Address("10.1.0.1").Get() + i)};
        const NetDeviceContainer device = csma.Install(host.node, bus);
        stream += csma.AssignStreams(device, stream);
        interfaces.Add(
            host.node->GetObject<Ipv4>(),
            ConsensusTopologyBuilder::AddInterface(device.Get(0), host.address, LINK_MASK));
    }
    NeighborCacheHelper().PopulateNeighborCache(interfaces);
    // ns-3's bus stays busy until a frame has propagated. Each host takes half of it, since one
    // that sends without gaps locks all others out.
    const Time busy =
        bus->GetDataRate().CalculateBytesTxTime(ETHERNET_FRAME_BYTES) + bus->GetDelay();
    ExchangeBursts(hosts, 2 * busy, load, stream);
}

} // namespace ns3
