// SPDX-License-Identifier: MIT
// Networks that are built from files, and the packets in them.
#include "support/net-fixture.h"
#include "topology/topology-file.h"

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <stdexcept>
#include <string>

using namespace ns3;

namespace nctest
{
namespace
{

const std::string EDGES = "from,to,delay,rate,loss\n";
const std::string TRACE = "time,from,to,delay,loss\n";

/** A network from a file in a folder of its own. */
class FileTopology : public NetTest
{
  protected:
    void SetUp() override
    {
        const auto* test = testing::UnitTest::GetInstance()->current_test_info();
        folder =
            std::filesystem::temp_directory_path() / ("nc-topology-" + std::string(test->name()));
        std::filesystem::create_directories(folder);
    }

    void TearDown() override
    {
        NetTest::TearDown();
        std::filesystem::remove_all(folder);
    }

    void BuildFrom(const std::string& text,
                   uint32_t servers,
                   uint32_t clients,
                   uint32_t run = 1,
                   const NetemParameters& impairment = {})
    {
        const std::string path = folder / "net.csv";
        std::ofstream(path) << text;
        TopologyOptions options;
        options.name = path;
        options.servers = servers;
        options.clients = clients;
        options.impairment = impairment;
        Build(options, run);
    }

    /** @return an edge list of so many links in a row, from server 1 to server 2 */
    static std::string Chain(int links)
    {
        std::string text = EDGES + "1,p1,1ms,,\n";
        for (int i = 1; i < links - 1; ++i)
        {
            text += "p" + std::to_string(i) + ",p" + std::to_string(i + 1) + ",1ms,,\n";
        }
        return text + "p" + std::to_string(links - 1) + ",2,1ms,,\n";
    }

    /** @return how long a datagram takes; -1 if it doesn't arrive */
    Time Delay(uint32_t from, uint32_t to, uint32_t bytes = 100)
    {
        const std::size_t before = End(to).arrivals.size();
        const Time sent = Simulator::Now() + Seconds(1);
        End(from).SendAt(sent, to, 0, bytes);
        RunUntil(sent + Seconds(1));
        return End(to).arrivals.size() > before ? End(to).arrivals.back().at - sent : Time(-1);
    }

