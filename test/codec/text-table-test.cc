// SPDX-License-Identifier: MIT
// The same table as people, spreadsheets and programs save it.
#include "model/codec/text-table.h"
#include "support/temporary-folder.h"

#include <cstdlib>
#include <fstream>
#include <gtest/gtest.h>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace ns3::codec::test
{

namespace
{

using Rows = std::vector<std::vector<std::string>>;

/** @return the cells of a table whose header begins with `name`, or what is said about it */
Rows
Read(const std::string& text)
{
    std::istringstream in(text);
    TextLines lines(in, "t.csv");
    TextTable table(lines);
    TextTable::Row row;
    Rows rows;
    try
    {
        const auto isHeader = [](const auto& header) { return LowerCase(header[0]) == "name"; };
        if (!table.ReadHeader(isHeader, row))
        {
            return {{"no header on line " + std::to_string(lines.Number())}};
        }
        do
        {
            rows.emplace_back(row.begin(), row.end());
        } while (table.Next(row));
    }
    catch (const std::runtime_error& error)
    {
        return {{error.what()}};
    }
    return rows;
}

/** @return Latin-1 as UTF-16 */
std::string
Wide(const std::string& text, bool bigEndian)
{
    std::string wide;
    for (const char c : text)
    {
        wide += bigEndian ? std::string{'\0', c} : std::string{c, '\0'};
    }
    return wide;
}

const Rows CLEAN{{"name", "value", "note"}, {"a", "1.5", ""}, {"b", "20", "x"}};
const Rows NOT_UTF8{{"t.csv is not UTF-8 text: convert it with iconv -f ENCODING -t UTF-8, where "
                     "ENCODING may be UTF-16 or WINDOWS-1252"}};
const std::string PLAIN = "name,value,note\na,1.5,\nb,20,x\n";

} // namespace

TEST(TextTable, IsTheSameHoweverItIsSaved)
{
    const std::pair<const char*, std::string> forms[] = {
        {"plain", PLAIN},
        {"no end of the last line", "name,value,note\na,1.5,\nb,20,x"},
        {"CR LF", "name,value,note\r\na,1.5,\r\nb,20,x\r\n"},
        {"CR", "name,value,note\ra,1.5,\rb,20,x\r"},
        {"byte-order mark", "\xef\xbb\xbf" + PLAIN},
        {"semicolons", "name;value;note\na;1.5;\nb;20;x\n"},
        {"tabs", "name\tvalue\tnote\na\t1.5\t\nb\t20\tx\n"},
        {"blanks", "name  value note\na     1.5\nb     20   x\n"},
        {"a line that names the separator", "sep=;\nname;value;note\na;1.5;\nb;20;x\n"},
        {"quotes", "\"name\",\"value\",\"note\"\n\"a\",\"1.5\",\"\"\n\"b\",\"20\",\"x\"\n"},
        {"blanks around cells", " name , value,note \na\t, 1.5,  \n b,20 ,x\n"},
        {"hard blanks", "name\xc2\xa0,value,note\na,\xc2\xa0 1.5,\nb,20,x\xc2\xa0\n"},
        {"blanks around quotes", "name, \"value\" ,note\na, \"1.5\" ,\nb,20, \"x\"\n"},
        {"empty rows", "\n,,\nname,value,note\n\na,1.5,\n,,\nb,20,x\n\n"},
        {"rows filled up", "name,value,note,,\na,1.5,,,\nb,20,x,,\n"},
        {"rows cut short", "name,value,note\na,1.5\nb,20,x\n"},
        {"comments", "# mine, all\nname,value,note\na,1.5, # first\nb,20,x# second\n"},
        {"comments behind rows cut short", "name,value,note\na,1.5 # slow, but cheap\nb,20,x\n"},
        {"a header behind #", "# name,value,note\na,1.5,\nb,20,x\n"},
        {"the same among comments", "# mine, all, 3\n##name;value;note\n# ---\n\na;1.5;\nb;20;x\n"},
        {"the same with blanks", "# name value note\na 1.5 \"\"\nb 20 x\n"},
        {"the same in quotes", "\"# name\",\"value\",\"note\"\na,1.5,\nb,20,x\n"},
        {"the same filled up", "My table,,,\n# name,value,note,\na,1.5,,\nb,20,x,\n"},
        {"an older header behind #", "# name,note,value\n" + PLAIN},
        {"the same and a title", "# name,note,value\nTable 2 here\n" + PLAIN},
        {"a comment with a quote", "# \"3 disks, name\n" + PLAIN},
        {"a title", "My table\n\nname,value,note\na,1.5,\nb,20,x\n"},
        {"a title in a spreadsheet", "My table;;\nname;value;note\na;1.5;\nb;20;x\n"},
    };
    for (const auto& [form, text] : forms)
    {
        EXPECT_EQ(Read(text), CLEAN) << form;
    }
}

TEST(TextTable, TakesAHeaderBehindAHashWithAnotherSeparatorThanItsNumbers)
{
    for (const char* text : {"# name,value\n1 2.5\n", "# name value\n1,2.5\n"})
    {
        EXPECT_EQ(Read(text), (Rows{{"name", "value"}, {"1", "2.5"}})) << text;
    }
}

TEST(TextTable, KeepsDecimalCommasBelowAHeaderBehindAHash)
{
    EXPECT_EQ(Read("# name;value\n1,5;2,5\n"), (Rows{{"name", "value"}, {"1,5", "2,5"}}));
}

TEST(TextTable, NamesACommentThatMayBeTheHeader)
{
    const std::string advice = "values in the first row, expected a header: remove the # in line ";
    const std::pair<std::string, std::string> table[] = {
        {"# name,value,note\na,1\n", "t.csv:2: " + advice + "1 if that is one"},
        {"# name of the value\n1 2\n3 4\n", "t.csv:3: " + advice + "1 if that is one"},
        {"# name,value,note\n# name,note,value\na,1,2\n",
         "t.csv:3: " + advice + "2 if that is one"},
        {"# measured in May, by Ann\na,1\n", "no header on line 2"},
        {"# name,value\nnmae,value\na,1\n", "no header on line 2"},
    };
    for (const auto& [text, message] : table)
    {
        EXPECT_EQ(Read(text), Rows{{message}}) << text;
    }
}

TEST(TextTable, KeepsWhatIsInQuotesTogether)
{
    EXPECT_EQ(Read("name,value\n\"a, \"\"b\"\" #1\",1\n"),
              (Rows{{"name", "value"}, {"a, \"b\" #1", "1"}}));
    EXPECT_EQ(Read("name value\n\"New York\" 1\n"), (Rows{{"name", "value"}, {"New York", "1"}}));
}

TEST(TextTable, KeepsTheWordsOfSpreadsheetsForMissingValues)
{
    const std::pair<const char*, const char*> rows[] = {
        {"a,#N/A", "#N/A"},
        {"a, #n/a # lost", "#n/a"},
        {"a,#NV", "#NV"},
        {"a,#REF!", "#REF!"},
        {"a,\"#DIV/0!\"", "#DIV/0!"},
        {"\"a\",#N/A", "#N/A"},
        {"a,#lost", ""},
        {"a,# N/A", ""},
        {"a,5#N/A", "5"},
    };
    for (const auto& [row, cell] : rows)
    {
        EXPECT_EQ(Read("name,value\n" + std::string(row) + "\n"),
                  (Rows{{"name", "value"}, {"a", cell}}))
            << row;
    }
}

TEST(TextTable, TakesAwayTheApostropheInFrontOfAFormula)
{
    const std::pair<const char*, const char*> cells[] = {
        {"'=1+1", "=1+1"},
        {"'@home", "@home"},
        {"'-a", "-a"},
        {"'+b", "+b"},
        {"\"'=a,b\"", "=a,b"},
        {"'tHooft", "'tHooft"},
        {"'--5", "--5"},
        {"'-5", "'-5"},
        {"\"'+1,5\"", "'+1,5"},
        {"=1+1", "=1+1"},
    };
    for (const auto& [written, name] : cells)
    {
        EXPECT_EQ(Read("name,value\n" + std::string(written) + ",1\n"),
                  (Rows{{"name", "value"}, {name, "1"}}))
            << written;
    }
}

TEST(TextTable, ReadsNamesInUtf8)
{
    EXPECT_EQ(Read("name,value\nZ\xc3\xbcrich,1\n"),
              (Rows{{"name", "value"}, {"Z\xc3\xbcrich", "1"}}));
}

TEST(TextTable, RefusesOtherEncodings)
{
    const std::pair<const char*, std::string> forms[] = {
        {"UTF-16 little endian", "\xff\xfe" + Wide(PLAIN, false)},
        {"UTF-16 big endian", "\xfe\xff" + Wide(PLAIN, true)},
        {"little endian without a mark", Wide(PLAIN, false)},
        {"big endian without a mark", Wide(PLAIN, true)},
        {"the same behind an empty line", Wide("\n" + PLAIN, false)},
        {"the same without a line end", Wide("name,value", false)},
        {"Windows-1252", "name,value\nZ\xfcrich,1\n"},
        {"the same in a comment", PLAIN + "# Malm\xf6\n"},
        {"the same behind UTF-8", "name,value\nZ\xc3\xbcrich,1\nMalm\xf6,2\n"},
    };
    for (const auto& [form, text] : forms)
    {
        EXPECT_EQ(Read(text), NOT_UTF8) << form;
    }
}

TEST(TextTable, IsTheCleanTableAfterTheIconvThatItsRefusalNames)
{
    const std::string clean = "name,value\nZ\xc3\xbcrich,1\n";
    const std::string windows = "name,value\nZ\xfcrich,1\n";
    const std::pair<const char*, std::string> forms[] = {
        {"WINDOWS-1252", windows},
        {"UTF-16", "\xff\xfe" + Wide(windows, false)},
        {"UTF-16", "\xfe\xff" + Wide(windows, true)},
    };
    const nctest::TemporaryFolder folder;
    for (const auto& [encoding, text] : forms)
    {
        ASSERT_EQ(Read(text), NOT_UTF8);
        std::ofstream(folder / "t.csv", std::ios::binary) << text;
        const std::string command = std::string("iconv -f ") + encoding + " -t UTF-8 " +
                                    (folder / "t.csv") + " >" + (folder / "converted.csv");
        ASSERT_EQ(std::system(command.c_str()), 0) << command;
        EXPECT_EQ(Read(nctest::ReadAll(folder / "converted.csv")), Read(clean)) << encoding;
    }
}

TEST(TextTable, RefusesWhatMayMeanTwoThings)
{
    const std::pair<std::string, std::string> table[] = {
        {"other,value\n", "no header on line 1"},
        {"name,value\n\"a,1\n",
         "t.csv:2: a double quote without its end: expected both in one line"},
        {"name,value\n\"a\"b,1\n",
         "t.csv:2: text behind a double quote: expected the end of the cell"},
        {"name,value\nrack #1,5\n",
         "t.csv:2: 1 cells before a #: expected 2: put a cell with a # into double quotes"},
        {"name,value\n" + std::string(TextLines::LONGEST + 1, 'x'),
         "t.csv:2: this line is too long: expected 1 MiB at most"},
    };
    for (const auto& [text, message] : table)
    {
        EXPECT_EQ(Read(text), Rows{{message}}) << text.substr(0, 40);
    }
}

TEST(TextTable, ReadsDecimalCommasWhereTheyCanBeNothingElse)
{
    struct Case
    {
        std::string header;
        std::vector<std::string> cells;
        std::string last; //!< what the last cell is, or a part of what is said about it
    };

    const Case cases[] = {
        {"name,value", {"1.5"}, "1.5"},
        {"name;value", {"1,5"}, "1.5"},
        {"name;value", {"1,234"}, "1.234"},
        {"name\tvalue", {"12,4"}, "12.4"},
        {"name\tvalue", {"0,234"}, "0.234"},
        {"name\tvalue", {"12,4", "1,234"}, "1.234"},
        {"name\tvalue", {"1,234"}, "'1,234' may be a number with decimals or one of thousands"},
        {"name,value", {"1,234"}, "'1,234' may be a number with decimals or one of thousands"},
        {"name;value", {"1,5", "2.5"}, "'2.5' after numbers with a decimal comma"},
        {"name;value", {"2.5", "1,5"}, "'1,5' after numbers with a decimal point"},
        {"name;value", {"1.234,5"}, "'1.234,5' has marks between thousands"},
        {"name;value", {"1,234,567"}, "'1,234,567' has marks between thousands"},
    };
    for (const auto& [header, cells, last] : cases)
    {
        std::istringstream in(header + "\n");
        TextLines lines(in, "t.csv");
        TextTable table(lines);
        TextTable::Row row;
        ASSERT_TRUE(table.ReadHeader([](const auto& /* row */) { return true; }, row));
        std::string result;
        try
        {
            for (const std::string& cell : cells)
            {
                result = table.WithPoint(cell);
            }
        }
        catch (const std::runtime_error& error)
        {
            result = error.what();
        }
        EXPECT_NE(result.find(last), std::string::npos) << header << ": " << result;
    }
}

TEST(TextLines, GoOnAcrossTheBuffer)
{
    std::string text;
    for (int i = 0; i < 300000; ++i) // some 2 MB
    {
        text += std::to_string(i) + "\n";
    }
    std::istringstream in(text);
    TextLines lines(in, "t");
    int next = 0;
    for (std::string_view line; lines.Next(line); ++next)
    {
        ASSERT_EQ(line, std::to_string(next));
    }
    EXPECT_EQ(next, 300000);
    EXPECT_EQ(lines.Number(), 300000U);
}

} // namespace ns3::codec::test
