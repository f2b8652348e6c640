// SPDX-License-Identifier: MIT
// Waits in the queues of nodes that ns-3's own helpers have built.
#include "model/environment/net/queue-waits.h"

#include "ns3/csma-helper.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/internet-stack-helper.h"
#include "ns3/ipv4-address-helper.h"
#include "ns3/ipv6-address-helper.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/udp-socket-factory.h"

#include <gtest/gtest.h>
#include <vector>

namespace
{

using namespace ns3;

constexpr uint16_t PORT = 9001;

/** @return a link of 1 Mbit/s. Its devices hold two packets, so most wait in ns-3's queue disc. */
NetDeviceContainer
ThinLink(const NodeContainer& nodes, bool isBus)
{
    if (isBus)
    {
        CsmaHelper bus;
        bus.SetChannelAttribute("DataRate", StringValue("1Mbps"));
        bus.SetQueue("ns3::DropTailQueue<Packet>", "MaxSize", StringValue("2p"));
        return bus.Install(nodes);
    }
    PointToPointHelper wire;
    wire.SetDeviceAttribute("DataRate", StringValue("1Mbps"));
    wire.SetQueue("ns3::DropTailQueue<Packet>", "MaxSize", StringValue("2p"));
    return wire.Install(nodes);
}

/** @return the waits of over 15 ms, if eight packets that take 10 ms each are sent at once */
std::vector<QueueWait>
WaitsOfABurst(bool isBus, bool isIpv6)
{
    const NodeContainer nodes(2);
    InternetStackHelper().Install(nodes);
    const NetDeviceContainer devices = ThinLink(nodes, isBus);
    Address receiver;
    if (isIpv6)
    {
        Ipv6AddressHelper addresses("2001:db8::", 64);
        receiver = Inet6SocketAddress(addresses.Assign(devices).GetAddress(1, 1), PORT);
    }
    else
    {
        Ipv4AddressHelper addresses("10.7.0.0", "255.255.255.0");
        receiver = InetSocketAddress(addresses.Assign(devices).GetAddress(1), PORT);
    }
    std::vector<QueueWait> waits;
    WatchQueueWaits(MilliSeconds(15), [&waits](const QueueWait& wait) {
        if (wait.wait > MilliSeconds(15)) // such large packets load the link, so all are told
        {
            waits.push_back(wait);
        }
    });
    const Ptr<Socket> socket = Socket::CreateSocket(nodes.Get(0), UdpSocketFactory::GetTypeId());
    const Ptr<Socket> sink = Socket::CreateSocket(nodes.Get(1), UdpSocketFactory::GetTypeId());
    // Without it, ICMP errors would take a part of the bus.
    sink->Bind(isIpv6 ? Address(Inet6SocketAddress(Ipv6Address::GetAny(), PORT))
                      : Address(InetSocketAddress(Ipv4Address::GetAny(), PORT)));
    const auto send = [&] { socket->SendTo(Create<Packet>(1200), 0, receiver); };
    Simulator::Schedule(Seconds(3), send); // finds the neighbour
    for (int i = 0; i < 8; ++i)
    {
        Simulator::Schedule(Seconds(4), send);
    }
    Simulator::Stop(Seconds(5));
    Simulator::Run();
    Simulator::Destroy();
    return waits;
}

} // namespace

TEST(QueueWaits, AreThoseOfTheQueueDiscAndTheDeviceTogether)
{
    for (const auto& [isBus, isIpv6] :
         {std::pair(false, false), {false, true}, {true, false}, {true, true}})
    {
        SCOPED_TRACE(testing::Message() << "bus " << isBus << ", IPv6 " << isIpv6);
        const std::vector<QueueWait> waits = WaitsOfABurst(isBus, isIpv6);
        ASSERT_EQ(waits.size(), 6U);
        EXPECT_NEAR(waits.front().wait.GetSeconds(), 0.02, 0.002);
        EXPECT_NEAR(waits.back().wait.GetSeconds(), 0.07, 0.003);
        EXPECT_EQ(waits.back().port, PORT);
        EXPECT_EQ(waits.back().bytes, isIpv6 ? 1248U : 1228U);
        EXPECT_EQ(Ipv6Address::IsMatchingType(waits.back().destination), isIpv6);
    }
}
