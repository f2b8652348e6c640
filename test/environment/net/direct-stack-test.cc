// SPDX-License-Identifier: MIT
// The same sockets on both stacks, in situations that clusters rarely get into.
#include "support/simulation-test.h"

#include "ns3/config.h"
#include "ns3/consensus-topology.h"
#include "ns3/host-network.h"
#include "ns3/inet-socket-address.h"
#include "ns3/packet.h"
#include "ns3/queue-size.h"
#include "ns3/socket.h"
#include "ns3/udp-socket-factory.h"

#include <map>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{

namespace
{

/** Four hosts with links of 8 Mbit/s, on which a byte takes a microsecond. */
class BothStacks : public SimulationTest
{
  protected:
    static constexpr uint16_t PORT = 7;

    struct Outcome
    {
        /** Nanoseconds, receiver, sender and bytes of each datagram that arrived. */
        std::vector<std::tuple<int64_t, uint32_t, uint32_t, uint32_t>> arrivals;
        std::map<std::string, int> losses; //!< that senders traced, by reason
    };

    /** @return what came of a timeline on ns-3's stack, after checking that of the direct one */
    Outcome Compare(const char* topology, const std::function<void()>& timeline)
    {
        Outcome reference = Play(topology, TopologyOptions::Stack::IP, timeline);
        const Outcome direct = Play(topology, TopologyOptions::Stack::DIRECT, timeline);
        EXPECT_EQ(direct.arrivals, reference.arrivals);
        EXPECT_EQ(direct.losses, reference.losses);
        return reference;
    }

    void Send(Time time,
              uint32_t from,
              uint32_t to,
              uint32_t bytes,
              int count = 1,
              uint16_t port = PORT)
    {
        At(time, [this, from, to, bytes, count, port] {
            for (int i = 0; i < count; ++i)
            {
                const InetSocketAddress address(Network(from)->AddressOf(to), port);
                m_sockets[from]->SendTo(Create<Packet>(bytes), 0, address);
            }
        });
    }

    Ptr<HostNetwork> Network(uint32_t host) const
    {
        return m_topology.Host(host)->GetObject<HostNetwork>();
    }

    Ptr<Socket> Open(uint32_t host) const
    {
        return Socket::CreateSocket(m_topology.Host(host), UdpSocketFactory::GetTypeId());
    }

    NetemParameters m_impairment;

  private:
    Outcome Play(const char* topology,
                 TopologyOptions::Stack stack,
                 const std::function<void()>& timeline)
    {
        TopologyOptions options;
        options.name = topology;
        options.servers = 4;
        options.clients = 0;
        options.linkRate = DataRate("8Mbps");
        options.impairment = m_impairment;
        options.stack = stack;
        m_topology = BuildTopology(options);
        m_topology.AssignStreams(1);
        Outcome outcome;
        for (uint32_t host = 1; host <= options.servers; ++host)
        {
            m_sockets[host] = Open(host);
            m_sockets[host]->Bind(InetSocketAddress(Ipv4Address::GetAny(), PORT));
            m_sockets[host]->SetRecvCallback(Callback<void, Ptr<Socket>>([&, host](
                                                                             Ptr<Socket> socket) {
                Address source;
                const uint32_t bytes = socket->RecvFrom(source)->GetSize();
                const uint32_t from =
                    Network(host)->HostOf(InetSocketAddress::ConvertFrom(source).GetIpv4());
                outcome.arrivals.emplace_back(Simulator::Now().GetNanoSeconds(), host, from, bytes);
            }));
            Network(host)->TraceConnectWithoutContext(
                "Lost",
                Callback<void, uint32_t, uint32_t, Ptr<const QueueDiscItem>, const char*>(
                    [&](uint32_t, uint32_t, Ptr<const QueueDiscItem>, const char* reason) {
                        ++outcome.losses[reason];
                    }));
        }
        timeline();
        RunUntil(Seconds(1000));
        m_sockets.clear();
        Simulator::Destroy();
        return outcome;
    }

    ConsensusTopology m_topology;
    std::map<uint32_t, Ptr<Socket>> m_sockets;
};

} // namespace

TEST_F(BothStacks, AFullQueueOfARouterOrSwitchDropsWhatComes)
{
    for (const char* topology : {"star", "lan"})
    {
        const Outcome outcome = Compare(topology, [this] {
            Send(Seconds(1), 1, 4, 1000, 1500);
            Send(Seconds(1.0001), 2, 4, 900, 1500);
        });
        EXPECT_GT(outcome.arrivals.size(), 2000U);
        EXPECT_LT(outcome.arrivals.size(), 3000U);
    }
}

