#include "model/environment/net/netem-jitter.h"

#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

using namespace ns3;

namespace nctest
{
namespace
{

struct Load
{
    Time gap; //!< from packet to packet
    Time span;
};

class JitterUnder : public testing::TestWithParam<Load>
{
};

// The deviation is 10 ms.
INSTANTIATE_TEST_SUITE_P(Loads,
                         JitterUnder,
                         testing::Values(Load{MilliSeconds(1), Seconds(5000)},
                                         Load{MilliSeconds(15), Seconds(5000)},
                                         Load{MilliSeconds(400), Seconds(80000)},
                                         Load{Seconds(1), Seconds(200000)}),
                         [](const auto& info) {
                             return "Gap" + std::to_string(info.param.gap.GetMilliSeconds()) + "ms";
                         });

TEST_P(JitterUnder, IsLogNormalWithTheDeviationAskedAndKeepsTheOrder)
{
    RngSeedManager::SetSeed(1);
    RngSeedManager::SetRun(1);
    // Until the first run ns-3 keeps a list of every Time that there is.
    Simulator::Run();
    Simulator::Destroy();
    auto uniform = CreateObject<UniformRandomVariable>();
    uniform->SetStream(7);
    NetemJitter jitter(MilliSeconds(10));
    std::vector<double> delays; // in deviations
    double sum = 0.0;
    double squares = 0.0;
    Time last;
    for (Time now; now < GetParam().span; now += GetParam().gap)
    {
        const Time delay = jitter.Meet(now, *uniform);
        ASSERT_GE(now + delay, last) << "a packet overtook another";
        ASSERT_GE(delay, Time(0));
        last = now + delay;
        delays.push_back(delay.GetSeconds() * 100);
        sum += delays.back();
        squares += delays.back() * delays.back();
    }
    const auto count = static_cast<double>(delays.size());
    const double mean = sum / count;
    // Of each some 100,000 delays are independent, and outliers make the deviation uncertain.
    EXPECT_NEAR(mean, 1.0, 0.02);
    EXPECT_NEAR(std::sqrt(squares / count - mean * mean), 1.0, 0.08);
    for (const auto& [share, normal] : {std::pair{0.05, -1.6449}, {0.5, 0.0}, {0.95, 1.6449}})
    {
        auto at = delays.begin() + static_cast<std::ptrdiff_t>(share * count);
        std::nth_element(delays.begin(), at, delays.end());
        const double expected = std::exp(std::sqrt(std::log(2.0)) * normal) / std::sqrt(2.0);
        EXPECT_NEAR(*at / expected, 1.0, 0.03) << "quantile " << share;
    }
}

} // namespace
} // namespace nctest
