#include "model/detector/learning/split-mix.h"
#include "model/detector/neural/model-file.h"
#include "synthetic-runs.h"

#include <cmath>
#include <filesystem>
#include <gtest/gtest.h>
#include <limits>

using namespace ns3::neural;
using namespace ns3::neural::test;

namespace
{

StoredModel
Example()
{
    StoredModel model;
    model.config.hidden = 7;
    model.config.classifier = {5, 4};
    std::vector<float> mean(CORE_FEATURES);
    std::vector<float> scale(CORE_FEATURES);
    for (std::size_t i = 0; i < CORE_FEATURES; ++i)
    {
        mean[i] = 0.1F * static_cast<float>(i);
        scale[i] = 1.0F / static_cast<float>(i + 3);
    }
    model.normaliser = Normaliser(mean, scale);
    model.calibration.reportRules[2] = {1.5, 0.25, -1, 3};
    model.calibration.classShares = {0.5, 0.1, 0.1, 0.1, 0.1, 0.1};
    model.calibration.classOffsets = {0, -0.1F, 0.2F, -3, 4, -5.5F};
    model.calibration.anomalyThreshold = 1.0 / 3.0;
    model.seed = std::numeric_limits<uint64_t>::max();
    model.bestEpoch = 12;
    model.tensors.push_back({"first", {2, 3}, {1, -2, 3.5F, 1e-38F, 1e38F, 0}});
    model.tensors.push_back({"second", {4}, {0.1F, 0.2F, 0.3F, 0.4F}});
    model.tensors.push_back({"empty", {0, 5}, {}});
    model.forecast.emplace();
    model.forecast->scale.fill(1);
    model.forecast->lastBias[3] = 0.25F;
    return model;
}

std::string
DecodeError(const std::string& bytes)
{
    return ErrorOf([&] { DecodeModelFile(bytes, "some-model"); });
}

void
ExpectOneLineThatNamesTheFile(const std::string& error, const std::string& what)
{
    EXPECT_NE(error.find("some-model"), std::string::npos) << what << ": " << error;
    EXPECT_NE(error.find("expected"), std::string::npos) << what << ": " << error;
    EXPECT_EQ(error.find('\n'), std::string::npos) << what << ": " << error;
}

} // namespace

TEST(NeuralModelFile, GivesBackAllThatWasWritten)
{
    const StoredModel model = Example();
    const StoredModel read = DecodeModelFile(EncodeModelFile(model), "some-model");
    EXPECT_TRUE(read.config == model.config);
    EXPECT_EQ(read.normaliser.Mean(), model.normaliser.Mean());
    EXPECT_EQ(read.normaliser.Scale(), model.normaliser.Scale());
    EXPECT_EQ(read.calibration.classShares, model.calibration.classShares);
    EXPECT_EQ(read.calibration.classOffsets, model.calibration.classOffsets);
    EXPECT_EQ(read.calibration.reportRules[2].begin, 1.5);
    EXPECT_EQ(read.calibration.reportRules[2].threshold, 0.25);
    EXPECT_EQ(read.calibration.anomalyThreshold, model.calibration.anomalyThreshold);
    EXPECT_EQ(read.seed, model.seed);
    EXPECT_EQ(read.bestEpoch, model.bestEpoch);
    ASSERT_EQ(read.tensors.size(), model.tensors.size());
    for (std::size_t i = 0; i < read.tensors.size(); ++i)
    {
        EXPECT_EQ(read.tensors[i].name, model.tensors[i].name);
        EXPECT_EQ(read.tensors[i].shape, model.tensors[i].shape);
        EXPECT_EQ(read.tensors[i].values, model.tensors[i].values);
    }
    using ns3::forecast::LatenessNetwork;
    EXPECT_EQ(LatenessNetwork::Flat(*read.forecast), LatenessNetwork::Flat(*model.forecast));
}

