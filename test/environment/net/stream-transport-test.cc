#include "support/net-fixture.h"

#include "ns3/config.h"
#include "ns3/ipv4-header.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/message-transport.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <memory>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

using namespace ns3;

namespace nctest
{
namespace
{

/**
 * Two hosts that exchange messages over TCP. A message's size is its number, and host 2 answers
 * each with one of the same size.
 */
class StreamTransportTest : public NetTest
{
  protected:
    struct Message
    {
        uint32_t number;
        Time at;
    };

    void BuildPath(Time oneWay, double loss = 0.0)
    {
        TopologyOptions options;
        options.name = "mesh";
        options.servers = 2;
        options.clients = 0;
        options.linkDelay = oneWay;
        options.impairment.loss = loss;
        Build(options);
        OpenCaller();
        OpenServer();
    }

    std::unique_ptr<MessageTransport> Open(uint32_t host, MessageTransport::Receiver receiver)
    {
        return MessageTransport::Open({topology.Host(host),
                                       TcpSocketFactory::GetTypeId(),
                                       7000,
                                       std::move(receiver),
                                       [](const char* reason) { FAIL() << reason; }});
    }

    void OpenCaller()
    {
        m_caller = Open(1, [this](uint32_t, Ptr<Packet> packet) {
            answered.push_back({packet->GetSize(), Simulator::Now()});
        });
    }

    void OpenServer()
    {
        m_server = Open(2, [this](uint32_t from, Ptr<Packet> packet) {
            arrived.push_back({packet->GetSize(), Simulator::Now()});
            m_server->Send(from, Create<Packet>(packet->GetSize()));
        });
    }

    /** Sends `count` messages numbered from 1 on. */
    void Call(Time start, Time gap, uint32_t count)
    {
        for (uint32_t i = 0; i < count; ++i)
        {
            Simulator::Schedule(start + i * gap - Simulator::Now(),
                                [this, i] { m_caller->Send(2, Create<Packet>(i + 1)); });
        }
    }

    /** The host loses power, and its process starts again when it is back. */
    void CrashServer(Time from, Time to)
    {
        Simulator::Schedule(from, [this] {
            Network(2)->SetDown(true);
            m_server.reset();
        });
        Simulator::Schedule(to, [this] {
            Network(2)->SetDown(false);
            OpenServer();
        });
    }

    /** @return when the first message arrived from a time on */
    static Time FirstSince(const std::vector<Message>& messages, Time start)
    {
        const auto first = std::find_if(messages.begin(), messages.end(), [=](const auto& message) {
            return message.at >= start;
        });
        return first == messages.end() ? Time::Max() : first->at;
    }

    void TearDown() override
    {
        m_caller.reset();
        m_server.reset();
        NetTest::TearDown();
        Config::Reset();
    }

