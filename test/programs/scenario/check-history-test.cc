#include "program-runner.h"

#include <algorithm>
#include <fstream>
#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace nctest;

namespace
{

const std::string PUT_A =
    R"({"client":1,"op":"put","key":"k","value":"a","call":1.000000000,"ret":2.000000000})"
    "\n";
const std::string PUT_B = R"({"client":2,"op":"put","key":"k","value":"b","call":3,"ret":4})"
                          "\n";
const std::string GET_A = R"({"client":3,"op":"get","key":"k","value":"a","call":5.5,"ret":6})"
                          "\n";
const std::string UNKNOWN = R"({"client":4,"op":"get","key":"k","value":"","call":7,"ret":-1})"
                            "\n";

class CheckHistory : public testing::Test
{
  protected:
    std::string Write(const std::string& name, const std::string& text) const
    {
        std::ofstream(m_folder / name, std::ios::binary) << text;
        return m_folder / name;
    }

    void ExpectRefused(const std::string& arguments, const std::string& message) const
    {
        const auto result = RunProgramLine("check-history " + arguments);
        EXPECT_EQ(result.status, 2) << arguments;
        EXPECT_EQ(result.errors, "check-history: " + message + "\n");
        EXPECT_EQ(result.output, "") << arguments;
    }

    const TemporaryFolder m_folder;
};

/** A line that is no operation, and what is said about it. */
struct BadLine
{
    std::string line;
    std::string message;
};

/** A good line in which one thing is something else. */
std::string
With(const std::string& from, const std::string& to)
{
    std::string line = PUT_B;
    const auto at = line.find(from);
    EXPECT_NE(at, std::string::npos) << from;
    return line.replace(at, from.size(), to);
}

} // namespace

TEST_F(CheckHistory, RefusesOperationsThatFailed)
{
    std::string put = PUT_A;
    put.insert(put.size() - 2, ",\"status\":\"fail\"");
    const std::string what =
        ": status is \"fail\": expected operations without those that failed, and "
        "ret -1 where the outcome is unknown";
    const std::string lines = Write("a.ndjson", put + GET_A);
    ExpectRefused(lines, lines + ":1" + what);
    const std::string table =
        Write("a.csv", "client,op,key,value,call,ret,status\n1,put,k,a,1,2,fail\n");
    ExpectRefused(table, table + ":2" + what);
}

TEST_F(CheckHistory, PrintsForEachFileItsSizeAndItsVerdict)
{
    const std::string good = Write("good", PUT_A + PUT_B + UNKNOWN);
    const std::string noEnd = Write("no-end", PUT_A + GET_A.substr(0, GET_A.size() - 1));
    const auto result = RunProgramLine("check-history " + good + " " + noEnd);
    EXPECT_EQ(result.status, 0) << result.errors;
    EXPECT_EQ(result.output,
              good + ": 3 operations, 1 of unknown outcome: linearizable\n" + noEnd +
                  ": 2 operations, 0 of unknown outcome: linearizable\n");
    EXPECT_EQ(result.errors, "");
}

TEST_F(CheckHistory, SaysWhereNothingWasChecked)
{
    const std::string nothing = ": nothing to check, expected an operation with an answer\n";
    const std::string empty = Write("empty", "");
    const std::string silent = Write("silent", UNKNOWN);
    const std::string good = Write("good", PUT_A);
    const std::string bad = Write("bad", PUT_A + PUT_B + GET_A);
    const auto result = RunProgramLine("check-history " + empty + " " + silent + " " + good);
    EXPECT_EQ(result.status, 2);
    EXPECT_EQ(result.output,
              empty + ": 0 operations, 0 of unknown outcome" + nothing + silent +
                  ": 1 operation, 1 of unknown outcome" + nothing + good +
                  ": 1 operation, 0 of unknown outcome: linearizable\n");
    EXPECT_EQ(RunProgramLine("check-history " + empty + " " + bad).status, 1)
        << "a violation weighs more";
    EXPECT_EQ(RunProgramLine("check-history " + bad + " " + empty).status, 1);
}