TEST(NeuralModelFile, KnowsOfWhichTypeTheModelIs)
{
    StoredModel model = Example();
    model.config.type = ModelType::STREAMING;
    EXPECT_EQ(DecodeModelFile(EncodeModelFile(model), "some-model").config.type,
              ModelType::STREAMING);
}

TEST(NeuralModelFile, NamesTheFeaturesThatTheModelSees)
{
    StoredModel model = Example();
    model.config.profile = Profile::WITNESS;
    model.config.features = {"guilty", "latency_mean"};
    model.normaliser = Normaliser({1, 2}, {1, 2});
    const StoredModel read = DecodeModelFile(EncodeModelFile(model), "some-model");
    EXPECT_EQ(read.config.Inputs(), model.config.features);
    EXPECT_EQ(read.config.profile, Profile::WITNESS) << "the least that has them";
    model.config.features[0] = "phase_of_the_moon";
    ExpectOneLineThatNamesTheFile(DecodeError(EncodeModelFile(model)), "unknown feature");
}

TEST(NeuralModelFile, IsTheSameForTheSameModel)
{
    EXPECT_EQ(EncodeModelFile(Example()), EncodeModelFile(Example()));
}

TEST(NeuralModelFile, BeginsWithItsMagicAndVersion)
{
    const std::string bytes = EncodeModelFile(Example());
    EXPECT_EQ(bytes.substr(0, 11), "NCMODEL\r\n\x1a\n");
    EXPECT_EQ(bytes[11], 11);
}

TEST(NeuralModelFile, IsRefusedWhereItIsTruncatedAtAnyByte)
{
    const std::string bytes = EncodeModelFile(Example());
    for (std::size_t size = 0; size < bytes.size(); ++size)
    {
        ExpectOneLineThatNamesTheFile(DecodeError(bytes.substr(0, size)), std::to_string(size));
    }
    ExpectOneLineThatNamesTheFile(DecodeError(bytes + '\0'), "a byte more");
}

TEST(NeuralModelFile, IsRefusedWhereAnyBitIsFlipped)
{
    StoredModel small = Example();
    small.forecast.reset();
    // The forecast's 10,000 weights make the file long. Every 17th bit still hits each of them.
    for (const auto& [model, step] : {std::pair(small, 1U), std::pair(Example(), 17U)})
    {
        const std::string bytes = EncodeModelFile(model);
        for (std::size_t bit = 0; bit < 8 * bytes.size(); bit += step)
        {
            std::string changed = bytes;
            changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ (1 << (bit % 8)));
            ExpectOneLineThatNamesTheFile(DecodeError(changed), "bit " + std::to_string(bit));
        }
    }
}

TEST(NeuralModelFile, IsRefusedWhereItIsRandomBytes)
{
    const std::string bytes = EncodeModelFile(Example());
    for (uint64_t seed = 0; seed < 200; ++seed)
    {
        SplitMix64 random(seed);
        std::string noise = seed % 2 == 0 ? std::string() : bytes.substr(0, 15);
        while (noise.size() < 300)
        {
            noise.push_back(static_cast<char>(random.Below(256)));
        }
        ExpectOneLineThatNamesTheFile(DecodeError(noise), "seed " + std::to_string(seed));
    }
}

TEST(NeuralModelFile, SaysWhichVersionItExpects)
{
    std::string bytes = EncodeModelFile(Example());
    bytes[11] = '\x01';
    EXPECT_NE(DecodeError(bytes).find("version 1, expected 3 to 11"), std::string::npos);
}

TEST(NeuralModelFile, SaysThatAForeignFileIsNoModel)
{
    for (const std::string foreign : {"PK\x03\x04 a zip file, as LibTorch writes", "", "NC"})
    {
        ExpectOneLineThatNamesTheFile(DecodeError(foreign), foreign);
    }
    EXPECT_NE(DecodeError("PK\x03\x04").find("not a model of this project"), std::string::npos);
}