    std::filesystem::path folder;
};

TEST_F(FileTopology, RoutesOverSeveralLinksByTheLeastDelay)
{
    // 1 to 3: directly 50 ms, over 2 and the hub 5 + 4 + 6 ms.
    BuildFrom(EDGES + "1,2,5ms,,\n2,hub,4ms,,\nhub,3,6ms,,\n1,3,50ms,,\n", 3, 1);
    EXPECT_NEAR(Delay(1, 3).GetSeconds(), 0.015, 2e-5);
    EXPECT_NEAR(Delay(3, 1).GetSeconds(), 0.015, 2e-5);
    EXPECT_NEAR(Delay(1, 2).GetSeconds(), 0.005, 2e-5);
    EXPECT_NEAR(Delay(4, 3).GetSeconds(), 0.015, 2e-5) << "the client stands beside server 1";
    EXPECT_NEAR(topology.PathLatency().GetSeconds(), 0.015, 5e-5);
    EXPECT_EQ(topology.HostLabel(3), "server-3 (3)");
    // What passes by server 2 is not its own affair.
    Network(2)->SetDown(true);
    EXPECT_NEAR(Delay(1, 3).GetSeconds(), 0.015, 2e-5);
}

TEST_F(FileTopology, PlaysATraceAndThenAgain)
{
    BuildFrom(TRACE + "0,1,2,10ms,\n2,1,2,40ms,\n4,1,2,,1\n0,2,1,5ms,\n", 2, 0);
    EXPECT_NEAR(topology.PathLatency().GetSeconds(), 0.040, 2e-5);
    EXPECT_NEAR(topology.Loss(), 1.0 / 3, 1e-9);
    EXPECT_EQ(topology.Parameters().back(), (std::pair<std::string, double>("trace_start_s", 0)));
    for (const int64_t expected : {10'000'000, 40'000'000, -1, 10'000'000, 40'000'000}) // ns
    {
        const int64_t delay = Delay(1, 2).GetNanoSeconds();
        EXPECT_NEAR(static_cast<double>(delay), static_cast<double>(expected), 2e4)
            << Simulator::Now().GetSeconds();
    }
    EXPECT_NEAR(Delay(2, 1).GetSeconds(), 0.005, 2e-5);
}

TEST_F(FileTopology, GivesEachDirectionItsOwnDelayRateAndLoss)
{
    BuildFrom(EDGES + "1,2,5ms,1Mbps,\n2,1,20ms,10Mbps,1\n", 2, 0);
    // 130 bytes with the headers of UDP, IPv4 and PPP.
    EXPECT_NEAR(Delay(1, 2).GetSeconds(), 0.005 + 130 * 8e-6, 2e-5);
    EXPECT_EQ(Delay(2, 1), Time(-1)) << "the way back loses all";
}

TEST_F(FileTopology, TellsOfItsWorstWayTheTimeOfAFullFrameAndTheLoss)
{
    const std::string slow = EDGES + "1,2,5ms,1Mbps,\n2,3,4ms,10Mbps,\n1,3,90ms,,\n";
    BuildFrom(slow, 3, 0);
    // 1500 bytes on both links, and on those of the hosts at 10 Gbit/s and 1 us each.
    EXPECT_NEAR(topology.PathLatency().GetSeconds(), 0.009 + 0.012 + 0.0012 + 4.4e-6, 1e-9);
    EXPECT_EQ(topology.Loss(), 0.0);
    const Time full = Delay(1, 3, 1470);
    EXPECT_LE(full, topology.PathLatency());
    EXPECT_GT(full, topology.PathLatency() - MicroSeconds(20));
    Clear();

    const std::string lossy = EDGES + "1,2,5ms,,0.1\n2,3,4ms,,0.2\n3,2,4ms,,0.25\n1,3,90ms,,0.9\n";
    BuildFrom(lossy, 3, 0);
    const double worst = 1.0 - 0.9 * 0.75;
    EXPECT_NEAR(topology.Loss(), worst, 1e-12) << "not of the link that no way takes";
    Clear();
    NetemParameters impairment;
    impairment.loss = 0.5;
    BuildFrom(lossy, 3, 0, 1, impairment);
    EXPECT_NEAR(topology.Loss(), 0.5 + 0.5 * worst, 1e-12);
    End(3).SendTrain(Seconds(1), MilliSeconds(1), 4000, 1);
    RunUntil(Seconds(6));
    EXPECT_NEAR(End(1).arrivals.size(), 4000 * (1.0 - topology.Loss()), 90.0);
}

TEST_F(FileTopology, LetsPacketsLiveOnWaysOfManyLinks)
{
    for (const int links : {80, 253})
    {
        BuildFrom(Chain(links), 2, 0);
        EXPECT_NEAR(Delay(1, 2).GetSeconds(), links * 1e-3, links * 2e-6);
        EXPECT_NEAR(Delay(2, 1).GetSeconds(), links * 1e-3, links * 2e-6);
        Clear();
    }
}

TEST_F(FileTopology, ThatIsLongerThanPacketsLiveIsRefused)
{
    try
    {
        BuildFrom(Chain(254), 2, 0);
        FAIL() << "no error";
    }
    catch (const std::exception& error)
    {
        EXPECT_EQ(error.what(),
                  (folder / "net.csv").string() +
                      ": 254 links from 2 to 1, expected at most 253, as far as packets live");
    }
}

TEST_F(FileTopology, LosesTheStatedShareOfALink)
{
    BuildFrom(EDGES + "1,2,5ms,,0.25\n", 2, 0);
    End(1).SendTrain(Seconds(1), MilliSeconds(1), 4000, 2);
    RunUntil(Seconds(6));
    EXPECT_NEAR(End(2).arrivals.size(), 3000.0, 90.0);
}

TEST_F(FileTopology, TakesPlacesOfAMatrixByTheSeed)
{
    const std::string matrix = "ms,one-way,a,b,c,d\na,0,1,2,3\nb,11,0,4,5\nc,12,14,0,6\n"
                               "d,13,15,16,0\n";
    std::set<std::string> first;
    for (uint32_t run = 1; run <= 10; ++run)
    {
        BuildFrom(matrix, 2, 0, run);
        const std::string a = topology.HostLabel(1).substr(8);
        const std::string b = topology.HostLabel(2).substr(8);
        EXPECT_NE(a, b) << "places are taken once while there are any";
        first.insert(a);
        const Time there = Delay(1, 2);
        const bool before = a < b;
        EXPECT_EQ(there < MilliSeconds(10), before) << "the row is where it comes from";
        Clear();
        BuildFrom(matrix, 2, 0, run);
        EXPECT_EQ(topology.HostLabel(1).substr(8), a);
        Clear();
    }
    EXPECT_GT(first.size(), 2U);
}

TEST_F(FileTopology, HasRoomForMoreServersThanPlaces)
{
    BuildFrom("ms,rtt,a,b\na,0.6,10\nb,10,\n", 4, 1);
    EXPECT_EQ(topology.HostLabel(1).substr(8), topology.HostLabel(3).substr(8));
    const bool atA = topology.HostLabel(1) == "server-1 (a)";
    EXPECT_NEAR(Delay(1, 3).GetSeconds(), atA ? 0.0003 : 0.0001, 1e-5);
    EXPECT_NEAR(Delay(1, 2).GetSeconds(), 0.005, 1e-5);
    EXPECT_NEAR(Delay(5, 2).GetSeconds(), 0.005, 1e-5);
}

TEST_F(FileTopology, IsTheSameWhereGzipCompressedIt)
{
    BuildFrom(EDGES + "1,2,5ms,,\n", 2, 0);
    Clear();
    const std::string packed = folder / "net.csv.gz";
    ASSERT_EQ(std::system(("gzip " + (folder / "net.csv").string()).c_str()), 0);
    TopologyOptions options;
    options.name = packed;
    options.servers = 2;
    options.clients = 0;
    Build(options, 1);
    EXPECT_NEAR(Delay(1, 2).GetSeconds(), 0.005, 2e-5);
}

TEST_F(FileTopology, ThatIsTooLongIsRefusedAtItsHeader)
{
    const std::string path = folder / "long.csv";
    for (const auto& [header, most] : {std::pair(EDGES, "64"), std::pair(TRACE, "1024")})
    {
        std::ofstream(path) << header << "1,2,";
        std::filesystem::resize_file(path, TopologyFile::MAX_TRACE_BYTES + 1); // takes no room
        TopologyOptions options;
        options.name = path;
        try
        {
            BuildTopology(options);
            ADD_FAILURE() << "no error";
        }
        catch (const std::invalid_argument& error)
        {
            EXPECT_EQ(error.what(),
                      path + ":1: the file is too long, expected at most " + most + " MiB");
        }
    }
}

TEST_F(FileTopology, ThatCannotBeReadIsNamed)
{
    TopologyOptions options;
    options.name = folder / "none.csv";
    try
    {
        BuildTopology(options);
        FAIL() << "no error";
    }
    catch (const std::runtime_error& error)
    {
        EXPECT_EQ(error.what(),
                  "option --topology: '" + options.name +
                      "', expected a topology's name or a readable file with a network, but there "
                      "is no such file");
    }
}

} // namespace
} // namespace nctest
