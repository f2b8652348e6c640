// SPDX-License-Identifier: MIT
// The shipped forecast beside peers whose hosts pause.
#include "model/codec/draws.h"
#include "model/forecast/leader-advice.h"
#include "model/neural/forecast-factory.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <array>
#include <functional>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

namespace ns3::stalling
{

using namespace std::chrono_literals;
using detection::HeapReading;
using detection::Nanos;
using detection::PeerArrival;

namespace
{

constexpr Nanos PERIOD = 100ms;

/** A host that pauses whenever its young heap is full. */
class Host
{
  public:
    /** @param gap yields the periods from one pause to the next */
    Host(uint32_t id, Nanos pause, std::function<int()> gap)
        : m_pause(pause),
          m_gap(std::move(gap)),
          m_length(m_gap())
    {
        m_last.peer = id;
    }

    /** @return its next heartbeat, which tells the heap */
    PeerArrival Next()
    {
        m_last.peerClock += PERIOD;
        if (++m_filled == m_length)
        {
            m_last.peerClock += m_pause;
            m_filled = 0;
            m_length = m_gap();
        }
        ++m_last.sequence;
        m_last.arrived = m_last.peerClock + 200us;
        m_last.heap =
            HeapReading{static_cast<float>(m_filled + 1) / static_cast<float>(m_length), 0.5F};
        return m_last;
    }

  private:
    Nanos m_pause;
    std::function<int()> m_gap;
    int m_length;
    int m_filled{0};
    PeerArrival m_last;
};

Host
Uneven(uint32_t id, Nanos pause)
{
    return {id, pause, [draws = codec::Draws(id)]() mutable {
                return static_cast<int>(draws.Between(60, 300));
            }};
}

/** What a detector made of some hours. */
struct Outcome
{
    int mistakes{0};
    double meanWait{0}; //!< s
    Nanos longestWait{};
};

Outcome
Watch(Host host,
      const std::string& mistakes,
      int hours,
      const std::function<void(PeerArrival&)>& change)
{
    const auto detector = detection::MakeFailureDetector("neural", {{"mistakes", mistakes}});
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
        outcome.longestWait = i < 10 ? 0s : std::max(outcome.longestWait, wait);
    }
    return outcome;
}

void
WithoutHeap(PeerArrival& heartbeat)
{
    heartbeat.heap.reset();
}

/** A leader whose host pauses like those of its peers 2 and 3, but at other times. */
struct Leader
{
    /** Lets time pass until the leader's next timer. */
    Nanos Step()
    {
        const PeerArrival timer = own.Next();
        for (std::size_t i = 0; i < peers.size(); ++i)
        {
            for (; coming[i].arrived <= timer.arrived; coming[i] = peers[i].Next())
            {
                advice.OnArrival(coming[i]);
            }
        }
        advice.OnTimer(timer.arrived, timer.heap, 200us, false);
        return timer.arrived;
    }

    Host own;
    std::vector<Host> peers;
    std::vector<PeerArrival> coming{peers[0].Next(), peers[1].Next()};
    forecast::LeaderAdvice advice{neural::ForecasterOf("models/core.ncm"), PERIOD};
};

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
}

