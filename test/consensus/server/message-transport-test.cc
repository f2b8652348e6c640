#include "ns3/config.h"
#include "ns3/consensus-topology.h"
#include "ns3/ipv4.h"
#include "ns3/message-transport.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"
#include "ns3/tcp-socket-factory.h"
#include "ns3/udp-socket-factory.h"

#include <gtest/gtest.h>
#include <memory>
#include <utility>
#include <vector>

using namespace ns3;

namespace nctest
{
namespace
{

/** Two hosts with a transport each; what the second one receives is noted. */
class RaftTransportTest : public testing::Test
{
  protected:
    void SetUp() override
    {
        TopologyOptions options;
        options.servers = 2;
        options.clients = 0;
        topology = BuildTopology(options);
        topology.AssignStreams(0);
    }

    void TearDown() override
    {
        topology = ConsensusTopology();
        Simulator::Destroy();
    }

    std::unique_ptr<MessageTransport> Open(uint32_t host,
                                           const TypeId& sockets,
                                           MessageTransport::Receiver receiver)
    {
        return MessageTransport::Open(
            {topology.Host(host), sockets, 9000, std::move(receiver), [this](const char*) {
                 ++malformed;
             }});
    }

    static Ptr<Packet> Message(uint32_t size, uint8_t seed)
    {
        std::vector<uint8_t> bytes(size);
        for (uint32_t i = 0; i < size; ++i)
        {
            bytes[i] = static_cast<uint8_t>(seed + 7 * i);
        }
        return Create<Packet>(bytes.data(), size);
    }

    static std::vector<uint8_t> BytesOf(Ptr<const Packet> packet)
    {
        std::vector<uint8_t> bytes(packet->GetSize());
        packet->CopyData(bytes.data(), bytes.size());
        return bytes;
    }

