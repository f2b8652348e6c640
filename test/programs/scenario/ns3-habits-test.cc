// SPDX-License-Identifier: MIT
// What users of ns-3 expect of a program: its options for help, and its log.
#include "program-runner.h"

#include <gtest/gtest.h>
#include <string>

using namespace nctest;

TEST(Ns3Habits, PrintHelpHasTheFormOfNs3)
{
    for (const std::string program : {"consensus-scenario",
                                      "replay-detectors",
                                      "election-trials",
                                      "check-history",
                                      "train-detector",
                                      "adapt-detector",
                                      "evaluate-detector"})
    {
        const ProgramResult help = RunProgramLine(program + " --PrintHelp");
        EXPECT_EQ(help.status, 0) << program;
        EXPECT_NE(help.output.find("\nProgram Options:\n"), std::string::npos) << program;
        EXPECT_NE(help.output.find("\n\nGeneral Arguments:\n"), std::string::npos) << program;
    }
}

#ifdef NS3_LOG_ENABLE
TEST(Ns3Habits, TheLogTellsWhatHappensAndChangesNothing)
{
    const std::string line = "consensus-scenario --duration=9s --detector=phi-gaussian"
                             " --fault=host-crash@5s+2s:node=leader,exact=1";
    const ProgramResult silent = RunProgramLine(line);
    EXPECT_EQ(silent.errors, "");
    const ProgramResult told =
        RunProgramLine(line,
                       "NS_LOG='RaftApplication=info:FaultInjector=info:FailureDetectorBank=info'");
    EXPECT_EQ(told.output, silent.output);
    for (const char* part : {" starts\n",
                             " is leader in term 1: ",
                             "At time +5s host-crash of server ",
                             " is down\n",
                             "phi-gaussian at server ",
                             " suspects server ",
                             " is leader in term 2: ",
                             " trusts server "})
    {
        EXPECT_NE(told.errors.find(part), std::string::npos) << part;
    }
}

TEST(Ns3Habits, EveryComponentLogsUnderItsName)
{
    const std::string line =
        "consensus-scenario --quiet --duration=3s --detector=swim,phi-gaussian";
    for (const std::string component : {"RaftApplication",
                                        "RaftClientApplication",
                                        "HeartbeatMonitor",
                                        "DatagramProcess",
                                        "FailureDetectorBank",
                                        "SwimApplication",
                                        "FaultInjector"})
    {
        const ProgramResult told = RunProgramLine(line, "NS_LOG=" + component + "=function");
        EXPECT_NE(told.errors.find(component + ":"), std::string::npos) << component;
    }
}
#endif
