// SPDX-License-Identifier: MIT
#include "model/codec/csv-table.h"
#include "programs/files/row-writer.h"
#include "support/temporary-folder.h"

#include <fstream>
#include <gtest/gtest.h>
#include <string>

namespace ns3
{

TEST(NamesInFiles, ReadBackAsTheSameAndAreNoFormulas)
{
    const std::pair<std::string, std::string> names[] = {
        {"phi-gaussian", "phi-gaussian"},
        {"threshold=8,window=100", "\"threshold=8,window=100\""},
        {"=1+1", "'=1+1"},
        {"@home,away", "\"'@home,away\""},
        {"-slow", "'-slow"},
        {"-5", "-5"},
        {"rack #1", "\"rack #1\""},
        {"a \"b\"", "\"a \"\"b\"\"\""},
    };
    const nctest::TemporaryFolder folder;
    std::ofstream file(folder / "names.csv");
    file << "name,number\n";
    for (const auto& [name, field] : names)
    {
        EXPECT_EQ(FormatFileText(name), field);
        file << FormatFileText(name) << ",1\n";
    }
    file.close();
    codec::CsvTable table(folder / "names.csv", {"name"});
    for (const auto& [name, field] : names)
    {
        ASSERT_TRUE(table.Next());
        EXPECT_EQ(table.Cell(0), name);
    }
}

} // namespace ns3
