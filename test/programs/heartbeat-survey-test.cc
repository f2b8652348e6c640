#include "model/codec/table-cells.h"
#include "programs/replay/heartbeat-survey.h"
#include "support/temporary-folder.h"

#include "ns3/failure-detector.h"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <gtest/gtest.h>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{

using codec::ParseFileTime;
using detection::Nanos;
using nctest::TemporaryFolder;

namespace
{

const std::string HEADER = "observer,target,seq,sent_s,arrived_s\n";

class HeartbeatFile : public testing::Test
{
  protected:
    std::string Write(const std::string& text) const
    {
        std::ofstream(m_folder / "h.csv", std::ios::binary) << text;
        return m_folder / "h.csv";
    }

    HeartbeatSurvey Survey(const std::string& text) const
    {
        return SurveyHeartbeats(Write(text), nullptr);
    }

    static std::vector<codec::Recording::Heartbeat> RowsOf(const HeartbeatSurvey& survey)
    {
        std::vector<codec::Recording::Heartbeat> rows;
        survey.recording->ForEach([&rows](const auto& row) { rows.push_back(row); });
        return rows;
    }

    static Nanos DelayOf(const codec::Recording::Heartbeat& row)
    {
        return row.arrived.value() - row.sent;
    }

    /** What is said about a file, without its path. */
    std::string ErrorOf(const std::string& text) const
    {
        try
        {
            Survey(text);
        }
        catch (const std::runtime_error& error)
        {
            const std::string what = error.what();
            const std::string path = m_folder / "h.csv";
            EXPECT_EQ(what.find(path), 0U) << what;
            EXPECT_EQ(what.find('\n'), std::string::npos) << what;
            return what.substr(path.size());
        }
        return "";
    }

    const TemporaryFolder m_folder;
};

} // namespace

TEST(ParseFileTime, ReadsSecondsToTheNanosecond)
{
    const std::pair<const char*, int64_t> good[] = {
        {"0", 0},
        {"1", 1000000000},
        {"1.", 1000000000},
        {".5", 500000000},
        {"12.345678901", 12345678901},
        {"-12.345678901", -12345678901},
        {"0.0000000014", 1},
        {"0.0000000015", 2},
        {"0.99999999951", 1000000000},
        {"1.50000000000000000000001", 1500000000},
        {"1e-3", 1000000},
        {"2.5E2", 250000000000},
        {"1.600000000123456789E+09", 1600000000123456789},
        {"0001.1", 1100000000},
        {"3000000000", 3000000000000000000}};
    for (const auto& [text, ns] : good)
    {
        EXPECT_EQ(ParseFileTime(text), Nanos(ns)) << text;
    }
    for (const char* bad :
         {"",    "-",   ".",     "-.",   "abc",        "1s",           "1,5",
          " 1",  "1 ",  "+1",    "1e",   "e5",         "--1",          "1.2.3",
          "nan", "inf", "1e300", "0x10", "3000000001", "3000000000.1", "99999999999999999999999999",
          "1e10"})
    {
        EXPECT_FALSE(ParseFileTime(bad).has_value()) << bad;
    }
}

TEST_F(HeartbeatFile, IsReadWhereBgzipPutAnEmptyPartAtItsEnd)
{
    const std::string path = Write(HEADER + "1,2,1,0.1,0.2\n1,2,2,0.2,\n");
    ASSERT_EQ(std::system(("gzip " + path).c_str()), 0);
    const std::string empty(
        "\x1f\x8b\x08\x04\0\0\0\0\0\xff\x06\0BC\x02\0\x1b\0\x03\0\0\0\0\0\0\0\0\0",
        28);
    std::ofstream(path + ".gz", std::ios::binary | std::ios::app) << empty;
    EXPECT_EQ(SurveyHeartbeats(path + ".gz", nullptr).pairs.size(), 1U);
}