TEST_F(CheckHistory, NamesTheLineThatGaveAViolationAwayAndChecksTheFilesAfterIt)
{
    const std::string bad = Write("bad", PUT_A + PUT_B + UNKNOWN + GET_A);
    const std::string good = Write("good", PUT_A);
    const auto result = RunProgramLine("check-history " + bad + " " + good);
    EXPECT_EQ(result.status, 1);
    EXPECT_EQ(
        result.output,
        bad + ": 4 operations, 1 of unknown outcome: not linearizable\n" + bad +
            ":4: key \"k\": client 3's get from 5.5 s to 6 s read \"a\", which had been there "
            "by 2 s (client 1's put), but \"b\" came in between (client 2's put from 3 s to 4 "
            "s)\n" +
            good + ": 1 operation, 0 of unknown outcome: linearizable\n");
    EXPECT_EQ(result.errors, "");
}

TEST_F(CheckHistory, TellsNanosecondsApartAfterHoursOfSimulatedTime)
{
    const auto line = [](const std::string& op, const std::string& times) {
        return R"({"client":1,"key":"k","value":"a","op":")" + op + "\"," + times + "}\n";
    };
    const std::string put =
        line("put", R"("call":2345678.000000001,"ret":2345679,"note":"fields of others pass")");
    const std::string touches = line("get", R"("call":2345677,"ret":2345678.000000001)");
    const std::string before = line("get", R"("call":2345677,"ret":2345678.000000000)");
    EXPECT_EQ(RunProgramLine("check-history " + Write("a", put + touches)).status, 0);
    EXPECT_EQ(RunProgramLine("check-history " + Write("b", put + before)).status, 1);
}

TEST_F(CheckHistory, RefusesALineThatIsNoOperationNamingFileLineAndWhatWasExpected)
{
    const std::string object = "this is no operation: expected a JSON object with client, op, key, "
                               "value, call and ret, or a table with these columns; "
                               "neural-consensus import-history reads histories of Jepsen";
    const std::string client = ": expected a whole number from 0 to 4294967295";
    const std::string call = ": expected seconds from 0 to 9000000000, or a date with a time";
    const std::string ret = ": expected a time from call on, or -1 where it is unknown";
    const std::string unique = ": expected unique values, none of them empty (a missing key reads "
                               "as \"\")";
    const std::string all = ", which are all that can be checked";
    const std::vector<BadLine> cases{
        {"nonsense\n", object},
        {"[1,2]\n", object},
        {"42\n", object},
        {PUT_B.substr(0, 30), object},
        {PUT_B.substr(0, PUT_B.size() - 1) + PUT_B, object},
        {With("\"k\"", std::string("\"\0\"", 3)), object},
        {std::string(100000, '[') + "\n", "too many levels of nesting: expected 100 at most"},
        {"{}\n", "client is missing" + client},
        {With("2", "-1"), "client is -1" + client},
        {With("2", "1.5"), "client is 1.5" + client},
        {With("2", "4294967296"), "client is 4294967296" + client},
        {With("2", "\"2\""), "client is \"2\"" + client},
        {With("\"op\"", "\"do\""), R"(op is missing: expected "put" or "get")" + all},
        {With("put", "delete"), R"(op is "delete": expected "put" or "get")" + all},
        {With("\"put\"", "null"), R"(op is null: expected "put" or "get")" + all},
        {With("\"key\"", "\"Key\""), "key is missing: expected text"},
        {With("\"k\"", "[7]"), "key is [7]: expected text or a number"},
        {With("\"value\"", "\"val\""), "value is missing: expected text"},
        {With("\"b\"", "{\"b\":[]}"), "value is {\"b\":[]}: expected text or a number"},
        {With("\"b\"", "[\"" + std::string(50, 'x') + "\"]"),
         "value is [\"" + std::string(38, 'x') + "...: expected text or a number"},
        {With("\"call\"", "\"at\""), "call is missing" + call},
        {With("3", "\"3\""), "call is \"3\"" + call},
        {With("3", "-3"), "call is -3" + call},
        {With("3", "9000000000.5"), "call is 9000000000.5" + call},
        {With("3", "1e999"), object},
        {With("\"ret\"", "\"end\""), "ret is missing" + ret},
        {With("4", "\"\""), "ret is \"\"" + ret},
        {With("4", "2.999999999"), "ret is 2.999999999" + ret},
        {With("4", "-0.5"), "ret is -0.5" + ret},
        {With("4", "1e300"), "ret is 1e+300" + ret},
        {With("\"b\"", "\"\""), "value is \"\"" + unique},
        {With("\"b\"", "\"a\""),
         "value is \"a\"" + unique + ", but line 1 puts it to the same key"},
    };
    for (std::size_t i = 0; i < cases.size(); ++i)
    {
        const std::string path = Write(std::to_string(i), PUT_A + cases[i].line + GET_A);
        ExpectRefused(path, std::string(path).append(":2: ").append(cases[i].message));
    }
}