TEST_F(BothStacks, AHostHoldsWhatItsDeviceAndItsQueueDiscHaveRoomFor)
{
    Config::SetDefault("ns3::NetemQueueDisc::MaxSize", QueueSizeValue(QueueSize("200p")));
    Outcome outcome = Compare("mesh", [this] { Send(Seconds(1), 1, 2, 100, 1500); });
    Config::SetDefault("ns3::NetemQueueDisc::MaxSize", QueueSizeValue(QueueSize("100000p")));
    EXPECT_EQ(outcome.arrivals.size(), 1 + 1000 + 200U);
    EXPECT_EQ(outcome.losses[NetemQueueDisc::LIMIT], 299);
}

TEST_F(BothStacks, WhatHasNotLeftDiesWithItsSender)
{
    for (const int delayMs : {0, 30, 300})
    {
        m_impairment.delay = MilliSeconds(delayMs);
        const Outcome outcome = Compare("star", [this] {
            Send(Seconds(1), 1, 2, 970, 1200);
            At(Seconds(1.1005), [this] { Network(1)->SetDown(true); });
            Send(Seconds(2), 1, 2, 1);
            Send(Seconds(2), 2, 1, 2);
            At(Seconds(3), [this] { Network(1)->SetDown(false); });
            Send(Seconds(4), 1, 2, 3);
        });
        EXPECT_NEAR(outcome.arrivals.size(), 102, 1) << "one a millisecond, and the last one";
    }
}

TEST_F(BothStacks, AClosedPortIsRefusedByIcmpWhichTakesItsTimeOnTheLink)
{
    const auto arrivalAfterSendingTo = [this](uint16_t port) {
        const Outcome outcome = Compare("mesh", [this, port] {
            Send(Seconds(1), 1, 2, 70, 1, port); // arrives after 1.1 ms
            Send(MicroSeconds(1001110), 2, 1, 70);
        });
        return std::get<0>(outcome.arrivals.back());
    };
    EXPECT_NEAR(arrivalAfterSendingTo(PORT + 1) - arrivalAfterSendingTo(PORT), 48000, 2);
}

TEST_F(BothStacks, ADatagramNeedsAllItsFragmentsAndMayArriveTwice)
{
    m_impairment.loss = 0.1;
    m_impairment.duplicate = 0.5;
    m_impairment.reorder = 0.2;
    m_impairment.jitter = MilliSeconds(1);
    const Outcome outcome = Compare("dumbbell", [this] {
        for (int second = 1; second <= 100; ++second) // longer than fragments are kept
        {
            Send(Seconds(second), 1, 2, 1473 + 100 * second);
            Send(Seconds(second), 2, 1, 1472);
        }
    });
    std::map<uint32_t, int> arrivals;
    for (const auto& arrival : outcome.arrivals)
    {
        ++arrivals[std::get<1>(arrival)];
    }
    EXPECT_GT(arrivals[1], 110);
    EXPECT_LT(arrivals[2], 90);
}

TEST_F(BothStacks, ASwitchFloodsFramesForHostsThatItHasNotHeardForFiveMinutes)
{
    const Outcome outcome = Compare("lan", [this] {
        Send(Seconds(0.5), 2, 1, 1);
        for (const int second : {1, 400})
        {
            Send(Seconds(second), 1, 2, 972);
            Send(Seconds(second + 0.001), 3, 4, 72);
        }
    });
    std::vector<int64_t> delays;
    for (const auto& [time, receiver, sender, bytes] : outcome.arrivals)
    {
        if (receiver == 4)
        {
            delays.push_back(time % 1000000000);
        }
    }
    ASSERT_EQ(delays.size(), 2U);
    EXPECT_NEAR(delays[1] - delays[0], 900000, 2);
}

TEST_F(BothStacks, SocketsConnectAndReachTheirOwnHostAndRefuseWhatUdpRefuses)
{
    const Outcome outcome = Compare("star", [this] {
        Send(Seconds(1), 1, 1, 5000);
        At(Seconds(2), [this] {
            const Ptr<Socket> socket = Open(1);
            EXPECT_EQ(socket->Send(Create<Packet>(1)), -1);
            EXPECT_EQ(socket->GetErrno(), Socket::ERROR_NOTCONN);
            EXPECT_EQ(socket->Bind(InetSocketAddress(Ipv4Address::GetAny(), PORT)), -1);
            EXPECT_EQ(socket->Connect(InetSocketAddress(Network(1)->AddressOf(2), PORT)), 0);
            EXPECT_EQ(socket->Send(Create<Packet>(65508)), -1);
            EXPECT_EQ(socket->GetErrno(), Socket::ERROR_MSGSIZE);
            EXPECT_EQ(socket->Send(Create<Packet>(65507)), 65507);
        });
    });
    EXPECT_EQ(outcome.arrivals.size(), 2U);
}

} // namespace ns3
