// SPDX-License-Identifier: MIT
#include "model/environment/stalls/life-file.h"
#include "support/temporary-folder.h"

#include <fstream>
#include <gtest/gtest.h>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>

namespace ns3::stalls
{

namespace
{

/** @return the pauses of a file in ms, with the young heap before them; or why it is refused */
std::string
Told(const std::string& text)
{
    const nctest::TemporaryFolder folder;
    std::ofstream(folder / "pauses.csv") << text;
    try
    {
        const HostLife life = ReadHostLife(folder / "pauses.csv");
        std::ostringstream told;
        for (const Pause& pause : life.Pauses())
        {
            told << pause.start.count() / 1000000 << '+' << pause.length.count() / 1000000;
            told << (pause.youngBefore ? " at " + std::to_string(*pause.youngBefore).substr(0, 4)
                                       : "")
                 << ", ";
        }
        told << "of " << life.Length().count() / 1000000;
        return told.str();
    }
    catch (const std::runtime_error& refusal)
    {
        const std::string line = refusal.what();
        return line.substr(line.find("pauses.csv") + 10);
    }
}

} // namespace

TEST(LifeFile, IsTheSameHoweverPeopleSaveIt)
{
    for (const char* text :
         {"start_s,pause_s,young_before,old_after\n0,1.5,0.9,0.5\n300,0.25,,\n",
          "\xEF\xBB\xBFSTART_S;Pause_s;young_before;old_after\r\n0;1,5;0,9;0,"
          "5\r\n\r\n300;0,25;;\r\n",
          "Pauses\n\npause (ms)\tstart (s)\tyoung_before (%)\n250\t300\tNA\n1500\t0\t90\n",
          "\"start_s\",\"pause_s\",\"young_before\"\n\"1797939346\",1.5e0,90%"
          "\n1797939646,250 ms,\n"})
    {
        EXPECT_EQ(Told(text), "0+1500 at 0.90, 300000+250, of 600000") << text;
    }
}

TEST(LifeFile, KeepsTheTimeBeforeTheFirstPauseAndACycle)
{
    EXPECT_EQ(Told("start_s,pause_s\n100,1\n110,1\n"), "100000+1000, 110000+1000, of 110000");
    EXPECT_EQ(Told("start_s,pause_s\n5,1\n25,1\n45,1\n"),
              "5000+1000, 25000+1000, 45000+1000, of 60000");
}

TEST(LifeFile, TakesLateTimersOfWatchHostsForPauses)
{
    EXPECT_EQ(Told("time_s,timer_late_s,disk_write_s\n1797939346.5,0,0.1\n1797939347.5,0.25,\n"),
              "750+250, of 1500");
}

TEST(LifeFile, MayHaveItsHeaderBehindAHash)
{
    EXPECT_EQ(Told("# of one day, by Ann\n# start_s pause_s\n1 0.5\n3 0.25\n"),
              Told("start_s,pause_s\n1,0.5\n3,0.25\n"));
}

TEST(LifeFile, SaysWhatIsWrong)
{
    const std::pair<const char*, const char*> cases[] = {
        {"[0.1s][info][gc] Using G1\n", "neural-consensus import-pauses reads logs of Java"},
        {"start_s,pause_s\n1,1\n", "line 2: one row, expected two or more"},
        {"start_s,pause_s\n1,1\n2,-1\n",
         "line 3: pause_s is '-1', expected a time from 0 to 3600 s"},
        {"start_s,pause_s\n1,1\n,1\n", "line 3: start_s is '', expected a time"},
        {"start_s,pause_s\n1,1\n1,2\n", "all rows have the same time"},
        {"start_s,pause_s,young_before\n1,1,90\n", "young_before is '90', expected a share"},
        {"start_s,pause_s,eden\n1,1,0.9\n", "the column eden is not known"},
        {"start,pause\n1,1\n2,1\n", "no column start_s"}};
    for (const auto& [text, cause] : cases)
    {
        EXPECT_NE(Told(text).find(cause), std::string::npos) << Told(text);
    }
}

} // namespace ns3::stalls
