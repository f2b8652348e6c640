// Servers that act on what a detector thinks, and what their clients notice.

#include "raft-app-cluster.h"

#include "ns3/failure-class.h"
#include "ns3/raft-helper.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <memory>
#include <vector>

using namespace ns3;
using namespace nctest;

namespace
{

/** A detector that thinks what it is told to. */
class Parrot : public detection::SuspicionSource
{
  public:
    Parrot()
        : SuspicionSource("parrot")
    {
    }

    detection::Opinion OpinionOf(uint32_t /* peer */) const override
    {
        return {};
    }

    void Say(uint32_t peer, detection::FailureClass truth)
    {
        Announce(peer, {truth != detection::FailureClass::HEALTHY, 1, truth, {}});
    }

    /** Names a class of a peer that it hears from. */
    void Name(uint32_t peer, detection::FailureClass truth)
    {
        Announce(peer, {false, 0, truth, {}});
    }
};

/** A cluster under load whose servers each have a detector. */
struct DrivenCluster
{
    explicit DrivenCluster(const Attributes& more = {})
        : cluster(Loaded(more)),
          detectors(cluster.ServerCount())
    {
        const auto policy = std::make_shared<raft::HealthPolicy>();
        for (uint32_t id = 1; id <= cluster.ServerCount(); ++id)
        {
            cluster.Server(id)->SetPolicy(policy);
            RaftHelper::Connect(cluster.Server(id), detectors[id - 1]);
        }
    }

    static AppClusterOptions Loaded(const Attributes& more)
    {
        AppClusterOptions options;
        options.serverAttributes = more;
        options.serverAttributes.emplace_back("ElectionTimeoutMax", "1100ms");
        options.clientAttributes = {{"Rate", "500"}, {"RetryTimeout", "300ms"}};
        return options;
    }

    void SayAll(uint32_t about, detection::FailureClass truth)
    {
        for (Parrot& detector : detectors)
        {
            detector.Say(about, truth);
        }
    }

    AppCluster cluster;
    std::vector<Parrot> detectors;
};

} // namespace

TEST(RaftHealthApplication, ClientsDoNotWaitAndGuessWhileASlowLeaderHandsOver)
{
    DrivenCluster run;
    run.cluster.RunUntil(Seconds(5));
    const uint32_t slow = run.cluster.Leader();
    const uint64_t term = run.cluster.Server(slow)->GetCore()->GetTerm();
    run.detectors[slow - 1].Say(slow, detection::FailureClass::SLOW); // it notices by itself
    run.cluster.RunUntil(Seconds(6));
    EXPECT_NE(run.cluster.Leader(), slow);
    EXPECT_EQ(run.cluster.Server(slow)->GetCore()->GetTerm(), term + 1) << "one election";
    run.cluster.Settle(Seconds(1));
    Time longest;
    for (const ClientOperation& operation : run.cluster.operations)
    {
        if (operation.call > Seconds(4))
        {
            longest = std::max(longest, operation.ret - operation.call);
        }
    }
    EXPECT_LT(longest, MilliSeconds(50)) << "the client's RetryDelay";
    EXPECT_EQ(run.cluster.Violation(), "");
}

TEST(RaftHealthApplication, ACrashedLeaderIsReplacedBeforeTheElectionTimeout)
{
    DrivenCluster run;
    run.cluster.RunUntil(Seconds(5));
    const uint32_t dead = run.cluster.Leader();
    run.cluster.Crash(dead);
    run.cluster.At(Seconds(5.1), [&] { run.SayAll(dead, detection::FailureClass::CRASHED); });
    run.cluster.RunUntil(Seconds(5.3));
    EXPECT_NE(run.cluster.Leader(), 0U);
    run.cluster.Settle(Seconds(2));
    EXPECT_EQ(run.cluster.Violation(), "");
}

TEST(RaftHealthApplication, WithLeasesItIsReplacedOnceHalfOfTheTimeoutHasPassed)
{
    DrivenCluster run(Attributes{{"ReadMode", "lease"}});
    run.cluster.RunUntil(Seconds(5));
    const uint32_t dead = run.cluster.Leader();
    run.cluster.Crash(dead);
    run.cluster.At(Seconds(5.1), [&] { run.SayAll(dead, detection::FailureClass::CRASHED); });
    run.cluster.RunUntil(Seconds(5.35));
    EXPECT_EQ(run.cluster.Leader(), 0U) << "a lease may hold still";
    run.cluster.RunUntil(Seconds(5.8));
    EXPECT_NE(run.cluster.Leader(), 0U);
    run.cluster.Settle(Seconds(2));
    EXPECT_EQ(run.cluster.Violation(), "");
}

TEST(RaftHealthApplication, ALeaderThatIsHeardIsReplacedWhenItIsNamedSlowButNotWhenNamedCrashed)
{
    DrivenCluster run;
    run.cluster.RunUntil(Seconds(5));
    const uint32_t first = run.cluster.Leader();
    const auto name = [&run](uint32_t about, detection::FailureClass truth) {
        for (Parrot& detector : run.detectors)
        {
            detector.Name(about, truth);
        }
    };
    name(first, detection::FailureClass::CRASHED);
    run.cluster.RunUntil(Seconds(6));
    EXPECT_EQ(run.cluster.Leader(), first);
    name(first, detection::FailureClass::SLOW);
    run.cluster.RunUntil(Seconds(7));
    EXPECT_NE(run.cluster.Leader(), first);
    EXPECT_NE(run.cluster.Leader(), 0U);
    run.cluster.Settle(Seconds(1));
    EXPECT_EQ(run.cluster.Violation(), "");
}