    std::vector<Message> arrived;  //!< at host 2
    std::vector<Message> answered; //!< at host 1
    std::unique_ptr<MessageTransport> m_caller;
    std::unique_ptr<MessageTransport> m_server;
};

class FarHost : public StreamTransportTest, public testing::WithParamInterface<int>
{
};

INSTANTIATE_TEST_SUITE_P(RoundTrips,
                         FarHost,
                         testing::Values(20, 900, 1000, 1500, 5000, 10000),
                         [](const auto& info) { return std::to_string(info.param) + "ms"; });

TEST_P(FarHost, AnswersWhatItIsAskedHoweverFarItIs)
{
    const Time roundTrip = MilliSeconds(GetParam());
    BuildPath(roundTrip / 2);
    const Time gap = MilliSeconds(200);
    const uint32_t count = 5 * GetParam() / 200 + 50;
    Call(Seconds(0), gap, count);
    RunUntil(count * gap + 4 * roundTrip + Seconds(1));

    // The first waits for the connection, and from then on each takes a round trip.
    ASSERT_FALSE(answered.empty());
    EXPECT_EQ(answered.front().number, 1U);
    EXPECT_LE(answered.front().at, 2 * roundTrip + MilliSeconds(1));
    std::vector<bool> known(count + 1);
    for (const auto& answer : answered)
    {
        EXPECT_FALSE(known[answer.number]) << "answered twice: " << answer.number;
        known[answer.number] = true;
        const Time sent = (answer.number - 1) * gap;
        EXPECT_LE(answer.at, std::max(sent, roundTrip) + roundTrip + MilliSeconds(50))
            << answer.number;
    }
    for (uint32_t number = 1; number <= count; ++number)
    {
        EXPECT_TRUE(known[number] ||
                    ((number - 1) * gap >= Seconds(1) && (number - 1) * gap <= roundTrip))
            << number;
    }
}

struct Outage
{
    int roundTripMs;
    int lengthMs;
    int reachedWithinMs; //!< from its end
};

class HostThatComesBack : public StreamTransportTest, public testing::WithParamInterface<Outage>
{
};

INSTANTIATE_TEST_SUITE_P(Outages,
                         HostThatComesBack,
                         testing::Values(Outage{20, 300, 1100},
                                         Outage{20, 2000, 1100},
                                         Outage{20, 10000, 1100},
                                         Outage{20, 100000, 1100},
                                         Outage{1500, 20000, 4000}),
                         [](const auto& info) {
                             return std::to_string(info.param.lengthMs) + "ms_over_" +
                                    std::to_string(info.param.roundTripMs);
                         });

TEST_P(HostThatComesBack, IsReachedSoonAfterACrash)
{
    const auto [roundTripMs, lengthMs, withinMs] = GetParam();
    BuildPath(MilliSeconds(roundTripMs) / 2);
    const Time crash = Seconds(20);
    const Time back = crash + MilliSeconds(lengthMs);
    const Time reached = back + MilliSeconds(withinMs);
    const Time end = reached + Seconds(20);
    Call(Seconds(0), MilliSeconds(100), end.GetMilliSeconds() / 100);
    CrashServer(crash, back);
    RunUntil(end);
    EXPECT_LE(FirstSince(arrived, back), reached);
    EXPECT_LE(FirstSince(answered, back), reached + MilliSeconds(roundTripMs));
    // And nothing is lost afterwards.
    const auto since = std::count_if(arrived.begin(), arrived.end(), [=](const auto& message) {
        return message.at > reached + MilliSeconds(50);
    });
    EXPECT_NEAR(since, 200, 3);
}

TEST_P(HostThatComesBack, IsReachedSoonAfterItWasCutOff)
{
    const auto [roundTripMs, lengthMs, withinMs] = GetParam();
    BuildPath(MilliSeconds(roundTripMs) / 2);
    const Time cut = Seconds(20);
    const Time back = cut + MilliSeconds(lengthMs);
    const Time end = back + MilliSeconds(withinMs);
    Call(Seconds(0), MilliSeconds(100), end.GetMilliSeconds() / 100);
    Simulator::Schedule(cut, [this] { Network(2)->SetDown(true); });
    Simulator::Schedule(back, [this] { Network(2)->SetDown(false); });
    RunUntil(end);
    EXPECT_LE(FirstSince(arrived, back), end);
}

TEST_F(StreamTransportTest, AHostThatComesBackAndCallsIsAnsweredAtOnce)
{
    BuildPath(MilliSeconds(10));
    Call(Seconds(0), MilliSeconds(100), 500);
    Simulator::Schedule(Seconds(10), [this] {
        Network(2)->SetDown(true);
        m_server.reset();
    });
    std::vector<Time> heard;
    Simulator::Schedule(Seconds(40), [&] {
        Network(2)->SetDown(false);
        m_server = Open(2, [&](uint32_t, Ptr<Packet>) { heard.push_back(Simulator::Now()); });
        m_server->Send(1, Create<Packet>(10));
    });
    RunUntil(Seconds(42));
    ASSERT_FALSE(heard.empty());
    // Two round trips, and the time until host 1 sends its next message.
    EXPECT_LE(heard.front(), Seconds(40) + MilliSeconds(140));
}

TEST_F(StreamTransportTest, LossCostsLittleTime)
{
    BuildPath(MilliSeconds(1), 0.02);
    // 8 to 10 kB each: every seventh misses a packet.
    for (uint32_t i = 0; i < 2000; ++i)
    {
        Simulator::Schedule(i * MilliSeconds(20),
                            [this, i] { m_caller->Send(2, Create<Packet>(8000 + i)); });
    }
    RunUntil(Seconds(60));
    EXPECT_GE(answered.size(), 1980U);
    const auto late = std::count_if(answered.begin(), answered.end(), [](const auto& answer) {
        return answer.at > (answer.number - 8000) * MilliSeconds(20) + Seconds(1);
    });
    EXPECT_LE(late, 20);
}

TEST_F(StreamTransportTest, SegmentsAreAsLargeAsTheDevicesTakeUnlessTheUserSaysOtherwise)
{
    const auto largest = [this] {
        BuildPath(MilliSeconds(1));
        uint32_t size = 0;
        topology.Host(2)->GetObject<Ipv4L3Protocol>()->TraceConnectWithoutContext(
            "Rx",
            Callback<void, Ptr<const Packet>, Ptr<Ipv4>, uint32_t>(
                [&size](Ptr<const Packet> packet, Ptr<Ipv4>, uint32_t) {
                    Ipv4Header header;
                    packet->PeekHeader(header);
                    EXPECT_TRUE(header.IsLastFragment());
                    size = std::max(size, packet->GetSize());
                }));
        Call(Seconds(0), Time(0), 100);
        Simulator::Schedule(Seconds(1), [this] { m_caller->Send(2, Create<Packet>(50000)); });
        RunUntil(Seconds(3));
        EXPECT_EQ(answered.size(), 101U);
        answered.clear();
        m_caller.reset();
        m_server.reset();
        Clear();
        return size;
    };
    EXPECT_EQ(largest(), 1500U);
    Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(600));
    EXPECT_EQ(largest(), 640U);
}

TEST_F(StreamTransportTest, BuffersAreThoseOfTheUser)
{
    const auto buffers = [this](const std::string& attribute) {
        BuildPath(MilliSeconds(1));
        Call(Seconds(0), MilliSeconds(10), 10);
        RunUntil(Seconds(1));
        EXPECT_EQ(answered.size(), 10U);
        std::set<uint64_t> sizes;
        const auto sockets = Config::LookupMatches("/NodeList/*/$ns3::TcpL4Protocol/SocketList/*");
        for (std::size_t i = 0; i < sockets.GetN(); ++i)
        {
            UintegerValue size;
            sockets.Get(i)->GetAttribute(attribute, size);
            sizes.insert(size.Get());
        }
        answered.clear();
        m_caller.reset();
        m_server.reset();
        Clear();
        return sizes;
    };
    Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(9000000));
    EXPECT_EQ(buffers("RcvBufSize"), std::set<uint64_t>{9000000});
    Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(100000));
    EXPECT_EQ(buffers("SndBufSize"), std::set<uint64_t>{100000});
}

