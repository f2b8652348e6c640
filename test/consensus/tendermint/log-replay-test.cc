// What correct validators did, step by step, by an executable specification that is not this
// project's, and by hand.

#include "log-replay.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <string>
#include <vector>
#include <zlib.h>

using nctest::OwnMessages;

namespace
{

using Lines = std::vector<std::string>;

/** @return the lines of a file, gzipped or not */
Lines
ReadLines(const std::filesystem::path& path)
{
    const gzFile file = gzopen(path.c_str(), "rb");
    EXPECT_NE(file, nullptr) << path;
    Lines lines(1);
    std::vector<char> block(1 << 16);
    for (int got = 0; file && (got = gzread(file, block.data(), block.size())) > 0;)
    {
        for (int i = 0; i < got; ++i)
        {
            if (block[i] == '\n')
            {
                lines.emplace_back();
            }
            else
            {
                lines.back().push_back(block[i]);
            }
        }
    }
    gzclose(file);
    lines.pop_back();
    return lines;
}

/**
 * Replays the files of a folder that are there.
 * @return number of logs
 */
std::size_t
ReplayFolder(const std::filesystem::path& folder)
{
    std::size_t logs = 0;
    const auto replay = [&](const std::filesystem::path& path, OwnMessages own) {
        for (const std::string& line : std::filesystem::exists(path) ? ReadLines(path) : Lines{})
        {
            EXPECT_EQ(ReplayLog(nlohmann::json::parse(line), own), "");
            EXPECT_EQ(ReplayLog(nlohmann::json::parse(line), own, true), "");
            ++logs;
        }
    };
    for (const std::string end : {".jsonl", ".jsonl.gz"})
    {
        replay(folder / ("runs" + end), OwnMessages::COUNT_AT_ONCE);
        replay(folder / ("scenarios" + end), OwnMessages::ARE_INPUTS);
    }
    return logs;
}

} // namespace

TEST(TendermintLogs, OfThisProjectAreReplayed)
{
    EXPECT_EQ(ReplayFolder(NC_OWN_TENDERMINT_LOGS), 3U);
}

// To compare with another implementation, set CMake's NC_TENDERMINT_LOGS to a folder with its logs.
// As in logs/runs.jsonl, each line has one validator's steps: the event (`in`), the reaction
// (`out`) and the new `state`. Its own messages take effect at once in runs.jsonl, and are separate
// events in scenarios.jsonl.
#ifdef NC_TENDERMINT_LOGS
TEST(TendermintLogs, OfAnotherSpecificationAreReplayed)
{
    EXPECT_GT(ReplayFolder(NC_TENDERMINT_LOGS), 0U);
}
#endif
