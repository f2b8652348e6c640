#include "ns3/fault-log.h"

#include <gtest/gtest.h>
#include <sstream>

using namespace ns3::faults;
using ns3::Nanos;
using namespace std::chrono_literals;

TEST(FaultLog, WritesFaultsByStartWithTheEndsTheyHave)
{
    FaultLog log;
    log.faults.push_back({{20s, std::nullopt}, FaultKind::HOST_CRASH, "3", "", 3, {}});
    log.faults.push_back(
        {{1500ms, 2s}, FaultKind::PARTITION, "1>2/3-4", "cut=1>2/3-4,exact=1", 0, {}});
    log.faults.push_back({{20s, 1h}, FaultKind::CLOCK_SKEW, "1", "say \"hello\"", 1, {}});
    std::ostringstream out;
    WriteFaults(out, log);
    EXPECT_EQ(out.str(),
              "start_s,end_s,kind,target,detail,class,cause\n"
              "1.500000000,2.000000000,partition,1>2/3-4,\"cut=1>2/3-4,exact=1\",partitioned,\n"
              "20.000000000,,host-crash,3,,crashed,\n"
              "20.000000000,3600.000000000,clock-skew,1,\"say \"\"hello\"\"\",,\n");
}

TEST(FaultLog, ADegradationHasTheCauseOfItsResourceAndTheClassOfItsEnd)
{
    const auto rowOf = [](FaultKind kind, const std::string& detail) {
        FaultLog log;
        log.faults.push_back({{1s, 2s}, kind, "1", detail, 1, {}});
        std::ostringstream out;
        WriteFaults(out, log);
        return out.str();
    };
    EXPECT_TRUE(
        rowOf(FaultKind::DEGRADE, "resource=heap,ended=crash").ends_with(",pre-failure,memory\n"));
    EXPECT_TRUE(
        rowOf(FaultKind::DEGRADE, "resource=nic,ended=other-crash").ends_with(",slow,link\n"));
    EXPECT_TRUE(rowOf(FaultKind::DISK_STALL, "").ends_with(",slow,disk\n"));
}

TEST(FaultLog, WritesSecondsWithNineDecimals)
{
    EXPECT_EQ(FormatSeconds(0ns), "0.000000000");
    EXPECT_EQ(FormatSeconds(1ns), "0.000000001");
    EXPECT_EQ(FormatSeconds(-1500ms), "-1.500000000");
    EXPECT_EQ(FormatSeconds(Nanos::max()), "9223372036.854775807");
    EXPECT_EQ(FormatSeconds(Nanos::min()), "-9223372036.854775808");
}
