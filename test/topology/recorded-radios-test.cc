// SPDX-License-Identifier: MIT
// Servers behind the radios of a recording: --topology=radios:FILE.

#include "support/net-fixture.h"
#include "support/temporary-folder.h"
#include "topology/topology-file.h"

#include <fstream>
#include <functional>
#include <set>
#include <stdexcept>
#include <string>

using namespace ns3;

namespace nctest
{
namespace
{

constexpr int LOST = -1;
constexpr int PINGS_PER_SECOND = 10;

/** The pings of one synthetic radio. */
struct PingSeries
{
    int seconds;
    std::function<int(int)> roundTripMs; //!< by the number of the ping; or LOST
};

PingSeries
Steady(int seconds, int roundTripMs)
{
    return {seconds, [roundTripMs](int) { return roundTripMs; }};
}

/** One-way delays in ms of datagrams that are sent as often as the pings; or LOST. */
using DelaysMs = std::vector<int>;

std::ptrdiff_t
CountOf(const DelaysMs& delays, int delay)
{
    return std::count(delays.begin(), delays.end(), delay);
}

class RecordedRadios : public NetTest
{
  protected:
    TopologyOptions OptionsFor(const std::vector<PingSeries>& all,
                               uint32_t servers,
                               uint32_t clients)
    {
        const std::string path = m_folder / "pings.csv";
        std::ofstream file(path);
        file << "observer,target,sent_ms,arrived_ms\n";
        for (std::size_t series = 0; series < all.size(); ++series)
        {
            for (int ping = 0; ping < all[series].seconds * PINGS_PER_SECOND; ++ping)
            {
                const int roundTrip = all[series].roundTripMs(ping);
                file << "1," << series + 2 << ',' << 100 * ping << ','
                     << (roundTrip == LOST ? "" : std::to_string(100 * ping + roundTrip)) << '\n';
            }
        }
        TopologyOptions options;
        options.name = "radios:" + path;
        options.servers = servers;
        options.clients = clients;
        return options;
    }

    /** @return the delays of all paths, by sender and receiver */
    std::map<std::pair<uint32_t, uint32_t>, DelaysMs> Measure(const TopologyOptions& options,
                                                              int seconds,
                                                              uint32_t seed = 1)
    {
        Build(options, seed);
        const Time gap = Seconds(1) / PINGS_PER_SECOND;
        std::map<std::pair<uint32_t, uint32_t>, DelaysMs> paths;
        for (uint32_t from = 1; from <= ends.size(); ++from)
        {
            for (uint32_t to = 1; to <= ends.size(); ++to)
            {
                if (from != to)
                {
                    End(from).SendTrain(Time(0), gap, seconds * PINGS_PER_SECOND, to);
                    paths[{from, to}].assign(seconds * PINGS_PER_SECOND, LOST);
                }
            }
        }
        RunUntil(Seconds(seconds + 10));
        for (uint32_t to = 1; to <= ends.size(); ++to)
        {
            for (const Arrival& arrival : End(to).arrivals)
            {
                paths[{arrival.from, to}][arrival.number] =
                    static_cast<int>((arrival.at - arrival.number * gap).GetMilliSeconds());
            }
        }
        Clear();
        return paths;
    }

