#include "programs/scenario/setup/live-oracle.h"
#include "support/star-fixture.h"

#include "ns3/fault-injector-helper.h"

using namespace ns3;

TEST_F(StarFixture, AnOracleIsSilentWhereItsServerStandsStill)
{
    BuildStar(3);
    const faults::FaultPlan plan{faults::ParseFault("pause@1+3:node=1,exact=1", 3),
                                 faults::ParseFault("host-crash@2:node=2,exact=1", 3)};
    const auto injector = FaultInjectorHelper().Install(m_topology.Servers(), plan, 1);
    faults::LabelOptions options;
    options.servers = 3;
    const LiveOracle oracle(injector, options);
    const auto suspects = [&](uint32_t observer) {
        return oracle.At(observer).OpinionOf(2).suspected;
    };
    RunUntil(MilliSeconds(1500));
    EXPECT_FALSE(suspects(1) || suspects(3));
    RunUntil(Seconds(3));
    EXPECT_TRUE(suspects(3));
    EXPECT_FALSE(suspects(1)) << "it is paused";
    EXPECT_FALSE(oracle.At(1).OpinionOf(1).suspected) << "nor does it know of itself";
    EXPECT_TRUE(oracle.At(3).OpinionOf(1).suspected);
    RunUntil(Seconds(5));
    EXPECT_TRUE(suspects(1));
}
