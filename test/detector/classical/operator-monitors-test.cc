// SPDX-License-Identifier: MIT
// The rules by which operators of chains watch validators and sequencers.
#include "model/detector/classical/operator-monitors.h"

#include "ns3/failure-detector.h"

#include <gtest/gtest.h>
#include <memory>
#include <string>

using namespace ns3::detection;
using namespace std::chrono_literals;

namespace
{

std::unique_ptr<FailureDetector>
Make(const std::string& specification)
{
    RegisterOperatorMonitors();
    const DetectorSpec spec = ParseDetectorSpec(specification);
    auto detector = MakeFailureDetector(spec.name, spec.parameters);
    detector->Start(0s);
    return detector;
}

/** One letter for each block, one second apart: v for a vote, - for none. @return s where it
 * suspects */
std::string
Judge(FailureDetector& detector, const std::string& blocks)
{
    std::string opinions;
    Nanos now = 0s;
    for (std::size_t i = 0; i < blocks.size(); ++i)
    {
        now += 1s;
        detector.OnEntry({now, i + 1, blocks[i] == 'v', 0});
        opinions += detector.Suspects(now) ? 's' : '.';
    }
    return opinions;
}

} // namespace

TEST(OperatorMonitors, TenderdutyWarnsAfterFiveMissedBlocksInARow)
{
    EXPECT_EQ(Judge(*Make("tenderduty"), "vvv----v------v"), "............ss.");
    EXPECT_EQ(Judge(*Make("tenderduty:missed=2,window=2"), "v-v--v"), "....s.");
}

TEST(OperatorMonitors, TheCosmosSdkAllowsHalfOfAHundredBlocks)
{
    const std::string half = std::string(50, 'v') + std::string(50, '-');
    EXPECT_EQ(Judge(*Make("cosmos-sdk"), half + "-"), std::string(100, '.') + "s");
    // A vote that leaves the window counts as much as a new one.
    EXPECT_EQ(Judge(*Make("cosmos-sdk"), half + "v-"), std::string(101, '.') + "s");
}

TEST(OperatorMonitors, BnbForgivesAQuarterOfTheFelonyThresholdADay)
{
    // It suspects from 4 on, so the felony threshold is 12, and 3 are forgiven each day.
    struct Step
    {
        Nanos now;
        uint32_t missed;
        double level;
        bool suspects;
    };

    const auto detector = Make("bnb:missed=4");
    for (const Step& step : {Step{1h, 3, 3, false},
                             Step{23h, 2, 5, true},
                             Step{24h, 0, 2, false},  // a day ends, whenever the turns were
                             Step{25h, 20, 12, true}, // jailed: no more turns to miss
                             Step{48h, 0, 9, true},
                             Step{96h, 0, 3, false},
                             Step{200h, 0, 0, false}})
    {
        if (step.missed > 0)
        {
            detector->OnEntry({step.now, 1, true, step.missed});
        }
        EXPECT_EQ(detector->Level(step.now), step.level) << step.now / 1h << " h";
        EXPECT_EQ(detector->Suspects(step.now), step.suspects) << step.now / 1h << " h";
    }
}

TEST(OperatorMonitors, ArbitrumsOtherSequencersSeeALockThatExpiresAfterAMinute)
{
    const auto detector = Make("arbitrum");
    PeerArrival heartbeat;
    heartbeat.arrived = 10s;
    detector->OnArrival(heartbeat);
    EXPECT_EQ(*detector->Deadline(), 70s);
    EXPECT_FALSE(detector->Suspects(69s));
    EXPECT_TRUE(detector->Suspects(70s));
}

TEST(OperatorMonitors, OpConductorLooksOnceASecondForAHeadOlderThanFiveSeconds)
{
    const auto detector = Make("op-conductor");
    PeerArrival heartbeat;
    heartbeat.arrived = 2300ms;
    heartbeat.status.settled = 7;
    detector->OnArrival(heartbeat);
    heartbeat.arrived = 6s; // it lives, and has nothing new
    detector->OnArrival(heartbeat);
    EXPECT_EQ(*detector->Deadline(), 8s);
    EXPECT_FALSE(detector->Suspects(7999ms));
    EXPECT_TRUE(detector->Suspects(8s));
    heartbeat.arrived = 9s;
    heartbeat.status.settled = 8;
    detector->OnArrival(heartbeat);
    EXPECT_FALSE(detector->Suspects(9s));
}

TEST(OperatorMonitors, SayWhichOfThemCountVotes)
{
    for (const char* name : {"tenderduty", "cosmos-sdk", "cosmos-hub", "ethereum", "solana", "bnb"})
    {
        EXPECT_TRUE(CountsVotes(name)) << name;
    }
    for (const char* name : {"op-conductor", "arbitrum", "wormhole", "phi-gaussian"})
    {
        EXPECT_FALSE(CountsVotes(name)) << name;
    }
}

TEST(OperatorMonitors, RefuseMoreMissingVotesThanTheyLookBackOn)
{
    EXPECT_THROW(Make("tenderduty:missed=6"), std::invalid_argument);
}
