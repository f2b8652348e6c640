// SPDX-License-Identifier: MIT
// What the cluster network is told about a run of four servers.
#include "model/detector/learning/cluster-batch.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <span>

namespace
{

using namespace ns3::neural;
using namespace std::chrono_literals;

const std::size_t WIDTH = FeatureNames(Profile::VITALS).size();

/** @return 30 s with these states, in which server 4 stops to observe after 20 s */
CorpusRun
RunWith(const std::vector<TrueState>& states)
{
    CorpusRun run;
    run.profile = Profile::VITALS;
    run.states = states;
    for (uint32_t pair = 0; pair < 16; ++pair)
    {
        const uint32_t observer = 1 + pair / 4;
        const uint32_t peer = 1 + pair % 4;
        for (auto time = 0ms; observer != peer && time < (observer == 4 ? 20s : 30s); time += 100ms)
        {
            CorpusRow& row = run.rows.emplace_back();
            row.time = time;
            row.observer = observer;
            row.target = peer;
        }
    }
    run.features.resize(run.rows.size() * WIDTH, 1);
    return run;
}

ClusterRun
LabelledWith(const std::vector<TrueState>& states)
{
    return ToClusterRun(RunWith(states), Normaliser(WIDTH)).value();
}

char
SignOf(ClusterRun::Label label)
{
    return label == ClusterRun::ANY ? '?' : label == ClusterRun::YES ? '#' : '.';
}

/** @return a sign for each second */
std::string
OverTime(const ClusterRun& run, uint32_t server, std::size_t output)
{
    std::string signs;
    for (std::size_t step = 0; step < run.steps; step += 5)
    {
        signs += SignOf(run.serverLabels[(step * 4 + server - 1) * SERVER_OUTPUTS + output]);
    }
    return signs;
}

/** @return the own links of the servers, and the links 1-2, 1-3, 1-4, 2-3, 2-4, 3-4 */
std::string
LinksWithSlow(const std::vector<ClusterRun::Ends>& paths, const std::string& origin = "fault")
{
    std::vector<TrueState> states;
    states.reserve(paths.size());
    for (const auto& [from, to] : paths)
    {
        states.push_back({5s, 15s, "link", from, to, origin});
    }
    const ClusterRun run = LabelledWith(states);
    std::string signs;
    for (uint32_t server = 1; server <= 4; ++server)
    {
        signs += OverTime(run, server, OutputOf(FailureCause::LINK)).at(10);
    }
    signs += ' ';
    for (std::size_t link = 0; link < run.links.size(); ++link)
    {
        signs += SignOf(run.linkLabels[50 * run.links.size() + link]);
    }
    return signs;
}

} // namespace

TEST(ClusterRun, AFaultIsLabelledForItsServerAndCauseUnlessItIsHidden)
{
    const ClusterRun run = LabelledWith(
        {{2500ms, 12s, "disk", 2, 0, "fault"}, {5500ms, 7200ms, "paused", 2, 0, "fault"}});
    EXPECT_EQ(OverTime(run, 2, OutputOf(FailureCause::DISK)), "...###??#####????.............");
    EXPECT_EQ(OverTime(run, 2, OutputOf(FailureCause::MEMORY)), std::string(30, '.'));
    EXPECT_EQ(OverTime(run, 3, OutputOf(FailureCause::DISK)), std::string(30, '.'));
}

TEST(ClusterRun, OnlyTheLastSecondsBeforeAnExhaustionCallForAWarning)
{
    EXPECT_EQ(
        OverTime(LabelledWith({{500ms, 15500ms, "memory", 1, 0, "exhaustion"}}), 1, WARNING_OUTPUT),
        ".???????########????..........");
    EXPECT_EQ(
        OverTime(LabelledWith({{500ms, 15500ms, "memory", 1, 0, "fault"}}), 1, WARNING_OUTPUT),
        std::string(30, '.'));
}

TEST(ClusterRun, SlowPathsAreAServersLinkOnlyIfMostOfItsPathsMeetThere)
{
    EXPECT_EQ(LinksWithSlow({{2, 0}}), ".#.. ......");
    EXPECT_EQ(LinksWithSlow({{2, 1}}), ".... #.....");
    EXPECT_EQ(LinksWithSlow({{2, 1}, {2, 3}}), ".#.. ?..?..");
    EXPECT_EQ(LinksWithSlow({{1, 3}, {1, 4}, {2, 3}, {2, 4}}), ".... .####.");
}

TEST(ClusterRun, UsualSlownessIsHealthyAndOnlyALastingQueueMayBeEither)
{
    EXPECT_EQ(LinksWithSlow({{2, 1}}, "natural"), ".... ......");
    EXPECT_EQ(LinksWithSlow({{2, 1}}, "queue"), ".... ......");
    const ClusterRun lasting = LabelledWith({{2s, 28s, "link", 2, 1, "queue"}});
    EXPECT_EQ(lasting.linkLabels[50 * lasting.links.size()], ClusterRun::ANY);
}

TEST(ClusterRun, AStepWithoutRowsHasNoLabels)
{
    CorpusRun run = RunWith({});
    std::erase_if(run.rows, [](const CorpusRow& row) { return row.time >= 3s && row.time < 5s; });
    EXPECT_EQ(OverTime(ToClusterRun(run, Normaliser(WIDTH)).value(), 1, LIE_OUTPUT).substr(0, 7),
              "...?"
              "?..");
}

TEST(ClusterRun, AnObserverThatIsDownOrPausedHasNoRows)
{
    const ClusterRun run = LabelledWith({{5s, 10s, "paused", 1, 0, "fault"}});
    const auto observing = [&run](std::size_t second) {
        const auto step = std::span(run.isPresent).subspan(5 * second * 12, 12);
        return std::ranges::count(step, 1);
    };
    EXPECT_EQ(observing(2), 12);
    EXPECT_EQ(observing(7), 9);
    EXPECT_EQ(observing(25), 9);
}

TEST(ClusterRun, ARunWithoutStatesIsOfNoUse)
{
    CorpusRun older = RunWith({});
    older.states.reset();
    EXPECT_FALSE(ToClusterRun(older, Normaliser(WIDTH)));
}

TEST(ClusterLanes, ALaneBeginsWithoutAStateAndThenKeepsIt)
{
    ClusterRun run = LabelledWith({});
    const std::vector<ClusterRun> runs{run};
    ClusterLanes lanes(runs, 3, 1);
    const ClusterBatch first = lanes.Next();
    EXPECT_EQ(first.earlierServer, std::vector<int64_t>(12, 0));
    EXPECT_EQ(first.serverLabels.front(), ClusterRun::ANY);
    EXPECT_EQ(first.serverLabels.back(), ClusterRun::NO);
    EXPECT_EQ(first.rows.size(), ClusterBatch::STEPS * 36 * WIDTH);
    const std::vector<int64_t> earlier = lanes.Next().earlierServer;
    EXPECT_NE(earlier, first.earlierServer);
    for (std::size_t server = 0; server < earlier.size(); ++server)
    {
        EXPECT_TRUE(earlier[server] == 0 || earlier[server] == static_cast<int64_t>(server) + 1);
    }
}
