// What pairs of one recording have to do with each other.
#include "programs/replay/recording-replay.h"
#include "support/temporary-folder.h"

#include <cstdio>
#include <fstream>
#include <gtest/gtest.h>
#include <map>
#include <string>
#include <vector>

namespace ns3
{

using detection::Nanos;

namespace
{

/**
 * Heartbeats every 100 ms for 70 s, which take 1 ms. Server 3 is silent from 62 to 62.6 s, server 2
 * from 65 to 67 s.
 *
 * @param pairs observer and target of each as the file names them, empty where it names none
 */
std::string
Recording(const std::vector<std::string>& pairs)
{
    std::string rows =
        pairs.front().empty() ? "seq,sent_s,arrived_s\n" : "observer,target,seq,sent_s,arrived_s\n";
    for (int i = 0; i < 700; ++i)
    {
        for (const std::string& pair : pairs)
        {
            const bool silent = pair == "1,3," ? i > 620 && i < 626 : i > 650 && i < 670;
            if (!silent)
            {
                char times[64];
                std::snprintf(times, sizeof(times), "%d,%.1f,%.3f\n", i, i * 0.1, i * 0.1 + 0.001);
                rows += pair + times;
            }
        }
    }
    return rows;
}

/** @return by observer how long server 2 was silent in the end when it was suspected */
std::map<uint32_t, Nanos>
SilenceTolerated(const std::string& recording, const detection::DetectorSpec& detector)
{
    const nctest::TemporaryFolder folder;
    const std::string path = folder / "heartbeats.csv";
    std::ofstream(path) << recording;
    ReplaySetup setup;
    setup.detectors.push_back(detector);
    RecordingReplay replay(SurveyHeartbeats(path, nullptr), setup);
    std::map<uint32_t, Nanos> tolerated;
    replay.OnSuspicion([&](const RecordingReplay::Pair& pair,
                           std::size_t /* detector */,
                           Nanos time,
                           bool suspected,
                           double /* level */) {
        if (suspected && pair.target != 3)
        {
            tolerated[pair.observer] = time - std::chrono::milliseconds(65001);
        }
    });
    replay.Run(nullptr);
    return tolerated;
}

} // namespace

TEST(RecordingReplay, ObserversRememberWhatTheyMetOfAllTheirPeers)
{
    using Tolerated = std::map<uint32_t, Nanos>;
    const Nanos usual = std::chrono::milliseconds(130);
    const Nanos learnt = std::chrono::milliseconds(780);
    const detection::DetectorSpec rule{"longest-silence", {}};
    EXPECT_EQ(SilenceTolerated(Recording({"1,2,", "1,3,", "4,2,"}), rule),
              (Tolerated{{1, learnt}, {4, usual}}));
    EXPECT_EQ(SilenceTolerated(Recording({""}), rule), (Tolerated{{0, usual}}));
    const detection::DetectorSpec gossiping{"longest-silence", {{"gossip", "1"}}};
    EXPECT_EQ(SilenceTolerated(Recording({"1,2,", "1,3,"}), gossiping), (Tolerated{{1, learnt}}));
}

} // namespace ns3