TEST_F(StreamTransportTest, AMessageIsAtMostAsLongAsTheUsersSendBuffer)
{
    Config::SetDefault("ns3::TcpSocket::SndBufSize", UintegerValue(100000));
    BuildPath(MilliSeconds(1));
    const uint32_t most = m_caller->MaxMessageSize();
    EXPECT_EQ(most, 100000U - 4);
    Simulator::Schedule(Seconds(0), [&] { m_caller->Send(2, Create<Packet>(most)); });
    RunUntil(Seconds(1));
    ASSERT_EQ(answered.size(), 1U);
    EXPECT_EQ(answered.front().number, most);
}

TEST_F(StreamTransportTest, AReceiveBufferThatNs3CannotCopeWithIsRefusedWithTheLeastThatItCan)
{
    Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(131072));
    std::string refusal;
    try
    {
        BuildPath(MilliSeconds(1));
    }
    catch (const std::invalid_argument& error)
    {
        refusal = error.what();
    }
    const std::string start = "ns3::TcpSocket::RcvBufSize is 131072: expected at least ";
    ASSERT_EQ(refusal.substr(0, start.size()), start);
    EXPECT_EQ(refusal.find('\n'), std::string::npos);
    const uint64_t least = std::stoull(refusal.substr(start.size()));
    Clear();

    // More than the buffers hold, over a path that loses packets.
    Config::SetDefault("ns3::TcpSocket::RcvBufSize", UintegerValue(least));
    BuildPath(MilliSeconds(10), 0.02);
    for (uint32_t i = 0; i < 200; ++i)
    {
        Simulator::Schedule(i * MilliSeconds(50),
                            [this] { m_caller->Send(2, Create<Packet>(500000)); });
    }
    RunUntil(Seconds(20));
    EXPECT_GT(arrived.size(), 5U);
}

TEST_F(StreamTransportTest, WhatIsLostIsSentAgainAfter200MsUnlessTheUserSaysOtherwise)
{
    const auto again = [this] {
        BuildPath(MilliSeconds(50));
        Call(Seconds(0), Seconds(1), 6);
        Simulator::Schedule(MilliSeconds(4999), [this] { Network(1)->SetCut(2, true); });
        Simulator::Schedule(MilliSeconds(5001), [this] { Network(1)->SetCut(2, false); });
        RunUntil(Seconds(8));
        const Time at = arrived.back().at - Seconds(5) - MilliSeconds(50);
        EXPECT_EQ(arrived.back().number, 6U);
        arrived.clear();
        m_caller.reset();
        m_server.reset();
        Clear();
        return at;
    };
    // A round trip, what it varies by, and 200 ms.
    const Time linux = again();
    EXPECT_GE(linux, MilliSeconds(300));
    EXPECT_LE(linux, MilliSeconds(350));
    // What the user says counts even if it is the default of ns-3.
    Config::SetDefault("ns3::TcpSocketBase::MinRto", TimeValue(Seconds(1)));
    const Time users = again();
    EXPECT_GE(users, Seconds(1));
    EXPECT_LE(users, MilliSeconds(1050));
}

} // namespace
} // namespace nctest
