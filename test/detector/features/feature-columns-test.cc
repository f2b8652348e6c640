#include "model/detector/features/feature-columns.h"
#include "model/detector/learning/window-dataset.h"

#include <algorithm>
#include <gtest/gtest.h>

using namespace ns3::neural;

namespace
{

/** A run with one row, whose features are their places, as an earlier or today's version wrote it.
 */
CorpusRun
RunOf(const std::vector<std::string>& missing)
{
    CorpusRun run;
    run.name = "recorded";
    run.profile = Profile::VITALS;
    run.subtypes = {"none"};
    run.missing = missing;
    CorpusRow row;
    row.observer = 1;
    row.target = 2;
    row.label = FailureClass::HEALTHY;
    row.weight = 1;
    run.rows.push_back(row);
    for (std::size_t i = 0; i < FeatureNames(Profile::VITALS).size(); ++i)
    {
        run.features.push_back(static_cast<float>(i));
    }
    return run;
}

} // namespace

TEST(FeatureColumns, OfAnEarlierRecordingAreArrangedAsTheyAreToday)
{
    std::vector<std::string> names = FeatureNames(Profile::VITALS);
    const std::string gone = LaterFeatures().front();
    names.erase(std::find(names.begin(), names.end(), gone));
    EXPECT_EQ(MissingFeatures(names, Profile::VITALS), std::vector{gone});
    std::vector<float> rows(2 * names.size());
    for (std::size_t i = 0; i < rows.size(); ++i)
    {
        rows[i] = static_cast<float>(i + 1);
    }
    const std::vector<float> arranged = ArrangeRows(rows, names, Profile::VITALS);
    const std::size_t width = names.size() + 1;
    const std::size_t place = ColumnsOf({gone})[0];
    ASSERT_EQ(arranged.size(), 2 * width);
    EXPECT_EQ(arranged[0], 1);
    EXPECT_EQ(arranged[place], 0);
    EXPECT_EQ(arranged[place + 1], static_cast<float>(place + 1));
    EXPECT_EQ(arranged.back(), static_cast<float>(rows.size()));
    names.erase(names.begin());
    EXPECT_THROW(MissingFeatures(names, Profile::VITALS), std::invalid_argument);
}

TEST(FeatureColumns, ADataSetHasThoseThatAllItsRunsHave)
{
    DatasetOptions options;
    options.profile = Profile::VITALS;
    options.window = 1;
    WindowDataset dataset(options);
    dataset.AddRun(RunOf({}));
    const std::size_t all = dataset.FeatureCount();
    dataset.AddRun(RunOf(LaterFeatures()));
    EXPECT_EQ(dataset.FeatureCount(), all - LaterFeatures().size());
    for (uint32_t run = 0; run < 2; ++run)
    {
        for (std::size_t i = 0; i < dataset.FeatureCount(); ++i)
        {
            const auto place = static_cast<float>(ColumnsOf({dataset.FeaturesOfRows()[i]})[0]);
            EXPECT_EQ(dataset.Row(run, 0)[i], place) << run << " " << dataset.FeaturesOfRows()[i];
        }
    }
}

TEST(FeatureColumns, ARunThatLacksWhatAModelSeesIsRefused)
{
    DatasetOptions options;
    options.profile = Profile::WITNESS;
    options.window = 1;
    options.features = {"guilty", "answer_excess"};
    WindowDataset dataset(options);
    dataset.AddRun(RunOf({"heartbeat_excess"}));
    EXPECT_EQ(dataset.Row(0, 0)[0], static_cast<float>(ColumnsOf({"guilty"})[0]));
    EXPECT_THROW(dataset.AddRun(RunOf({"answer_excess"})), std::runtime_error);
}

TEST(FeatureColumns, ARunWithTheFirst84GetsAWarningFromAModelWithMore)
{
    DatasetOptions options;
    options.profile = Profile::VITALS;
    options.features = FeatureNames(Profile::VITALS);
    WindowDataset dataset(options);
    testing::internal::CaptureStderr();
    dataset.AddRun(RunOf({options.features.begin() + 84, options.features.end()}));
    EXPECT_PRED_FORMAT2(testing::IsSubstring,
                        "record it again",
                        testing::internal::GetCapturedStderr());
    EXPECT_EQ(dataset.FeaturesOfRows(), options.features);
}
