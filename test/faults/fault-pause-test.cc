// A process that stands still: it keeps what it knows, and deals with what waited when it goes on.
#include "fault-cluster.h"
#include "programs/truth/fault-oracle.h"

using namespace nctest;
using namespace ns3;
using namespace std::chrono_literals;
using Kind = Seen::Kind;

namespace
{

ClusterRun
PlayPauses(std::vector<std::string> faults)
{
    ClusterOptions options;
    options.faults = std::move(faults);
    return RunCluster(options);
}

faults::LabelOptions
PauseOptions()
{
    faults::LabelOptions options;
    options.servers = 5;
    return options;
}

std::string
PauseLabelAt(const ClusterRun& run, ns3::Nanos t, uint32_t observer, uint32_t target)
{
    const faults::FaultLabeller labels(run.log, PauseOptions());
    const faults::FaultLabel label = labels.At(t, observer, target);
    return label.subtype.empty() ? label.label : label.label + ("/" + label.subtype);
}

} // namespace

TEST(Pause, OfALeaderMakesAnotherOneLeadAndTakesNothingFromIt)
{
    const ClusterRun run = PlayPauses({"pause@8+4:node=leader,exact=1"});
    const uint32_t paused = run.Target();
    const uint32_t peer = paused % 5 + 1;
    EXPECT_EQ(run.leaders.at(8), paused);
    EXPECT_NE(run.leaders.at(13), paused);
    EXPECT_NE(run.leaders.at(13), 0u);
    EXPECT_TRUE(run.log.downs.empty()) << "it never died";
    EXPECT_TRUE(run.From(paused, 0, 8.01, 12).empty());
    EXPECT_GT(run.From(paused, peer, 12.01, 13, Kind::HEARTBEAT).size(), 8u);

    EXPECT_EQ(PauseLabelAt(run, 10s, peer, paused), "slow/pause");
    EXPECT_EQ(PauseLabelAt(run, 10s, paused, peer), "") << "who stands still has nothing to say";
    EXPECT_EQ(PauseLabelAt(run, 13s, peer, paused), "healthy");
    const faults::FaultLabeller labels(run.log, PauseOptions());
    EXPECT_FALSE(labels.At(10s, peer, paused).identifiable) << "a dead host is as silent";
    EXPECT_STREQ(faults::FaultOracle(labels).At(10s, peer, paused), "crashed");
    EXPECT_FALSE(labels.At(13s, paused, peer).identifiableCore) << "all peers were late for it";
    EXPECT_TRUE(labels.At(15s, paused, peer).identifiableCore);
}

TEST(Pause, IsOverWhereTheProcessDies)
{
    const ClusterRun run =
        PlayPauses({"pause@5+10:node=2,exact=1", "process-crash@7+1:node=2,exact=1"});
    EXPECT_TRUE(run.From(2, 1, 5.01, 7, Kind::HEARTBEAT).empty());
    EXPECT_GT(run.From(2, 1, 8.01, 15, Kind::HEARTBEAT).size(), 60u) << "what restarts is awake";
    EXPECT_EQ(PauseLabelAt(run, 6s, 1, 2), "slow/pause");
    EXPECT_EQ(PauseLabelAt(run, 7500ms, 1, 2), "crashed/process");
    EXPECT_EQ(PauseLabelAt(run, 9s, 1, 2), "healthy");
    EXPECT_EQ(PauseLabelAt(run, 9s, 2, 1), "healthy");
    EXPECT_EQ(run.log.faults.at(0).span.end, ns3::Nanos(7s)) << "faults.csv has what was so";
}

TEST(Pause, IsSilenceWhateverElseSlowsTheServerDown)
{
    ClusterOptions options;
    options.requestRate = 50;
    options.faults = {"slow-disk@5+9:node=leader,factor=3000,exact=1",
                      "slow-cpu@6+8:node=leader,delay=50ms,exact=1",
                      "pause@8+4:node=leader,exact=1"};
    const ClusterRun run = RunCluster(options);
    const uint32_t paused = run.Target();
    const uint32_t peer = paused % 5 + 1;
    ASSERT_EQ(run.log.faults.at(2).node, paused);
    EXPECT_TRUE(run.From(paused, 0, 8.01, 12).empty()) << "not even when its disk has written";
    const faults::FaultLabeller labels(run.log, PauseOptions());
    EXPECT_EQ(PauseLabelAt(run, 7s, peer, paused), "slow/disk");
    EXPECT_EQ(PauseLabelAt(run, 10s, peer, paused), "slow/pause");
    EXPECT_FALSE(labels.At(10s, peer, paused).identifiable);
    EXPECT_STREQ(faults::FaultOracle(labels).At(10s, peer, paused), "crashed");
}

TEST(Pause, OfWhatIsDownIsNone)
{
    const ClusterRun run =
        PlayPauses({"process-crash@5+2:node=2,exact=1", "pause@6+9:node=2,exact=1"});
    EXPECT_TRUE(run.log.pauses.empty());
    EXPECT_EQ(run.log.faults.at(1).span.end, run.log.faults.at(1).span.start);
    EXPECT_GT(run.From(2, 1, 7.01, 15, Kind::HEARTBEAT).size(), 70u);
}