TEST_F(HeartbeatFile, IsReadRowByRowWithOrWithoutPairs)
{
    const HeartbeatSurvey named = Survey(HEADER + "1,2,7,0.1,0.2\n1,3,0,0.3,\n");
    EXPECT_TRUE(named.hasPairs);
    auto rows = RowsOf(named);
    ASSERT_EQ(rows.size(), 2U);
    EXPECT_EQ(named.pairs[rows[0].pair].observer, 1U);
    EXPECT_EQ(named.pairs[rows[0].pair].target, 2U);
    EXPECT_EQ(rows[0].sequence, 7U);
    EXPECT_EQ(rows[0].sent, Nanos(100000000));
    EXPECT_EQ(rows[0].arrived, Nanos(200000000));
    EXPECT_EQ(named.pairs[rows[1].pair].target, 3U);
    EXPECT_FALSE(rows[1].arrived.has_value());

    const HeartbeatSurvey plain = Survey("seq,sent_s,arrived_s\n18446744073709551615,-0.1,0.2");
    EXPECT_FALSE(plain.hasPairs);
    rows = RowsOf(plain);
    ASSERT_EQ(rows.size(), 1U);
    EXPECT_EQ(rows[0].sequence, UINT64_MAX);
    EXPECT_EQ(rows[0].sent, Nanos(-100000000));

    const HeartbeatSurvey targets = Survey("target,sent_s,arrived_s\n1,0,0.1\n4,0,0.1\n");
    EXPECT_EQ(targets.pairs.at(0).observer, 5U) << "a further server";
}

TEST_F(HeartbeatFile, MayEndItsLinesEitherWayAndItsLastOneNotAtAll)
{
    for (const std::string& end : {std::string("\n"), std::string("\r\n")})
    {
        const std::string text = "seq,sent_s,arrived_s" + end + "1,0.1,0.2" + end + "2,0.2,";
        for (const std::string& last : {std::string(), end})
        {
            const HeartbeatSurvey survey = Survey(text + last);
            EXPECT_EQ(survey.heartbeats, 2U);
            EXPECT_EQ(survey.pairs[0].period, Nanos(100000000));
        }
    }
}

TEST_F(HeartbeatFile, MayEndInAnEmptyLine)
{
    EXPECT_EQ(Survey(HEADER + "1,2,1,0,\n\n").heartbeats, 1U);
    EXPECT_EQ(Survey(HEADER + "1,2,1,0,\r\n\r\n").heartbeats, 1U);
}

TEST_F(HeartbeatFile, WithAHeaderAloneHasNoPairs)
{
    EXPECT_TRUE(Survey(HEADER).pairs.empty());
    EXPECT_EQ(Survey("seq,sent_s,arrived_s").heartbeats, 0U);
}

TEST_F(HeartbeatFile, IsReadOnAcrossTheReadersBuffer)
{
    std::string text = HEADER;
    for (int i = 1; i <= 100000; ++i) // some 3 MB
    {
        text += "1,2," + std::to_string(i) + "," + std::to_string(i) + ".125," + std::to_string(i) +
                ".25\n";
    }
    const HeartbeatSurvey survey = Survey(text);
    EXPECT_EQ(survey.heartbeats, 100000U);
    EXPECT_EQ(survey.pairs[0].period, Nanos(1000000000));
    EXPECT_EQ(DelayOf(RowsOf(survey).back()), Nanos(125000000));
}

