// SPDX-License-Identifier: MIT
// Networks that are as a recording of heartbeats was.

#include "support/net-fixture.h"
#include "support/temporary-folder.h"
#include "topology/topology-file.h"

#include <fstream>
#include <sstream>
#include <stdexcept>
#include <string>

using namespace ns3;

namespace nctest
{
namespace
{

/** @return a recording of an hour with a heartbeat each 100 ms, which takes 10 ms; from 1000 to
 * 1003 s nothing arrives until the end, and from 2000 to 2001 s all is lost */
std::string
Recording()
{
    std::ostringstream text;
    text << "observer,target,seq,sent_s,arrived_s\n";
    for (int i = 0; i < 36000; ++i)
    {
        const double sent = i / 10.0;
        text << "1,2," << i << ',' << sent << ',';
        if (sent < 2000 || sent >= 2001)
        {
            text << (sent >= 1000 && sent < 1003 ? 1003.01 : sent + 0.01);
        }
        text << '\n';
    }
    return text.str();
}

class RecordedNetwork : public NetTest
{
  protected:
    /** @return delays in ms of datagrams from server 1 to 2, -1 for those that were lost */
    std::vector<int> DelaysFrom(const std::string& name, Time start, uint32_t count)
    {
        TopologyOptions options;
        options.name = name;
        options.servers = 2;
        options.clients = 0;
        Build(options);
        End(1).SendTrain(start, MilliSeconds(500), count, 2);
        RunUntil(start + Seconds(20));
        std::vector<int> delays(count, -1);
        for (const Arrival& arrival : End(2).arrivals)
        {
            const Time sent = start + arrival.number * MilliSeconds(500);
            delays[arrival.number] = static_cast<int>((arrival.at - sent).GetMilliSeconds());
        }
        Clear();
        return delays;
    }

    TemporaryFolder m_folder;
};

TEST_F(RecordedNetwork, HoldsBackAndLosesWhatTheRecordingDid)
{
    const std::string path = m_folder / "drive.csv";
    std::ofstream(path) << Recording();
    EXPECT_EQ(DelaysFrom(path, Seconds(999), 3), (std::vector<int>{10, 10, 3010}));
    EXPECT_EQ(DelaysFrom(path, Seconds(2000), 3), (std::vector<int>{-1, -1, 10}));
    // The answer to what waited for the end of a stall does not wait again.
    EXPECT_EQ(DelaysFrom("round-trips:" + path, Seconds(999), 3), (std::vector<int>{5, 5, 3005}));
}

TEST_F(RecordedNetwork, LetsEachPathBeginAtAnotherMoment)
{
    const std::string path = m_folder / "drive.csv";
    std::ofstream(path) << Recording();
    TopologyOptions options;
    options.name = path;
    options.servers = 3; // with three paths: from 0, 1200 and 2400 s on
    options.clients = 0;
    Build(options);
    EXPECT_EQ(topology.Repetition(), Seconds(3600));
    End(1).SendTrain(Seconds(800), MilliSeconds(500), 1, 3); // 2000 s of the recording
    End(1).SendTrain(Seconds(800), MilliSeconds(500), 1, 2);
    RunUntil(Seconds(810));
    EXPECT_EQ(End(2).arrivals.size(), 1U);
    EXPECT_TRUE(End(3).arrivals.empty());
}

TEST_F(RecordedNetwork, SaysIfOnePairIsFarShorter)
{
    const std::string path = m_folder / "uneven.csv";
    const auto notesOn = [&](const std::string& prefix, int longer) {
        std::ofstream file(path);
        file << "observer,target,sent_s,arrived_s\n";
        for (int second = 0; second < longer; ++second)
        {
            for (int target = second < 100 ? 2 : 3; target <= 3; ++target)
            {
                file << "1," << target << ',' << second << ',' << second << ".02\n";
            }
        }
        file.close();
        testing::internal::CaptureStderr();
        ReadTopologyFile(prefix + path, 3);
        return testing::internal::GetCapturedStderr();
    };
    for (const char* prefix : {"", "round-trips:"})
    {
        EXPECT_PRED_FORMAT2(testing::IsSubstring,
                            "one pair lasts only 100 s of the 400 s",
                            notesOn(prefix, 400));
        EXPECT_EQ(notesOn(prefix, 101), "");
    }
    EXPECT_EQ(notesOn("radios:", 400), "");
}

TEST(RecordingFile, HasAPeriodAndDelaysFromZeroOnOrIsRefused)
{
    std::istringstream lost("seq,sent_s,arrived_s\n1,0.1,\n2,0.2,\n");
    EXPECT_THROW(ParseTopologyFile(lost, "lost.csv", 2), std::invalid_argument);
    std::istringstream two("observer,target,sent_s,arrived_s\n1,2,0,0.1\n1,2,1,1.1\n1,2,2,2.1\n"
                           "1,3,5,5.1\n1,3,6,6.1\n");
    const TopologyFile both = ParseTopologyFile(two, "two.csv", 2);
    EXPECT_EQ(both.periods, (std::vector{Seconds(3), Seconds(2)}));
    ASSERT_EQ(both.samples.size(), 2U);
    EXPECT_EQ(both.samples[0].size(), 3U);
    std::istringstream skewed("seq,sent_s,arrived_s\n1,100.1,0.1\n2,100.2,0.25\n");
    const TopologyFile file = ParseTopologyFile(skewed, "skewed.csv", 2);
    ASSERT_EQ(file.samples.size(), 1U);
    EXPECT_EQ(file.samples[0][0].delay, Time(0)) << "clocks differ";
    EXPECT_EQ(file.samples[0][1].delay, MilliSeconds(50));
}

} // namespace
} // namespace nctest
