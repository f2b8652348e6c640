// SPDX-License-Identifier: MIT
// Which server a client asks, as transcripts: each line is an event, and the server after it.

#include "model/consensus/server/leader-finder.h"

#include <gtest/gtest.h>
#include <sstream>
#include <string>

namespace
{

/** Plays lines such as "2 announces 5: 2". Each takes 100 ms, and a silence has lasted for 1 s. */
void
Play(std::initializer_list<const char*> transcript)
{
    using namespace std::chrono_literals;
    ns3::LeaderFinder finder({1, 2, 3}, true);
    ns3::raft::TimePoint now{0};
    for (const std::string line : transcript)
    {
        uint32_t server = 0;
        uint32_t number = 0;
        std::string event;
        std::istringstream(line.substr(0, line.find(':'))) >> server >> event >> number;
        now += event == "later" ? 1s : 100ms;
        if (event == "announces")
        {
            finder.OnAnnouncement(server, number);
        }
        else if (event == "answers" || event == "answers-late")
        {
            finder.OnAnswer(server, event == "answers" ? server : finder.Leader(), now);
        }
        else if (event == "names")
        {
            finder.OnRefusal(server, number);
        }
        else if (event == "is-silent")
        {
            finder.OnSilence(server, now - 1s, now);
        }
        EXPECT_EQ(line.substr(0, line.find(':') + 2) + std::to_string(finder.Leader()), line);
    }
}

} // namespace

TEST(LeaderFinder, TriesOneServerAfterTheOtherUntilItIsTold)
{
    Play({"1 names 0: 2", "2 names 1: 1", "1 answers: 1", "1 is-silent: 2", "1 answers-late: 1"});
}

TEST(LeaderFinder, AcceptsOnlyAHigherTermOfOneOfItsServers)
{
    Play({"3 announces 5: 3",
          "2 announces 4: 3",
          "2 announces 5: 3",
          "9 announces 6: 3",
          "2 announces 6: 2"});
}

TEST(LeaderFinder, StaysWithALeaderThatStillAnswers)
{
    Play({"2 announces 5: 2", "2 answers: 2", "2 is-silent: 2", "0 later: 2", "2 is-silent: 3"});
}

TEST(LeaderFinder, DoesNotReturnToAFormerLeaderForItsLateAnswer)
{
    Play({"1 announces 1: 1", "2 announces 2: 2", "1 answers-late: 2"});
}

TEST(LeaderFinder, ForgetsATermThatNoAnswerConfirms)
{
    Play({"2 announces 1000: 2", "2 names 3: 3", "1 announces 7: 1"});
    Play({"2 announces 1000: 2", "2 is-silent: 3", "1 announces 7: 1"});
}

TEST(LeaderFinder, BelievesAnUnconfirmedAnnouncerAgainOnlyAfterAnAnswer)
{
    Play({"2 announces 1000: 2", "2 names 3: 3", "2 announces 1001: 3"});
    Play({"2 announces 1000: 2",
          "2 is-silent: 3",
          "2 announces 1001: 3",
          "3 names 2: 2",
          "2 answers: 2",
          "1 announces 7: 1",
          "2 announces 8: 2"});
}