    ConsensusTopology topology;
    int malformed{0};
};

TEST_F(RaftTransportTest, AStreamKeepsMessagesWholeHoweverTheyAreCutIntoSegments)
{
    // Several in a segment, one in many segments, and lengths whose own bytes are cut apart.
    const std::vector<uint32_t> sizes{1, 2, 531, 530, 3, 536, 532, 40000, 1, 0, 5, 1456, 1460, 9};
    std::vector<std::vector<uint8_t>> arrived;
    auto sender = Open(1, TcpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
    auto receiver = Open(2, TcpSocketFactory::GetTypeId(), [&](uint32_t from, Ptr<Packet> packet) {
        EXPECT_EQ(from, 1U);
        arrived.push_back(BytesOf(packet));
    });
    Simulator::Schedule(MilliSeconds(1), [&] {
        for (uint32_t i = 0; i < sizes.size(); ++i)
        {
            sender->Send(2, Message(sizes[i], i));
        }
    });
    // One at a time, too: each a segment of its own.
    for (uint32_t i = 0; i < sizes.size(); ++i)
    {
        Simulator::Schedule(Seconds(1) + MilliSeconds(10 * i),
                            [&, i] { sender->Send(2, Message(sizes[i], 100 + i)); });
    }
    Simulator::Stop(Seconds(5));
    Simulator::Run();

    EXPECT_EQ(malformed, 0);
    ASSERT_EQ(arrived.size(), 2 * sizes.size());
    for (uint32_t i = 0; i < sizes.size(); ++i)
    {
        EXPECT_EQ(arrived[i], BytesOf(Message(sizes[i], i))) << "message " << i;
        EXPECT_EQ(arrived[sizes.size() + i], BytesOf(Message(sizes[i], 100 + i))) << "alone " << i;
    }
}

TEST_F(RaftTransportTest, AStreamWithMoreToSendThanAnyWindowSurvivesLossAndTheEndOfEitherSide)
{
    // What a leader has for a follower that comes back. In ns-3 a sender with exactly a window of
    // bytes under way and a gap in them would crash.
    for (uint32_t seed = 1; seed <= 6; ++seed)
    {
        TearDown();
        RngSeedManager::SetSeed(seed);
        TopologyOptions options;
        options.servers = 2;
        options.clients = 0;
        options.impairment.loss = seed % 2 == 0 ? 0.02 : 0.05;
        options.impairment.reorder = 0.01;
        topology = BuildTopology(options);
        topology.AssignStreams(0);
        std::size_t arrived = 0;
        std::unique_ptr<MessageTransport> sender;
        std::unique_ptr<MessageTransport> receiver;
        const auto openSender = [&] {
            sender = Open(1, TcpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
        };
        const auto openReceiver = [&] {
            receiver = Open(2, TcpSocketFactory::GetTypeId(), [&](uint32_t, Ptr<Packet> packet) {
                arrived += packet->GetSize() == 30000 ? 1 : 0;
            });
        };
        openSender();
        openReceiver();
        for (uint32_t i = 0; i < 200; ++i)
        {
            Simulator::Schedule(MilliSeconds(50 * i), [&] { sender->Send(2, Message(30000, 1)); });
        }
        for (uint32_t round = 1; round <= 7 && seed > 2; ++round)
        {
            const Time crash = MilliSeconds(1300 * round);
            Simulator::Schedule(crash, [&] { receiver.reset(); });
            Simulator::Schedule(crash + MilliSeconds(200), openReceiver);
            Simulator::Schedule(crash + MilliSeconds(700), [&] {
                sender.reset();
                openSender();
            });
        }
        Simulator::Stop(Seconds(20));
        Simulator::Run();
        EXPECT_GT(arrived, seed > 2 ? 20U : 50U) << "seed " << seed;
        EXPECT_EQ(malformed, 0);
    }
}

TEST_F(RaftTransportTest, AConnectionThatIsHalfOpenWhenItsServerDiesReachesNobody)
{
    // One way takes some 10 us: in one of the rounds the server dies between SYN and ACK.
    bool alive = false;
    std::size_t earlier = 0;
    std::size_t later = 0;
    auto sender = Open(1, TcpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
    std::unique_ptr<MessageTransport> receiver;
    for (uint32_t round = 0; round < 60; ++round)
    {
        const Time start = Seconds(5 * round);
        Simulator::Schedule(start, [&] {
            receiver.reset();
            sender.reset();
            sender = Open(1, TcpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
            receiver = Open(2, TcpSocketFactory::GetTypeId(), [&](uint32_t, Ptr<Packet>) {
                EXPECT_TRUE(alive) << "the dead do not hear";
                ++earlier;
            });
            alive = true;
        });
        Simulator::Schedule(start + Seconds(1), [&] { sender->Send(2, Message(100, 1)); });
        Simulator::Schedule(start + Seconds(1) + MicroSeconds(round), [&] {
            receiver.reset();
            alive = false;
        });
        Simulator::Schedule(start + Seconds(2), [&] {
            receiver =
                Open(2, TcpSocketFactory::GetTypeId(), [&](uint32_t, Ptr<Packet>) { ++later; });
        });
        for (uint32_t i = 0; i < 5; ++i)
        {
            Simulator::Schedule(start + Seconds(3) + MilliSeconds(300 * i),
                                [&] { sender->Send(2, Message(100, 1)); });
        }
    }
    Simulator::Stop(Seconds(300));
    Simulator::Run();
    EXPECT_GT(earlier, 0U) << "those that died late enough";
    EXPECT_LT(earlier, 60U) << "those that died early enough";
    EXPECT_GT(later, 60U);
}

TEST_F(RaftTransportTest, AnAnswerComesBackOnTheConnectionOfTheCaller)
{
    std::unique_ptr<MessageTransport> second;
    std::vector<uint32_t> answers;
    auto first = Open(1, TcpSocketFactory::GetTypeId(), [&](uint32_t from, Ptr<Packet> packet) {
        EXPECT_EQ(from, 2U);
        answers.push_back(packet->GetSize());
    });
    second = Open(2, TcpSocketFactory::GetTypeId(), [&](uint32_t from, Ptr<Packet> packet) {
        second->Send(from, Message(packet->GetSize() + 1, 0));
    });
    for (uint32_t i = 1; i <= 50; ++i)
    {
        Simulator::Schedule(MilliSeconds(100 * i), [&, i] { first->Send(2, Message(i, 0)); });
    }
    Simulator::Stop(Seconds(10));
    Simulator::Run();
    ASSERT_EQ(answers.size(), 50U);
    for (uint32_t i = 1; i <= 50; ++i)
    {
        EXPECT_EQ(answers[i - 1], i + 1);
    }
}

TEST_F(RaftTransportTest, ADatagramKeepsAMessageWhole)
{
    std::vector<std::vector<uint8_t>> arrived;
    auto sender = Open(1, UdpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
    auto receiver = Open(2, UdpSocketFactory::GetTypeId(), [&](uint32_t, Ptr<Packet> packet) {
        arrived.push_back(BytesOf(packet));
    });
    Simulator::Schedule(MilliSeconds(1), [&] {
        sender->Send(2, Message(20, 1));
        sender->Send(2, Message(sender->MaxMessageSize(), 2));
    });
    Simulator::Stop(Seconds(1));
    Simulator::Run();
    ASSERT_EQ(arrived.size(), 2U);
    EXPECT_EQ(arrived[0], BytesOf(Message(20, 1)));
    EXPECT_EQ(arrived[1], BytesOf(Message(sender->MaxMessageSize(), 2)));
}

/** Large messages over datagrams, on a LAN that loses or reorders packets. */
class RaftTransportParts : public RaftTransportTest
{
  protected:
    static constexpr uint32_t MESSAGES = 500;
    static constexpr uint32_t SIZE = 30000; //!< 21 packets

    /** @return how many messages arrive */
    uint32_t Carry(double loss, double duplicate = 0, double reorder = 0)
    {
        NetemParameters impairment;
        impairment.loss = loss;
        impairment.duplicate = duplicate;
        impairment.reorder = reorder;
        for (const uint32_t host : {1, 2})
        {
            topology.Host(host)->GetObject<HostNetwork>()->SetImpairment(0, impairment);
        }
        Config::ConnectWithoutContext(
            "/NodeList/" + std::to_string(topology.Host(1)->GetId()) + "/$ns3::Ipv4L3Protocol/Tx",
            Callback<void, Ptr<const Packet>, Ptr<Ipv4>, uint32_t>(
                [this](Ptr<const Packet>, Ptr<Ipv4>, uint32_t) { ++packets; }));
        uint32_t arrived = 0;
        auto sender = Open(1, UdpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
        auto receiver = Open(2, UdpSocketFactory::GetTypeId(), [&](uint32_t, Ptr<Packet> packet) {
            EXPECT_EQ(BytesOf(packet), BytesOf(Message(SIZE, 1)));
            ++arrived;
        });
        for (uint32_t i = 1; i <= MESSAGES; ++i)
        {
            Simulator::Schedule(MilliSeconds(10 * i), [&] { sender->Send(2, Message(SIZE, 1)); });
        }
        Simulator::Stop(Seconds(10));
        Simulator::Run();
        EXPECT_EQ(malformed, 0);
        return arrived;
    }

    uint32_t packets{0}; //!< of the sender
};

TEST_F(RaftTransportParts, OnlyThoseThatAreLostAreSentAgain)
{
    EXPECT_EQ(Carry(0.05), MESSAGES);
    EXPECT_LT(packets, 1.08 * 21 * MESSAGES);
}

TEST_F(RaftTransportParts, ThoseThatAreLateOrDuplicatedAreNotSentAgain)
{
    EXPECT_EQ(Carry(0, 0.05, 0.15), MESSAGES);
    EXPECT_LT(packets, 1.005 * 21 * MESSAGES);
}

TEST_F(RaftTransportParts, ARepairAtMostDoublesAMessage)
{
    EXPECT_LT(Carry(0.6), MESSAGES / 2);
    EXPECT_LE(packets, 2 * 21 * MESSAGES);
}

TEST_F(RaftTransportParts, AMalformedOneIsDropped)
{
    auto sender = Open(1, UdpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) {});
    auto receiver = Open(2, UdpSocketFactory::GetTypeId(), [](uint32_t, Ptr<Packet>) { FAIL(); });
    const std::vector<std::vector<uint8_t>> datagrams{{'F'},
                                                      {'F', 2, 2, 0, 0, 0, 0, 1, 0, 'x'},
                                                      {'F', 1, 1, 0, 0, 0, 0, 1, 0, 'x'},
                                                      {'F', 1, 65, 0, 0, 0, 0, 1, 0, 'x'},
                                                      {'F', 1, 2, 0, 0, 0, 0, 1, 2, 'x'},
                                                      {'F', 1, 2, 0, 0, 0, 0, 1, 0},
                                                      {'F', 1, 0, 1, 0, 0, 0, 1, 0}};
    for (std::size_t i = 0; i < datagrams.size(); ++i)
    {
        Simulator::Schedule(MilliSeconds(100 * (i + 1)), [&, i] {
            sender->Send(2, Create<Packet>(datagrams[i].data(), datagrams[i].size()));
        });
    }
    Simulator::Stop(Seconds(1));
    Simulator::Run();
    EXPECT_EQ(malformed, std::ssize(datagrams));
}

} // namespace
} // namespace nctest