TEST_F(HeartbeatFile, MeansTheSameInEveryFormInWhichPeopleHaveIt)
{
    const std::string header = "seq,sent_s,arrived_s\n";
    const std::string forms[] = {
        header + "1,1600000000.5,1600000000.75\n2,1600000001.5,\n",
        "Arrived_S;seq;sent_s\n1600000000,75;1;1600000000,5\n;2;1600000001,5\n",
        header + "1,2020-09-13T12:26:40.5,2020-09-13T12:26:40.75Z\n2,2020-09-13T12:26:41.5\n",
        header + "1.0,1600000000.5,1600000000.75\n2.0,1600000001.5,\n",
        "seq;sent_s;arrived_s\n1;0,5 s;750 ms\n2;1,5 s;\n",
        "Seq,Sent S,Arrived (s)\n1,1600000000.5,1600000000.75\n2,1600000001.5,\n",
        "seq,sent_ms,arrived_us\n1,1600000000500,1600000000750000\n2,1600000001500,\n",
        "# mine\nseq sent_s arrived_s\n1 1600000000.5 1600000000.75\n\n2 1600000001.5\n",
    };
    for (const std::string& text : forms)
    {
        const HeartbeatSurvey survey = Survey(text);
        EXPECT_EQ(survey.heartbeats, 2U) << text;
        EXPECT_EQ(survey.pairs[0].period, Nanos(1000000000)) << text;
        EXPECT_EQ(DelayOf(RowsOf(survey).at(0)), Nanos(250000000)) << text;
    }
    const HeartbeatSurvey further =
        Survey("note,observer,target,seq,sent_s,arrived_s\nx,1,2,1,0,1\n");
    EXPECT_EQ(further.pairs[0].target, 2U) << "other columns are passed over";
}

TEST_F(HeartbeatFile, OfOnePairMayHaveFurtherColumnsUnlessTheyNameHosts)
{
    const auto rows = RowsOf(Survey("sent_s,seq,arrived_s,note\n0,4,0.01,\n0.1,5,0.11,moved\n"));
    ASSERT_EQ(rows.size(), 2U);
    EXPECT_EQ(rows[1].sequence, 5U);
    EXPECT_EQ(rows[1].sent, Nanos(100000000));
    EXPECT_EQ(rows[1].arrived, Nanos(110000000));
    EXPECT_EQ(ErrorOf("sent_s,seq,arrived_s,site\n0,4,0.01,a\n0.05,4,0.07,b\n")
                  .find(":3: seq is \"4\": expected each number once"),
              0U);
    for (const std::string name : {"Host", "peer_id", "to"})
    {
        EXPECT_NE(ErrorOf("sent_s,seq,arrived_s," + name + "\n0,0,1,2\n").find("import-recording"),
                  std::string::npos)
            << name;
    }
}

TEST_F(HeartbeatFile, IsRefusedByLineWhereARowIsNoGood)
{
    const std::string good = HEADER + "1,2,5,1.0,1.1\n";
    const std::pair<const char*, const char*> bad[] = {
        {"1,2,6,1.1,1.2,1.3", "a row of 6 cells: expected 5 as in the header"},
        {"0,2,6,1.1,1.2", "observer is \"0\": expected the number of a server, from 1 up"},
        {"1,-2,6,1.1,1.2", "target is \"-2\": expected the number of a server, from 1 up"},
        {"x,2,6,1.1,1.2", "observer is \"x\": expected"},
        {"1,4294967296,6,1.1,1.2", "target is \"4294967296\": expected"},
        {"1,2,-6,1.1,1.2", "seq is \"-6\": expected a whole number from 0 up"},
        {"1,2,6.5,1.1,1.2", "seq is \"6.5\": expected"},
        {"1,2,18446744073709551616,1.1,1.2", "seq is \"18446744073709551616\": expected"},
        {"1,2,6,,1.2", "sent_s is \"\": expected a time in seconds, as 1.250000000"},
        {"1,2,6,1.1,soon",
         "arrived_s is \"soon\": expected a time in seconds, as 1.250000000, or "
         "nothing where it is lost"},
        {"1,2,6,1.1,#N/A", "arrived_s is \"#N/A\": expected a time in seconds"},
        {"1,2,6,1.1,N/A", "arrived_s is \"N/A\": expected a time in seconds"},
        {"1,2,6,0.9,1.2",
         "sent_s is \"0.9\": expected rows of a pair in the order of their sending"},
        {"1,2,5,1.0,1.2",
         "seq is 5 after 5 of the same pair: expected a higher number, or a later sent_s where the "
         "sender restarted"},
        {"1,2,4,1.0,1.2", "seq is 4 after 5 of the same pair: expected"},
        {"1,2,6,1.1,2100000000",
         "arrived_s is \"2100000000\": expected clocks that are at most 2000000000 s apart"},
    };
    for (const auto& [row, message] : bad)
    {
        const std::string error = ErrorOf(good + row + "\n1,2,9,9,9\n");
        EXPECT_EQ(error.find(":3: " + std::string(message)), 0U) << row << " -> " << error;
    }
    EXPECT_EQ(ErrorOf("a\x01\xc3\xbc,b\n"),
              ":1: \"a???,b\": expected the header observer,target,seq,sent_s,arrived_s or "
              "seq,sent_s,arrived_s; neural-consensus import-recording reads other columns");
    EXPECT_EQ(ErrorOf("").find(":1: the file is empty: expected the header"), 0U);
    EXPECT_EQ(ErrorOf("seq,sent_s,arrived_s\n1,2,3,4,5\n").find(":2: "), 0U);
    EXPECT_EQ(ErrorOf(HEADER + std::string(2000000, '1')),
              ":2: this line is too long: expected 1 MiB at most");
}

