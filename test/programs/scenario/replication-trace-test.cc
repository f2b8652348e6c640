// SPDX-License-Identifier: MIT
// replication.csv beside what clients saw.
#include "csv-rows.h"
#include "program-runner.h"

#include <gtest/gtest.h>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string>
#include <vector>

using namespace nctest;

namespace
{

/** Times of the servers that did a thing by `time`, from a column of replication.csv. */
std::size_t
CountBy(const std::vector<Row>& copies, std::size_t column, double time)
{
    std::size_t count = 0;
    for (const Row& copy : copies)
    {
        count += !copy.at(column).empty() && std::stod(copy.at(column)) <= time ? 1 : 0;
    }
    return count;
}

/** Rows of replication.csv by what identifies an operation: client and call. */
std::map<std::string, std::vector<Row>>
ReadCopies(const std::string& folder)
{
    std::map<std::string, std::vector<Row>> copies;
    auto rows = ReadCsv(ReadAll(folder + "/replication.csv"));
    rows.erase(rows.begin());
    for (const Row& row : rows)
    {
        copies[row.at(1) + " " + row.at(0)].push_back(row);
    }
    return copies;
}

/** Calls `check(operation, call)` for each answered put of a run, `call` as in the file. */
template <typename Check>
void
ForEachAnsweredPut(const std::string& folder, Check check)
{
    std::istringstream history(ReadAll(folder + "/history.ndjson"));
    std::size_t answered = 0;
    for (std::string line; std::getline(history, line);)
    {
        const auto operation = nlohmann::json::parse(line);
        const std::size_t call = line.find("\"call\":") + 7;
        if (operation.at("op") == "put" && operation.at("ret") >= 0)
        {
            ++answered;
            check(operation, line.substr(call, line.find(',', call) - call));
        }
    }
    EXPECT_GT(answered, 50U);
}

} // namespace

TEST(ReplicationTrace, AMajorityHadEachWriteOnDiskBeforeTheClientHeardOfIt)
{
    const TemporaryFolder folder;
    const std::string run = folder / "raft";
    ASSERT_EQ(RunProgramLine("consensus-scenario --quiet --duration=20s --replication-trace"
                             " --fault=host-crash@8s+4s:node=leader --out=" +
                             run)
                  .status,
              0);
    const auto copies = ReadCopies(run);
    ForEachAnsweredPut(run, [&](const nlohmann::json& operation, const std::string& call) {
        const auto& own = copies.at(std::to_string(operation.at("client").get<int>()) + " " + call);
        EXPECT_GE(CountBy(own, 5, operation.at("ret")), 3U) << call;
        EXPECT_GE(CountBy(own, 6, operation.at("ret")), 1U) << call;
    });
}

TEST(ReplicationTrace, AValidatorHadExecutedEachWriteBeforeTheClientHeardOfIt)
{
    const TemporaryFolder folder;
    const std::string run = folder / "tendermint";
    ASSERT_EQ(RunProgramLine("consensus-scenario --quiet --protocol=tendermint --duration=20s"
                             " --replication-trace --out=" +
                             run)
                  .status,
              0);
    const auto copies = ReadCopies(run);
    ForEachAnsweredPut(run, [&](const nlohmann::json& operation, const std::string& call) {
        const auto& own = copies.at(std::to_string(operation.at("client").get<int>()) + " " + call);
        EXPECT_GE(CountBy(own, 6, operation.at("ret")), 1U) << call;
    });
}
