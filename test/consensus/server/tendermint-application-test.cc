// Validators on a simulated network: when they decide, what they send, and what they survive.

#include "tendermint-app-cluster.h"

#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"

#include <gtest/gtest.h>

using namespace ns3;

namespace
{

class TendermintApplicationTest : public TendermintAppCluster
{
  protected:
    /** A time, and what packets of a few dozen bytes take on links of 1 Gb/s. */
    static void ExpectOnTheWire(Time actual, Time expected)
    {
        EXPECT_GE(actual, expected);
        EXPECT_LT(actual, expected + MicroSeconds(50));
    }
};

} // namespace

TEST_F(TendermintApplicationTest, AHeightTakesThreeDelaysAndThePauseAfterIt)
{
    Build(4);
    RunUntil(Seconds(4.2));
    for (uint32_t validator = 1; validator <= 4; ++validator)
    {
        ExpectOnTheWire(DecidedAt(validator, 1), Seconds(1.03));
    }
    ExpectOnTheWire(DecidedAt(1, 3) - DecidedAt(1, 2), Seconds(1.03) - MicroSeconds(25));
    EXPECT_EQ(m_chain.size(), 4u);
}

TEST_F(TendermintApplicationTest, AHeightTakesAProposalAndTwoVotesOfEachToEachOther)
{
    for (const uint32_t n : {4, 7, 16})
    {
        m_sent.clear();
        Build(n);
        RunUntil(Seconds(1.5));
        uint64_t sent = 0;
        for (const auto& [validator, messages] : m_sent)
        {
            sent += messages;
        }
        EXPECT_EQ(sent, (n - 1) * (2 * n + 1)) << n << " validators";
        Simulator::Destroy();
    }
}

TEST_F(TendermintApplicationTest, WithoutItsProposerARoundTakesItsTimeouts)
{
    Build(4);
    Validator(1)->SetStartTime(Seconds(60)); // it would propose first
    RunUntil(Seconds(8));
    // Lines 57 and 65 of the paper after their timeouts; between them, and after, votes travel.
    ExpectOnTheWire(DecidedAt(2, 1), Seconds(1) + Seconds(4) + 5 * MilliSeconds(10));
    EXPECT_EQ(m_chain.at(1).round, 1);
}

TEST_F(TendermintApplicationTest, OneThatWasDownCatchesUpByDecidedBlocks)
{
    Build(4);
    At(Seconds(2), [this] { Validator(4)->Crash(); });
    At(Seconds(20), [this] { Validator(4)->Restart(); });
    RunUntil(Seconds(22));
    EXPECT_EQ(Validator(4)->Progress().settled, Validator(1)->Progress().settled);
    EXPECT_GT(m_chain.size(), 10u);
}

TEST_F(TendermintApplicationTest, OneWhoseHostIsDownWhenItShouldStartTakesPartFromItsRestartOn)
{
    Build(2); // which both are needed
    const auto cpu = NodeCpu::Of(m_topology.Host(2));
    At(Seconds(0), [=] { cpu->Halt(); });
    At(Seconds(10), [this, cpu] {
        EXPECT_FALSE(Validator(2)->IsUp());
        cpu->Resume();
        Validator(2)->Restart();
    });
    RunUntil(Seconds(20));
    EXPECT_GT(DecidedAt(1, 1), Seconds(10));
    EXPECT_GE(m_chain.size(), 4u);
}

TEST_F(TendermintApplicationTest, OneThatLacksNothingButPrecommitsGetsTheCommit)
{
    Build(4);
    const auto cutWaysTo4 = [this](bool cut) {
        for (const uint32_t other : {1, 2, 3})
        {
            Network(other)->SetCut(4, cut);
        }
    };
    At(Seconds(1.015), [=] { cutWaysTo4(true); }); // prevotes are under way, precommits are not
    At(Seconds(1.5), [=] { cutWaysTo4(false); });
    RunUntil(Seconds(5));
    EXPECT_GT(DecidedAt(4, 1), Seconds(1.5));
    EXPECT_GE(Validator(4)->Progress().settled, 3u);
}

TEST_F(TendermintApplicationTest, AllStartAgainFromWhatTheyHaveWritten)
{
    Build(4);
    for (uint32_t validator = 1; validator <= 4; ++validator)
    {
        // In the middle of height 3: some have voted, nobody has decided.
        At(Seconds(3.085), [this, validator] { Validator(validator)->Crash(); });
        At(Seconds(4), [this, validator] { Validator(validator)->Restart(); });
    }
    RunUntil(Seconds(8));
    EXPECT_EQ(m_complaints.size(), 0u);
    EXPECT_GT(m_chain.size(), 5u);
}

TEST_F(TendermintApplicationTest, ARequestWhoseAnswerIsLostIsAnsweredLaterWithoutAnotherBlock)
{
    Build(4, {}, 1);
    std::map<uint64_t, uint32_t> applied; // times, by request
    Validator(1)->TraceConnectWithoutContext(
        "Apply",
        Callback<void, uint32_t, uint64_t, const store::Command&>(
            [&](uint32_t, uint64_t, const store::Command& command) {
                if (command.op != store::CommandOp::REGISTER)
                {
                    ++applied[command.request];
                }
            }));
    std::size_t unanswered = 0;
    Client()->TraceConnectWithoutContext(
        "Operation",
        Callback<void, const ClientOperation&>(
            [&](const ClientOperation& operation) { unanswered += operation.known ? 0 : 1; }));
    const auto cutAnswers = [this](bool cut) {
        for (const uint32_t validator : {1, 2, 3, 4})
        {
            Network(validator)->SetCut(5, cut);
        }
    };
    At(Seconds(5), [=] { cutAnswers(true); });
    At(Seconds(7), [=] { cutAnswers(false); }); // clients ask again for 5 s
    RunUntil(Seconds(15));
    EXPECT_EQ(unanswered, 0u);
    EXPECT_GT(applied.size(), 100u);
    for (const auto& [request, times] : applied)
    {
        EXPECT_EQ(times, 1u) << "request " << request;
    }
}

TEST_F(TendermintApplicationTest, WhoIsCutOffFromTheProposerGetsItsBlockOverOthers)
{
    Build(4);
    // With validator 4 down the votes of all others are needed, and 3 lacks the proposal.
    Validator(4)->SetStartTime(Seconds(60));
    Cut(1, {3});
    RunUntil(Seconds(4)); // the propose timeout's end
    ASSERT_EQ(m_chain.size(), 1u);
    EXPECT_EQ(m_chain.at(1).round, 0);
}

TEST_F(TendermintApplicationTest, ABlockOfSeveralPartsIsDecided)
{
    for (const char* sockets : {"ns3::UdpSocketFactory", "ns3::TcpSocketFactory"})
    {
        m_chain.clear();
        Build(4, {{"BlockSize", "300000"}, {"SocketFactory", sockets}});
        RunUntil(Seconds(4));
        EXPECT_EQ(m_chain.size(), 3u) << sockets;
        EXPECT_EQ(Validator(2)->GetDurable().chain.front()->GetSize(), 300000u);
        Simulator::Destroy();
    }
}
