// SPDX-License-Identifier: MIT
// The shipped forecast beside peers whose hosts pause.
#include "model/codec/draws.h"
#include "support/stalling-host.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <functional>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

namespace ns3::stalling
{

namespace
{

/** What a detector made of some hours. */
struct Outcome
{
    int mistakes{0};
    double meanWait{0};       //!< s
    Nanos longestWait{};      //!< once the path is no longer young
    Nanos longestYoungWait{}; //!< before
};

Outcome
Watch(Host host,
      const std::string& mistakes,
      int hours,
      const std::function<void(PeerArrival&)>& change)
{
    const auto detector = detection::MakeFailureDetector("neural", {{"false-positives", mistakes}});
    Outcome outcome;
    const int heartbeats = 36000 * hours;
    for (int i = 0; i < heartbeats; ++i)
    {
        PeerArrival heartbeat = host.Next();
        change(heartbeat);
        outcome.mistakes += detector->Suspects(heartbeat.arrived) ? 1 : 0;
        detector->OnArrival(heartbeat);
        const Nanos wait = *detector->Deadline() - heartbeat.arrived;
        outcome.meanWait += std::chrono::duration<double>(wait).count() / heartbeats;
        Nanos& longest = heartbeat.arrived > 601s ? outcome.longestWait : outcome.longestYoungWait;
        longest = std::max(longest, wait);
    }
    return outcome;
}

void
WithoutHeap(PeerArrival& heartbeat)
{
    heartbeat.heap.reset();
}

} // namespace

TEST(StallingHosts, PausesThatComeAgainAreLearnedWithTheirCycle)
{
    const Host frozen(2, 1500ms, [] { return 2985; }); // 48 times in four hours
    const Outcome usual = Watch(frozen, "3", 4, WithoutHeap);
    EXPECT_LE(usual.mistakes, 12);
    EXPECT_LT(usual.meanWait, 0.5) << "a timeout needs 1.6 s";
    EXPECT_LE(Watch(frozen, "0.3", 4, WithoutHeap).mistakes, 2);
}

TEST(StallingHosts, ReadingsOfTheHeapSaveHalfOfTheTime)
{
    const Outcome told = Watch(Uneven(2, 1s), "3", 1, [](PeerArrival&) {});
    EXPECT_LE(told.mistakes, 6);
    EXPECT_LT(told.meanWait, 0.55) << "a timeout needs 1.1 s";
}

TEST(StallingHosts, ALieDelaysASuspicionOnlyToOneAndAHalfTimesTheLongestSilence)
{
    codec::Draws draws(1);
    const auto full = [](PeerArrival& heartbeat) { heartbeat.heap = HeapReading{1, 1}; };
    const auto wild = [&](PeerArrival& heartbeat) {
        heartbeat.heap =
            HeapReading{static_cast<float>(draws.Share()), static_cast<float>(draws.Share())};
    };
    EXPECT_LE(Watch(Uneven(2, 1s), "0.01", 1, full).longestWait, 1651ms);
    EXPECT_LE(Watch(Uneven(2, 1s), "0.01", 1, wild).longestWait, 1651ms);
    EXPECT_LE(Watch(Uneven(2, 0s), "0.01", 1, wild).longestWait, 900ms) << "or nine periods";
    EXPECT_LE(Watch(Uneven(2, 0s), "0.01", 1, wild).longestYoungWait, 4500ms) << "45 at first";
}

TEST(StallingHosts, OnePeerThatStallsChangesNoDeadlineOfAnotherAfterTenMinutes)
{
    const auto deadlinesBeside = [](Nanos pause) {
        detection::ObserverMemory memory;
        const auto calm = detection::MakeFailureDetector("neural", {}, PERIOD, &memory);
        const auto other = detection::MakeFailureDetector("neural", {}, PERIOD, &memory);
        Host calmHost = Uneven(2, 0s);
        Host otherHost = Uneven(3, pause);
        std::vector<Nanos> deadlines;
        for (PeerArrival coming = otherHost.Next(); deadlines.size() < 12000;)
        {
            const PeerArrival heartbeat = calmHost.Next();
            for (; coming.arrived < heartbeat.arrived; coming = otherHost.Next())
            {
                other->OnArrival(coming);
            }
            calm->OnArrival(heartbeat);
            deadlines.push_back(*calm->Deadline());
        }
        return std::vector(deadlines.begin() + 6010, deadlines.end());
    };
    EXPECT_TRUE(deadlinesBeside(2s) == deadlinesBeside(0s));
}

TEST(StallingHosts, APauseOfTheObserverIsNoneOfThePeer)
{
    const auto readLate = [](PeerArrival& heartbeat) {
        const Nanos into = heartbeat.arrived % 20s;
        heartbeat.waited = into < 700ms ? 700ms - into : 0s;
        heartbeat.arrived += heartbeat.waited;
        heartbeat.heap.reset();
    };
    EXPECT_LT(Watch(Uneven(2, 0s), "3", 1, readLate).meanWait, 0.15);
}

} // namespace ns3::stalling
