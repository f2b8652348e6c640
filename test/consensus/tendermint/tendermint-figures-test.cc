// How long decisions take and how many messages, in a network where every message takes the same
// time. The expectations follow from the lines of the paper alone.

#include "tendermint-network.h"

#include <gtest/gtest.h>
#include <map>

using namespace ns3::tendermint;
using namespace ns3::tendermint::test;
using namespace std::chrono_literals;

namespace
{

constexpr Duration DELAY = 50ms;

std::vector<Config>
MakeConfigs(ValidatorId count, Duration commitDelay = 1s)
{
    Config config;
    config.commitDelay = commitDelay;
    for (ValidatorId id = 1; id <= count; ++id)
    {
        config.validators.push_back({id, 1});
    }
    std::vector<Config> configs(count, config);
    for (ValidatorId id = 1; id <= count; ++id)
    {
        configs[id - 1].id = id;
    }
    return configs;
}

/** A network of equal validators, and when each height was decided first. */
struct Chronicle
{
    explicit Chronicle(ValidatorId count, const std::vector<Network::Node>& dead = {})
        : network(MakeConfigs(count), World{DELAY, DELAY}, 1)
    {
        network.onDecision = [this](Network::Node, const Commit& commit) {
            decided.emplace(commit.height, network.GetNow());
        };
        network.Start();
        for (const Network::Node node : dead)
        {
            network.Crash(node);
        }
    }

    Network network;
    std::map<Height, TimePoint> decided;
};

} // namespace

TEST(TendermintFigures, AHeightTakesThreeDelaysAndThePauseAfterIt)
{
    Chronicle run(4);
    run.network.RunFor(60s);
    ASSERT_GT(run.decided.size(), 50U);
    for (const auto& [height, when] : run.decided)
    {
        EXPECT_EQ(when, 3 * DELAY + (height - 1) * (3 * DELAY + 1s));
    }
}

TEST(TendermintFigures, DeadProposersCostTheTimeoutsOfTheirRounds)
{
    const TimePoint expected[] = {150ms, 4250ms, 9350ms, 15450ms};
    for (std::size_t dead = 0; dead <= 3; ++dead)
    {
        std::vector<Network::Node> nodes; // they propose in the order of their ids
        for (std::size_t i = 0; i < dead; ++i)
        {
            nodes.push_back(i);
        }
        Chronicle run(10, nodes);
        run.network.RunFor(16s);
        EXPECT_EQ(run.decided[1], expected[dead]) << dead << " dead";
    }
}

TEST(TendermintFigures, AHeightTakesAProposalAndTwoVotesOfEachToAll)
{
    const std::pair<ValidatorId, uint64_t> cases[] = {{4, 27}, {7, 90}, {16, 495}, {100, 19899}};
    for (const auto& [count, messages] : cases)
    {
        Chronicle run(count);
        run.network.RunFor(1s); // one height, and the pause after it
        EXPECT_EQ(run.network.GetTally().broadcast, messages) << count << " validators";
    }
}

TEST(TendermintFigures, OneTooManySilentKeepsEverybodyInStepPrevoteOfTheRound)
{
    Chronicle enough(7, {5, 6});
    enough.network.RunFor(60s);
    // Seven heights take 5 x 1.15 s, and with the turns of the dead 10.35 s and 5.25 s more.
    EXPECT_EQ(enough.decided.size(), 20U);

    Chronicle tooFew(7, {4, 5, 6});
    tooFew.network.RunFor(600s);
    EXPECT_TRUE(tooFew.decided.empty());
    for (Network::Node node = 0; node < 4; ++node)
    {
        EXPECT_EQ(tooFew.network.GetCore(node).GetRound(), 0);
        EXPECT_EQ(tooFew.network.GetCore(node).GetStep(), RoundStep::PREVOTE);
    }
}
