// SPDX-License-Identifier: MIT
#include "model/detector/diagnosis/alert-rules.h"
#include "model/detector/features/panel-columns.h"

#include "ns3/neural-features.h"

#include <gtest/gtest.h>

namespace
{

/**
 * @param keys of the rules
 * @param ticks a # for each tick at which the disk is worn
 * @return a # for each tick at which the rules report a slow disk
 */
std::string
DiskAlertAt(const ns3::detection::DetectorParameters& keys, std::string ticks)
{
    using namespace ns3::neural;
    const auto rules = MakeAlertRules(keys, std::chrono::milliseconds(100));
    rules->SetPeerCount(1);
    for (char& tick : ticks)
    {
        std::vector<float> row(VITALS_FEATURES);
        row[DISK_USED] = tick == '#' ? 0.7F : 0;
        rules->Take({0}, row.data());
        Scores scores;
        rules->Score({0}, {}, &scores);
        tick = scores.cause == FailureCause::DISK ? '#' : '.';
    }
    return ticks;
}

} // namespace

TEST(AlertRules, HoldAndKeepFiringAsInPrometheus)
{
    const std::string worn = ".####.##...##....";
    const std::vector<std::array<std::string, 3>> cases{{"0s", "0s", worn},
                                                        {"200ms", "0s", "...##............"},
                                                        {"110ms", "0s", "...##............"},
                                                        {"200ms", "200ms", "...#######......."},
                                                        {"200ms", "210ms", "...#############."}};
    for (const auto& [hold, keep, firing] : cases)
    {
        EXPECT_EQ(DiskAlertAt({{"disk-hold", hold}, {"disk-keep-firing", keep}}, worn), firing)
            << hold << ", " << keep;
    }
}
