#include "netem-process-fixture.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

namespace nctest
{
namespace
{

/** A stall as packets meet it that come every 5 ms. */
struct Stall
{
    double begin; //!< s
    double length;
    bool lost;
    bool announced; //!< whether the packet before it was late
};

std::vector<Stall>
StallsIn(NetemStalls& process, double hours)
{
    std::vector<Stall> stalls;
    Time end;
    bool isLate = false;
    for (int64_t i = 0; i < static_cast<int64_t>(hours * 720000); ++i)
    {
        const Time now = i * MilliSeconds(5);
        const auto effect = process.Meet(now);
        const bool isStall = effect.delay > MilliSeconds(150); // as much as delays rise before one
        if (isStall && now >= end)
        {
            stalls.push_back({now.GetSeconds(), effect.delay.GetSeconds(), effect.lost, isLate});
            end = now + effect.delay;
        }
        else if (now < end)
        {
            EXPECT_EQ(now + effect.delay, end) << "the end of a stall moved";
            EXPECT_EQ(effect.lost, stalls.back().lost) << "some packets of a stall are lost";
        }
        isLate = !isStall && effect.delay.IsStrictlyPositive();
    }
    return stalls;
}

TEST_F(NetemProcesses, StallsHaveAHeavyTailComeInSpellsAndAreAnnounced)
{
    NetemStalls process(StallsExample());
    process.AssignStreams(60);
    const std::vector<Stall> stalls = StallsIn(process, 100);
    const auto share = [&](auto predicate) {
        return static_cast<double>(std::count_if(stalls.begin(), stalls.end(), predicate)) /
               static_cast<double>(stalls.size());
    };
    const auto longer = [&](double seconds) {
        return share([=](const Stall& stall) { return stall.length > seconds; });
    };
    // A power law: each doubling takes the same share, until the longest is near.
    EXPECT_NEAR(longer(1) / longer(0.5), std::pow(2, -1.5), 0.05);
    EXPECT_NEAR(longer(2) / longer(1), std::pow(2, -1.5), 0.08);
    EXPECT_NEAR(share([](const Stall& stall) { return stall.lost; }), 0.25, 0.02);
    EXPECT_NEAR(share([](const Stall& stall) { return stall.announced; }), 0.4, 0.02);
    int followed = 0;
    int all = 0;
    for (std::size_t i = 0; i + 1 < stalls.size(); ++i)
    {
        if (stalls[i].length > 1)
        {
            ++all;
            const double pause = stalls[i + 1].begin - stalls[i].begin - stalls[i].length;
            followed += pause < 10 && stalls[i + 1].length > 0.5;
        }
    }
    EXPECT_GT(static_cast<double>(followed) / all, 0.4) << "by chance it would be 5 %";
}

TEST_F(NetemProcesses, StallsLoseAndDelayWhatTheySay)
{
    NetemStalls process(StallsExample());
    process.AssignStreams(70);
    constexpr int64_t PACKETS = 72000000; // 100 h
    const double bound = process.Bound(0.01).GetSeconds();
    int64_t lost = 0;
    int64_t late = 0;
    for (int64_t i = 0; i < PACKETS; ++i)
    {
        const auto effect = process.Meet(i * MilliSeconds(5));
        lost += effect.lost;
        late += !effect.lost && effect.delay.GetSeconds() > bound;
    }
    EXPECT_NEAR(static_cast<double>(lost) / PACKETS / process.Loss(), 1.0, 0.1);
    EXPECT_LT(static_cast<double>(late) / PACKETS, 0.01);
    EXPECT_GT(static_cast<double>(late) / PACKETS, 0.003);
}

} // namespace
} // namespace nctest