TEST_F(HeartbeatFile, CannotBeAFolderOrMissing)
{
    for (const std::string& path : {m_folder.path, m_folder / "missing"})
    {
        try
        {
            SurveyHeartbeats(path, nullptr);
            FAIL() << path;
        }
        catch (const std::runtime_error& error)
        {
            EXPECT_EQ(error.what(),
                      "cannot read " + path + ": expected a heartbeats.csv" +
                          (path == m_folder.path ? "" : ", but there is no such file"));
        }
    }
}

TEST_F(HeartbeatFile, MayNumberAnewWhereTheSenderRestarted)
{
    const HeartbeatSurvey survey =
        Survey(HEADER + "1,2,2,0,\n1,2,3,1,\n1,2,4,2,\n1,2,3,50,\n1,2,3,70,\n1,2,4,71,\n");
    EXPECT_EQ(survey.heartbeats, 6U);
    EXPECT_EQ(survey.pairs[0].period, Nanos(1000000000)) << "restarts are no intervals";
}

TEST_F(HeartbeatFile, TellsPeriodDelayAndDisorderOfEachPair)
{
    const HeartbeatSurvey survey = Survey(HEADER + "1,2,1,10,10.9\n"
                                                   "2,1,1,9,8.75\n"
                                                   "1,2,2,12,12.75\n"
                                                   "2,1,2,11,\n"
                                                   "3,1,1,20,\n");
    ASSERT_EQ(survey.pairs.size(), 3U);
    EXPECT_EQ(survey.pairs[0].observer, 1U);
    EXPECT_EQ(survey.pairs[0].period, Nanos(2000000000));
    EXPECT_EQ(survey.pairs[2].period, detection::DEFAULT_HEARTBEAT_PERIOD);
    // The least delays, 0.75 s and -0.25 s, show that the clock of server 2 is 0.5 s behind.
    const auto rows = RowsOf(survey);
    EXPECT_EQ(DelayOf(rows.at(1)), Nanos(250000000));
    EXPECT_EQ(DelayOf(rows.at(2)), Nanos(250000000));
    EXPECT_EQ(rows.at(2).arrived, Nanos(12750000000)) << "by the first observer's clock";
    EXPECT_EQ(survey.disorder, Nanos(1500000000));
}

TEST_F(HeartbeatFile, KeepsTheExactMedianOfLongRecordings)
{
    std::string text = "seq,sent_s,arrived_s\n";
    int64_t sent = 0;
    std::vector<int64_t> intervals;
    for (int i = 0; i < 20000; ++i)
    {
        char row[64];
        std::snprintf(row, sizeof(row), "%d,%ld.%09ld,\n", i, sent / 1000000000, sent % 1000000000);
        text += row;
        intervals.push_back(100000000 + (i * 7919L) % 1000003);
        sent += intervals.back();
    }
    intervals.pop_back();
    std::sort(intervals.begin(), intervals.end());
    EXPECT_EQ(Survey(text).pairs[0].period, Nanos(intervals[intervals.size() / 2]));
}

} // namespace ns3