TEST(StallingHosts, OnePeerThatStallsChangesNoDeadlineOfAnother)
{
    const auto deadlinesBeside = [](Nanos pause) {
        detection::ObserverMemory memory;
        const auto calm = detection::MakeFailureDetector("neural", {}, PERIOD, &memory);
        const auto other = detection::MakeFailureDetector("neural", {}, PERIOD, &memory);
        Host calmHost = Uneven(2, 0s);
        Host otherHost = Uneven(3, pause);
        std::vector<Nanos> deadlines;
        for (PeerArrival coming = otherHost.Next(); deadlines.size() < 6000;)
        {
            const PeerArrival heartbeat = calmHost.Next();
            for (; coming.arrived < heartbeat.arrived; coming = otherHost.Next())
            {
                other->OnArrival(coming);
            }
            calm->OnArrival(heartbeat);
            deadlines.push_back(*calm->Deadline());
        }
        return deadlines;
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

TEST(LeaderAdvice, NamesAnHeirShortlyBeforeTheLeadersPause)
{
    Leader leader{Uneven(1, 1s), {Uneven(2, 1s), Uneven(3, 1s)}};
    int pauses = 0;
    int foreseen = 0;
    int advised = 0;
    bool hasHeir = false;
    Nanos last{0};
    for (int step = 0; step < 12000; ++step)
    {
        const Nanos now = leader.Step();
        const bool hasPaused = now - std::exchange(last, now) > 1s;
        pauses += hasPaused ? 1 : 0;
        foreseen += hasPaused && hasHeir ? 1 : 0;
        hasHeir = !leader.advice.Heirs(now).empty();
        advised += hasHeir ? 1 : 0;
    }
    EXPECT_GT(foreseen, 0.85 * pauses);
    EXPECT_LT(advised, 12000 / 4) << "not all the time";
}

TEST(LeaderAdvice, NamesNoHeirWhereTheLeaderNeverPauses)
{
    Leader leader{Uneven(1, 0s), {Uneven(2, 1s), Uneven(3, 0s)}};
    for (int step = 0; step < 3000; ++step)
    {
        ASSERT_TRUE(leader.advice.Heirs(leader.Step()).empty()) << step;
    }
}

TEST(LeaderAdvice, TransfersEverMoreRarelyWhereTheHeirPausesFirst)
{
    // Peer 2 never pauses, and peer 3 all the time.
    const auto transfersTo = [](uint32_t heir) {
        Leader leader{Uneven(1, 1s), {Uneven(2, 0s), Host(3, 100ms, [] { return 2; })}};
        int transfers = 0;
        Nanos leadsAgain{0};
        for (int step = 0; step < 18000; ++step)
        {
            const Nanos now = leader.Step();
            if (now > leadsAgain && !leader.advice.Heirs(now).empty())
            {
                leader.advice.OnTransfer(heir, now);
                leadsAgain = now + 6s;
                ++transfers;
            }
        }
        return transfers;
    };
    EXPECT_GT(transfersTo(2), 70) << "of 100 pauses";
    EXPECT_LT(transfersTo(3), 15);
}

TEST(LeaderAdvice, GivesUpOnALeaderOnlyWhereItsHostPausesAndAnElectionIsQuicker)
{
    const auto patienceWith = [](Nanos roundTrip, bool leavesLate) {
        forecast::LeaderAdvice advice(neural::ForecasterOf("models/core.ncm"), PERIOD);
        Host leader = Uneven(2, 1s);
        PeerArrival heartbeat;
        for (int i = 1; i < 6000 || heartbeat.heap->young < 0.99F; ++i)
        {
            heartbeat = leader.Next();
            heartbeat.status.coordinator = true;
            heartbeat.peerClock = leavesLate ? heartbeat.peerClock : i * PERIOD;
            PeerArrival answer = heartbeat;
            answer.kind = PeerArrival::Kind::REPLY;
            answer.roundTrip = roundTrip;
            advice.OnArrival(answer);
            advice.OnArrival(heartbeat);
        }
        return advice.OverdueAt(2).value_or(heartbeat.arrived + 1h) - heartbeat.arrived;
    };
    EXPECT_LT(patienceWith(1ms, true), 200ms);
    EXPECT_GT(patienceWith(400ms, true), 1s) << "the pause is over before an election would be";
    EXPECT_EQ(patienceWith(1ms, false), 1h) << "the network holds heartbeats up";
}

TEST(LeaderAdvice, GivesUpEverMoreRarelyWherePausesEndBeforeAnElectionWould)
{
    forecast::LeaderAdvice advice(neural::ForecasterOf("models/core.ncm"), PERIOD);
    std::array<int, 2> needless{}; // in the first and in the second half
    for (int i = 1; i <= 12000; ++i)
    {
        // The host pauses for 40 ms now and then, and each pause is one of a kind in its length.
        const Nanos pause = i % 97 == 0 ? 40ms + (i % 7) * 1ms : 0ms;
        PeerArrival heartbeat;
        heartbeat.peer = 2;
        heartbeat.sequence = i;
        heartbeat.status.coordinator = true;
        heartbeat.peerClock = heartbeat.arrived = i * PERIOD + pause;
        needless.at((i - 1) / 6000) +=
            advice.OverdueAt(2).value_or(Nanos::max()) < heartbeat.arrived;
        advice.OnArrival(heartbeat);
    }
    EXPECT_TRUE(advice.OverdueAt(2)) << "it knows that the host pauses";
    EXPECT_LE(needless[1], 1) << "of 62 pauses; before: " << needless[0];
}

TEST(LeaderAdvice, AClockThatIsSetBackMakesNoLeaderOverdue)
{
    forecast::LeaderAdvice advice(neural::ForecasterOf("models/core.ncm"), PERIOD);
    Host leader = Uneven(2, 1s);
    for (int i = 1; i < 3010; ++i)
    {
        PeerArrival heartbeat = leader.Next();
        heartbeat.status.coordinator = true;
        heartbeat.peerClock -= i >= 3000 ? 10s : 0s;
        advice.OnArrival(heartbeat);
        if (i >= 3000)
        {
            EXPECT_GE(advice.OverdueAt(2).value(), heartbeat.arrived + PERIOD) << i;
        }
    }
}

} // namespace ns3::stalling