// The checksum is right in these: somebody wrote such a file on purpose.
TEST(NeuralModelFile, IsRefusedWhereItsContentMakesNoSense)
{
    const auto errorOf = [](auto change) {
        StoredModel model = Example();
        change(model);
        return DecodeError(EncodeModelFile(model));
    };
    const std::vector<std::pair<std::string, std::string>> errors{
        {"window", errorOf([](auto& m) { m.config.window = 0; })},
        {"huge", errorOf([](auto& m) { m.config.hidden = 1ULL << 40; })},
        {"dropout", errorOf([](auto& m) { m.config.dropout = 2; })},
        {"threshold", errorOf([](auto& m) { m.calibration.anomalyThreshold = -1; })},
        {"threshold", errorOf([](auto& m) {
             m.calibration.anomalyThreshold = std::numeric_limits<double>::quiet_NaN();
         })},
        {"shares", errorOf([](auto& m) { m.calibration.classShares[2] = 0; })},
        {"offsets", errorOf([](auto& m) { m.calibration.classOffsets[2] = std::nanf(""); })},
        {"threshold", errorOf([](auto& m) { m.calibration.reportRules[2].threshold = 0; })},
        {"weights",
         errorOf([](auto& m) { m.tensors[0].values[1] = std::numeric_limits<float>::infinity(); })},
        {"twice", errorOf([](auto& m) { m.tensors[1].name = "first"; })},
        {"negative", errorOf([](auto& m) { m.tensors[1].shape = {-4}; })},
        {"overflow", errorOf([](auto& m) { m.tensors[1].shape = {1LL << 40, 1LL << 40}; })},
        {"more", errorOf([](auto& m) { m.tensors[1].shape = {5}; })},
        {"fewer", errorOf([](auto& m) { m.tensors[1].shape = {3}; })},
    };
    for (const auto& [what, error] : errors)
    {
        ExpectOneLineThatNamesTheFile(error, what);
    }
}

TEST(NeuralModelFile, SaysThatAFileCannotBeRead)
{
    const TestFolder folder;
    for (const std::string& path : {folder.Path("missing"), folder.Path("")})
    {
        const std::string error = ErrorOf([&] { ReadModelFile(path); });
        EXPECT_NE(error.find(path), std::string::npos) << error;
        EXPECT_NE(error.find("train-detector"), std::string::npos) << error;
    }
}

TEST(NeuralModelFile, RatesOfFalseAlarmsBecomeReportRules)
{
    const ReportRules rules = ReadModelFile("models/witness.ncm").calibration.reportRules;
    EXPECT_NEAR(rules[3].threshold, (-1.7029 - std::log(0.05)) / 0.4802, 0.01);
    EXPECT_EQ(rules[5].threshold, HIGHEST_REPORT_THRESHOLD);
    EXPECT_EQ(rules[5].memory, HIGHEST_REPORT_THRESHOLD + 4);
}

TEST(NeuralModelFile, TheDefaultRulesAreThoseOfThePretrainedClassifier)
{
    StoredModel model = ReadModelFile("models/vitals.ncm");
    const std::string pretrained = EncodeModelFile(model);
    model.calibration.reportRules = DEFAULT_REPORT_RULES;
    EXPECT_TRUE(EncodeModelFile(model) == pretrained);
}

TEST(NeuralModelFile, ChosenRulesReplaceOnlyThoseOfTheirClasses)
{
    const std::string rule = R"({"begin": 2, "threshold": 9, "end": 0, "memory": 3})";
    const ReportRules rules = ParseReportRules(R"({"slow": )" + rule + "}");
    EXPECT_EQ(rules[5].threshold, 9);
    EXPECT_EQ(rules[4].threshold, DEFAULT_REPORT_RULES[4].threshold);
    EXPECT_THROW(ParseReportRules(R"({"slw": )" + rule + "}"), std::invalid_argument);
}