TEST_F(CheckHistory, ReadsHistoriesOfOtherProgramsAlike)
{
    const std::pair<const char*, std::string> forms[] = {
        {"clients from 0, write and read, numbers, nothing",
         R"({"client":0,"op":"read","key":1,"value":null,"call":0,"ret":1})"
         "\n\n"
         R"({"client":0,"op":"write","key":1,"value":3,"call":1,"ret":2})"
         "\n"
         R"({"client":1,"op":"read","key":1,"value":3,"call":3,"ret":4})"},
        {"a table",
         "op;client;key;value;call;ret\nget;1;k;;0,5;1\nput;1;k;a;1,5;2\nget;2;k;a;2,5;3\n"},
        {"a table in milliseconds",
         "Op,Client,Key,Value,Call (ms),ret_ms,host\nget,1,k,,500,1000,x\n"
         "put,1,k,a,1500,2000,x\nget,2,k,a,2500,3000,x\n"},
        {"seconds since 1970",
         R"({"client":1,"op":"get","key":"k","value":"","call":1717156800.25,"ret":1717156800.5})"
         "\n"
         R"({"client":1,"op":"put","key":"k","value":"a","call":1717156801.25,"ret":1717156802})"
         "\n"
         R"({"client":2,"op":"get","key":"k","value":"a","call":1717156803,"ret":1717156804})"},
        {"dates",
         "op,client,key,value,call,ret\n"
         "get,1,k,,2024-05-31 12:00:00.25,2024-05-31 12:00:00.5\n"
         "put,1,k,a,2024-05-31T12:00:01Z,2024-05-31T12:00:02Z\n"
         "get,2,k,a,2024-05-31T14:00:03+02:00,2024-05-31T14:00:04+02:00\n"},
    };
    for (const auto& [name, text] : forms)
    {
        const std::string path = Write("history", text);
        EXPECT_EQ(RunProgramLine("check-history " + path).output,
                  path + ": 3 operations, 0 of unknown outcome: linearizable\n")
            << name;
    }
}

TEST_F(CheckHistory, TakesNullOrNothingForAnUnknownOutcome)
{
    const std::string lines = PUT_A + With("4", "null") + GET_A;
    const std::string table = "client,op,key,value,call,ret\n1,put,k,a,1,2\n2,put,k,b,3,\n"
                              "2,put,k,c,3,#N/A\n3,get,k,a,5.5,6\n";
    const std::string milliseconds = "client,op,key,value,call_ms,ret_ms\n1,put,k,a,1,2\n"
                                     "2,put,k,b,3,-1\n2,put,k,c,3,\n3,get,k,a,5.5,6\n";
    const std::string path = Write("history", lines);
    EXPECT_EQ(RunProgramLine("check-history " + path).output,
              path + ": 3 operations, 1 of unknown outcome: linearizable\n");
    for (const std::string& text : {table, milliseconds})
    {
        Write("history", text);
        EXPECT_EQ(RunProgramLine("check-history " + path).output,
                  path + ": 4 operations, 2 of unknown outcome: linearizable\n");
    }
}

TEST_F(CheckHistory, NamesTheLineOfATable)
{
    const std::string path = Write("history",
                                   "# mine\n\nclient,op,key,value,call,ret\n1,put,k,a,1,2\n\n"
                                   "2,get,k,b,3,4\n");
    const auto result = RunProgramLine("check-history " + path);
    EXPECT_EQ(result.status, 1);
    EXPECT_NE(result.output.find(path + ":6: key \"k\""), std::string::npos) << result.output;
}

