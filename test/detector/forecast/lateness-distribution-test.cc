#include "model/detector/forecast/lateness-distribution.h"
#include "model/detector/learning/derivative.h"

#include <cmath>
#include <gtest/gtest.h>

namespace ns3::forecast
{

namespace
{

using Distribution = LatenessDistribution<double>;

/** Weights, places and widths; losses: weight, place, width, delay, width. */
constexpr Distribution::Parameters
    MIXED{0.3, -1, 0.5, 0, -4, -2, 0, 2, 0.2, 0.5, 1, 0.1, 0.4, 0, 0.5, -3, 0.2};

} // namespace

TEST(LatenessDistribution, ChancesFallFromAllToNothing)
{
    const Distribution distribution(MIXED);
    double before = 1;
    for (double lateness = 1e-4; lateness < 1e9; lateness *= 1.01)
    {
        const double chance = distribution.Survival(Distribution::Moment(lateness));
        ASSERT_LE(chance, before + 1e-12) << lateness;
        ASSERT_GE(chance, 0) << lateness;
        before = chance;
    }
    EXPECT_NEAR(distribution.Survival(Distribution::Moment(1e-6)), 1, 0.05);
    EXPECT_LT(before, 1e-3);
}

TEST(LatenessDistribution, TheDensityIsWhatChancesLoseOverTime)
{
    const Distribution distribution(MIXED);
    for (const double lateness : {0.003, 0.1, 0.7, 1.3, 2.5, 40.0})
    {
        const double step = 1e-5;
        const double lost =
            distribution.Survival(Distribution::Moment(lateness * std::exp(-step))) -
            distribution.Survival(Distribution::Moment(lateness * std::exp(step)));
        EXPECT_NEAR(distribution.Density(Distribution::Moment(lateness)), lost / (2 * step), 1e-4)
            << lateness;
    }
}

TEST(LatenessDistribution, WhereHeartbeatsAreLostTheNextOneComesWhenItIsDue)
{
    Distribution::Parameters losses{};
    losses.fill(-20);
    losses[3 * Distribution::HELD_UP] = 0;
    losses[3 * Distribution::HELD_UP + 1] = 0;
    const Distribution distribution(losses);
    const double justBefore = distribution.Survival(Distribution::Moment(0.9));
    EXPECT_NEAR(distribution.Survival(Distribution::Moment(0.2)), justBefore, 0.01)
        << "nothing comes in between";
    EXPECT_LT(distribution.Survival(Distribution::Moment(1.1)), 0.6 * justBefore);
}

TEST(Derivative, IsTheGradientOfTheFormula)
{
    using Number = Derivative<Distribution::PARAMETERS>;
    LatenessDistribution<Number>::Parameters variables;
    for (std::size_t i = 0; i < variables.size(); ++i)
    {
        variables[i] = Number::Parameter(MIXED[i], i);
    }
    const Distribution::Moment moment(1.3);
    const Number chance =
        LatenessDistribution<Number>(variables).Survival(LatenessDistribution<Number>::Moment(1.3));
    EXPECT_DOUBLE_EQ(chance.value, Distribution(MIXED).Survival(moment));
    for (std::size_t i = 0; i < variables.size(); ++i)
    {
        Distribution::Parameters more = MIXED;
        Distribution::Parameters less = MIXED;
        more[i] += 1e-6;
        less[i] -= 1e-6;
        EXPECT_NEAR(chance.by[i],
                    (Distribution(more).Survival(moment) - Distribution(less).Survival(moment)) /
                        2e-6,
                    1e-6)
            << "parameter " << i;
    }
}

} // namespace ns3::forecast
