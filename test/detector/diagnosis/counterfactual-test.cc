// SPDX-License-Identifier: MIT
#include "model/detector/diagnosis/counterfactual.h"
#include "model/detector/features/panel-columns.h"

#include <gtest/gtest.h>

namespace ns3::neural
{

namespace
{

using OddsOfRow = std::function<float(const std::vector<float>&)>;

/** @return the names of the drivers, for a row in which each feature is 1 in place of 0 */
std::vector<std::string>
DriversBy(const OddsOfRow& model, MeasurementSet unusual = {})
{
    const Path path{2, 1};
    const std::map<Path, std::vector<float>> usual{{path, std::vector<float>(VITALS_FEATURES)}};
    const auto rescore = [&](const Incident&, std::span<const Counterfactual> cases) {
        std::vector<float> odds;
        for (const Counterfactual& each : cases)
        {
            std::vector<float> row(VITALS_FEATURES, 1);
            each.Apply(path, row);
            odds.push_back(model(row));
        }
        return odds;
    };
    std::vector<std::string> names;
    for (const auto& [place, share] :
         Attribute({}, usual, MeasurementSet().set(), unusual, rescore).drivers)
    {
        names.push_back(Measurements()[place].name);
    }
    return names;
}

TEST(Attribution, NamesTheStrongestMeasurementsFirstAndLeavesOutFaintOnes)
{
    const auto sum = [](const auto& row) {
        return 3 * row[DROP_32] + 5 * row[WRITE_TIME] + 0.2F * row[MEMORY_USED] - row[QUOTA_USED];
    };
    EXPECT_EQ(DriversBy(sum), (std::vector<std::string>{"write time", "packet loss"}));
    EXPECT_EQ(DriversBy(sum, MeasurementSet().set(static_cast<std::size_t>(Measured::PACKET_LOSS))),
              std::vector<std::string>{"packet loss"});
}

TEST(Attribution, FindsMeasurementsThatStandInForEachOtherOrCountOnlyTogether)
{
    const std::vector<std::string> both{"packet loss", "write time"};
    EXPECT_EQ(DriversBy([](const auto& row) { return std::max(row[DROP_32], row[WRITE_TIME]); }),
              both);
    EXPECT_EQ(DriversBy([](const auto& row) { return row[DROP_32] * row[WRITE_TIME]; }), both);
}

TEST(Measurements, HaveEachFeatureOnceApartFromThoseThatSayWhatIsUsual)
{
    std::vector<int> counts(VITALS_FEATURES);
    for (const Measurement& measurement : Measurements())
    {
        for (const std::size_t feature : measurement.features)
        {
            ++counts.at(feature);
        }
    }
    for (std::size_t feature = 0; feature < counts.size(); ++feature)
    {
        const std::string& name = FeatureNames(Profile::VITALS)[feature];
        const bool isContext = name.starts_with("usual_") || name.ends_with("_noise") ||
                               name.ends_with("_spread") || name == "common_answer_gaps" ||
                               name == "witnesses" || name == "recent_restart";
        EXPECT_EQ(counts[feature], isContext ? 0 : 1) << name;
    }
}

} // namespace

} // namespace ns3::neural