TEST_F(CheckHistory, ReadsWhatGzipCompressed)
{
    const std::string path = Write("history.ndjson", PUT_A + GET_A);
    ASSERT_EQ(std::system(("gzip " + path).c_str()), 0);
    EXPECT_EQ(RunProgramLine("check-history " + path + ".gz").output,
              path + ".gz: 2 operations, 0 of unknown outcome: linearizable\n");
    std::filesystem::resize_file(path + ".gz", 40);
    ExpectRefused(path + ".gz", path + ".gz: this gzip file is cut off: expected a whole one");
}

TEST_F(CheckHistory, RefusesALineThatDoesNotEnd)
{
    const std::string path = Write("long", PUT_A + "{\"client\":" + std::string(3000000, ' '));
    ExpectRefused(path, path + ":2: this line is too long: expected 1 MiB at most");
}

TEST_F(CheckHistory, TakesTheSameValueOfTwoKeysAndReadsOfAnyValue)
{
    const std::string path =
        Write("keys",
              PUT_A + With("\"k\",\"value\":\"b\"", "\"l\",\"value\":\"a\"") + GET_A + GET_A);
    EXPECT_EQ(RunProgramLine("check-history " + path).status, 0);
}

TEST_F(CheckHistory, RefusesArgumentsThatAreNoFilesAndPrintsItsHelp)
{
    const std::string folder = m_folder.path;
    ExpectRefused("", "no file given: expected one history.ndjson at least, see --help");
    ExpectRefused("--fast", "unrecognised option '--fast': expected files, see --help");
    ExpectRefused(folder, "cannot read " + folder + ": expected a history.ndjson");
    ExpectRefused(
        "/no/such.ndjson",
        "cannot read /no/such.ndjson: expected a history.ndjson, but there is no such file");
    for (const char* option : {"--help", "-h"})
    {
        const auto help = RunProgramLine(std::string("check-history ") + option);
        EXPECT_EQ(help.status, 0);
        for (const char* part : {"Usage: check-history FILE...", "Exit status", "--help"})
        {
            EXPECT_NE(help.output.find(part), std::string::npos) << part;
        }
    }
}

TEST_F(CheckHistory, WhatClientsSeeOfAClusterUnderFaultsIsLinearizable)
{
    std::string files;
    for (const char* network : {"--loss=0.02", "--transport=tcp"})
    {
        for (int seed = 1; seed <= 2; ++seed)
        {
            const std::string out = m_folder / (network + std::to_string(seed));
            const auto run = RunProgramLine(
                "consensus-scenario --quiet --duration=30s --clients=4 --request-rate=200"
                " --fault=process-crash@3s+2s:node=leader --fault=partition@7s+3s:node=leader"
                " --fault=omission@12s+3s:node=leader --fault=disk-stall@16s+2s:node=leader"
                " --fault=flapping@20s+3s:node=leader --fault=host-crash@24s+3s:node=leader"
                " --ns3::RaftClientApplication::Timeout=1s --RngRun=" +
                std::to_string(seed) + " " + network + " --out=" + out);
            ASSERT_EQ(run.status, 0) << run.errors;
            files += " " + out + "/history.ndjson";
        }
    }
    const auto result = RunProgramLine("check-history" + files);
    EXPECT_EQ(result.status, 0) << result.output << result.errors;
    EXPECT_EQ(std::count(result.output.begin(), result.output.end(), '\n'), 4);
    EXPECT_EQ(result.output.find(", 0 of unknown outcome"), std::string::npos)
        << "nothing went wrong, so little was checked:\n"
        << result.output;
}

TEST_F(CheckHistory, AValueThatARunNeverReturnedIsNoticedInItsHistory)
{
    const std::string out = m_folder / "run";
    ASSERT_EQ(RunProgramLine("consensus-scenario --quiet --duration=5s --out=" + out).status, 0);
    std::string history = ReadAll(out + "/history.ndjson");
    // The last line that reads a value: an answer from before the first put.
    const std::string read = "\"op\":\"get\"";
    const auto last = history.rfind(read);
    ASSERT_NE(last, std::string::npos);
    const auto value = history.find("\"value\":\"c", last);
    ASSERT_NE(value, std::string::npos);
    history.replace(value + 9, history.find('"', value + 9) - value - 9, "c0-0");
    const auto result = RunProgramLine("check-history " + Write("changed", history));
    EXPECT_EQ(result.status, 1) << result.errors;
    EXPECT_NE(result.output.find("read \"c0-0\", but nobody ever put it"), std::string::npos)
        << result.output;
}
