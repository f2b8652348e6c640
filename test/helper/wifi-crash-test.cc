// SPDX-License-Identifier: MIT
// A crash on Wi-Fi with block acknowledgements, which ns-3's default standard has.
#include "adopted-fixture.h"

#include "ns3/consensus-topology.h"

namespace nctest
{
namespace
{

class WifiCrash : public NetworkTest
{
  protected:
    static NodeContainer BuildServers()
    {
        if (GetParam() != "built")
        {
            return BuildUserNetwork(GetParam(), 5);
        }
        TopologyOptions options;
        options.name = "wifi";
        options.servers = 5;
        return BuildTopology(options).Servers();
    }
};

TEST_P(WifiCrash, SilencesOnlyTheCrashedHostAndOnlyUntilItsRestart)
{
    const NodeContainer servers = BuildServers();
    Listen(servers);
    FaultInjectorHelper().InstallFault(servers, "host-crash@4s+3s:node=5");
    Simulator::Stop(Seconds(10));
    Simulator::Run();

    const Ptr<Node> crashed = servers.Get(4);
    for (uint32_t i = 0; i < 4; ++i)
    {
        const Ptr<Node> survivor = servers.Get(i);
        EXPECT_GE(Heard(servers.Get((i + 1) % 4), survivor, 4.5, 6.5), 0.9) << i;
        EXPECT_EQ(Heard(crashed, survivor, 4.5, 6.5), 0) << i;
        EXPECT_GE(Heard(crashed, survivor, 8, 10), 0.9) << i;
        EXPECT_GE(Heard(survivor, crashed, 8, 10), 0.9) << i;
    }
}

INSTANTIATE_TEST_SUITE_P(Networks,
                         WifiCrash,
                         testing::Values("built", "wifi-default", "adhoc-default"),
                         NameOfNetwork);

} // namespace
} // namespace nctest