    TemporaryFolder m_folder;
};

/// 20 ms for a minute, but 80 ms for two of its seconds.
const PingSeries ONE_EPISODE{60, [](int ping) { return ping >= 100 && ping < 120 ? 80 : 20; }};

TEST_F(RecordedRadios, APathHasTheRoundTripsOfBothRadiosAndClientsAreWired)
{
    auto paths = Measure(OptionsFor({Steady(10, 20), Steady(10, 60)}, 2, 1), 1);
    EXPECT_EQ((paths[{1, 2}]), DelaysMs(10, 40));
    EXPECT_EQ((paths[{2, 1}]), DelaysMs(10, 40));
    EXPECT_EQ((std::set{paths[{3, 1}][0], paths[{2, 3}][0]}), (std::set{11, 31}));
}

TEST_F(RecordedRadios, OnlyTheFirstServersHaveARadioIfTheOptionsSaySo)
{
    TopologyOptions options = OptionsFor({Steady(10, 20)}, 3, 0);
    options.radios = 1;
    auto paths = Measure(options, 1);
    EXPECT_EQ((paths[{1, 2}]), DelaysMs(10, 11));
    EXPECT_EQ((paths[{2, 3}]), DelaysMs(10, 2));
}

TEST_F(RecordedRadios, AnEpisodeHitsAllPathsOfOneServerAndReachesTheOthersMuchLater)
{
    auto paths = Measure(OptionsFor({ONE_EPISODE}, 3, 1), 60);
    const auto addedBy = [&](uint32_t host, std::size_t at) { // as the wired client sees it
        return host == 4 ? 1 : paths[{host, 4}][at] - 1;
    };
    for (const auto& [path, delays] : paths)
    {
        for (std::size_t at = 0; at < delays.size(); ++at)
        {
            ASSERT_EQ(delays[at], addedBy(path.first, at) + addedBy(path.second, at));
        }
    }
    for (std::size_t at = 0; at < 600; ++at)
    {
        const std::multiset<int> in20sSteps{addedBy(1, at),
                                            addedBy(1, (at + 200) % 600),
                                            addedBy(1, (at + 400) % 600)};
        ASSERT_EQ((std::multiset{addedBy(1, at), addedBy(2, at), addedBy(3, at)}), in20sSteps);
    }
    EXPECT_EQ(CountOf(paths[{1, 4}], 41), 20);
}

TEST_F(RecordedRadios, TheSeedChoosesTheMomentAndTheSeries)
{
    const TopologyOptions one = OptionsFor({ONE_EPISODE}, 1, 1);
    EXPECT_EQ(Measure(one, 60, 1), Measure(one, 60, 1));
    EXPECT_NE(Measure(one, 60, 1), Measure(one, 60, 2));
    const TopologyOptions two = OptionsFor({Steady(10, 20), Steady(10, 60)}, 1, 1);
    std::set<int> delays;
    for (uint32_t seed = 1; seed <= 10; ++seed)
    {
        delays.insert(Measure(two, 1, seed)[{1, 2}][0]);
    }
    EXPECT_EQ(delays, (std::set{11, 31}));
}

TEST_F(RecordedRadios, EachSeriesHasItsFullLength)
{
    const TopologyOptions options = OptionsFor({Steady(5, 20), ONE_EPISODE}, 2, 0);
    EXPECT_EQ(CountOf(Measure(options, 120)[{1, 2}], 50), 40);
    Build(options);
    EXPECT_EQ(topology.Repetition(), Seconds(5));
}

TEST_F(RecordedRadios, AStretchRepeatsItsOwnPartOfEachSeries)
{
    const auto halves = [](int seconds, int first, int second) {
        return PingSeries{seconds, [=](int ping) { return ping < 5 * seconds ? first : second; }};
    };
    TopologyOptions options = OptionsFor({halves(4, 20, 40), halves(30, 100, 140)}, 2, 0);
    const TopologyFile file = ReadTopologyFile(options.name, 2);
    for (const auto& [from, to, delay] : {std::tuple{0.0, 0.5, 60}, {0.5, 1.0, 90}})
    {
        options.file = std::make_shared<TopologyFile>(StretchOf(file, from, to));
        EXPECT_EQ((Measure(options, 40)[{1, 2}]), DelaysMs(400, delay)) << from;
    }
}

TEST_F(RecordedRadios, PingsAreLostAsOftenAsRecordedAndOnlyOutagesStopBothDirections)
{
    struct Case
    {
        int inARow; // of 20 pings
        int lostInBoth;
    };

    for (const Case& each : {Case{1, 0}, {2, 0}, {10, 8}})
    {
        SCOPED_TRACE(each.inARow);
        const PingSeries series{20, [&](int ping) {
                                    return (ping + 15) % 20 < each.inARow ? LOST : 198;
                                }};
        auto paths = Measure(OptionsFor({series}, 1, 1), 20);
        const DelaysMs &up = paths[{1, 2}], &down = paths[{2, 1}];
        int fromServer = 0;
        int fromClient = 0;
        int inBoth = 0;
        for (std::size_t at = 0; at < up.size(); ++at)
        {
            const std::size_t answer = (at + 1) % up.size(); // a request takes 100 ms
            fromServer += up[at] == LOST || down[answer] == LOST;
            fromClient += down[at] == LOST || up[answer] == LOST;
            inBoth += up[at] == LOST && down[at] == LOST;
        }
        EXPECT_EQ(fromServer, 10 * each.inARow);
        EXPECT_EQ(fromClient, 10 * each.inARow);
        EXPECT_EQ(inBoth, 10 * each.lostInBoth);
        EXPECT_EQ(CountOf(up, LOST), CountOf(down, LOST));
        EXPECT_EQ(CountOf(up, LOST) + CountOf(up, 100), 200) << "all others have the usual delay";
    }
}

TEST_F(RecordedRadios, APacketWaitsForTheEndOfAStall)
{
    const PingSeries stall{20,
                           [](int ping) { return 20 + (ping / 30 == 1 ? 100 * (60 - ping) : 0); }};
    const DelaysMs up = Measure(OptionsFor({stall}, 1, 1), 20)[{1, 2}];
    EXPECT_EQ(*std::max_element(up.begin(), up.end()), 3011);
}

TEST_F(RecordedRadios, OtherFilesAreRefused)
{
    const std::string path = m_folder / "other.csv";
    for (const auto& [text, cause] :
         {std::pair{"from,to,delay\n1,2,1ms\n", "no recording"},
          {"sent_s,arrived_s\n", "no heartbeat"},
          {"sent_s,arrived_s\n1,\n2,\n", "none that arrived"},
          {"seq,sent_s,arrived_s\n1,1,1.1\n2,1,1.2\n", "sent at the same time"}})
    {
        std::ofstream(path) << text;
        try
        {
            ReadTopologyFile("radios:" + path, 2);
            ADD_FAILURE() << text;
        }
        catch (const std::invalid_argument& error)
        {
            EXPECT_PRED_FORMAT2(testing::IsSubstring, cause, error.what());
        }
    }
}

} // namespace
} // namespace nctest
