// SPDX-License-Identifier: MIT
#include "model/diagnosis/cluster-diagnosis.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3::neural;

namespace
{

/** From one second to another, some of five servers report a class of others. */
struct Reports
{
    int from;
    int to;
    std::string observers;
    std::string targets;
    FailureClass failureClass;
    FailureCause cause{FailureCause::NONE};
};

/**
 * @param silent servers that stop after the first second
 * @param lossy servers that lose every fifth heartbeat to each other
 */
std::string
Diagnose(const std::vector<Reports>& all,
         const std::string& silent = "",
         const std::string& lossy = "")
{
    using namespace std::chrono_literals;
    const auto has = [](const std::string& servers, uint32_t id) {
        return servers.find(std::to_string(id)) != std::string::npos;
    };
    std::set<Path> paths;
    for (uint32_t pair = 0; pair < 25; ++pair)
    {
        if (pair / 5 != pair % 5)
        {
            paths.insert({1 + pair / 5, 1 + pair % 5});
        }
    }
    ContactLog contacts(5, paths, 100ms);
    ReportLog log;
    for (auto time = 0ms; time < 20s; time += 100ms)
    {
        for (const auto [target, observer] : paths)
        {
            Finding finding{FailureClass::HEALTHY, FailureCause::NONE};
            for (const Reports& reports : all)
            {
                if (time >= 1s * reports.from && time <= 1s * reports.to &&
                    has(reports.observers, observer) && has(reports.targets, target))
                {
                    finding = {reports.failureClass, reports.cause};
                }
            }
            log.TakeReport(time, observer, target, finding);
            const bool isLost = time % 500ms == 0ms && has(lossy, observer) && has(lossy, target);
            if (time < 1s || (!isLost && !has(silent, observer) && !has(silent, target)))
            {
                ns3::detection::PeerArrival heartbeat;
                heartbeat.peer = target;
                contacts.TakeArrival(time, observer, heartbeat);
            }
        }
    }
    std::string text;
    for (const Incident& incident : Diagnose(contacts, log, {0s, 20s}))
    {
        text += std::to_string(incident.span.start / std::chrono::seconds(1)) + "-" +
                std::to_string(incident.span.end / std::chrono::seconds(1)) +
                " s: " + Describe(incident) + ". ";
    }
    return text;
}

} // namespace

TEST(ClusterDiagnosis, ACrashTakesBothTheReportsAndTheSilence)
{
    const Reports crashed{2, 20, "1245", "3", FailureClass::CRASHED};
    EXPECT_EQ(Diagnose({crashed}, "3"), "2-20 s: 3 crashed. ");
    EXPECT_EQ(Diagnose({crashed}), "");
    EXPECT_EQ(Diagnose({}, "3"), "");
}

TEST(ClusterDiagnosis, OneObserverNeedsTwoSecondsForALinkOrALie)
{
    constexpr FailureClass SLOW = FailureClass::SLOW;
    EXPECT_EQ(Diagnose({{2, 3, "1", "2", SLOW, FailureCause::LINK}}), "");
    EXPECT_EQ(Diagnose({{2, 4, "1", "2", SLOW, FailureCause::LINK}}), "2-4 s: link 1-2 slow. ");
    EXPECT_EQ(Diagnose({{2, 8, "1", "2", SLOW, FailureCause::DISK}}), "");
    EXPECT_EQ(Diagnose({{2, 3, "1", "2", FailureClass::BYZANTINE}}), "");
    EXPECT_EQ(Diagnose({{2, 4, "1", "2", FailureClass::BYZANTINE}}), "2-4 s: 2 byzantine. ");
}

TEST(ClusterDiagnosis, OneObserverDoesNotSufficeForALinkThatLosesNoMoreThanTheOthers)
{
    const Reports alone{8, 12, "1", "2", FailureClass::SLOW, FailureCause::LINK};
    EXPECT_EQ(Diagnose({alone}, "", "12"), "8-12 s: link 1-2 slow. ");
    EXPECT_EQ(Diagnose({alone}, "", "12345"), "");
}

TEST(ClusterDiagnosis, OnlyALastingChangeOfTheCauseIsANewIncident)
{
    constexpr FailureClass SLOW = FailureClass::SLOW;
    const Reports disk{2, 12, "12", "3", SLOW, FailureCause::DISK};
    EXPECT_EQ(Diagnose({disk, {6, 7, "12", "3", SLOW, FailureCause::MEMORY}}),
              "2-12 s: 3 slow: disk. ");
    EXPECT_EQ(Diagnose({disk, {6, 12, "12", "3", SLOW, FailureCause::MEMORY}}),
              "2-6 s: 3 slow: disk. 6-12 s: 3 slow: memory. ");
}

TEST(ClusterDiagnosis, SlownessTakesHalfOfTheRunningObserversOrBothEndsOfALink)
{
    constexpr FailureClass SLOW = FailureClass::SLOW;
    EXPECT_EQ(Diagnose({{2, 8, "1", "2345", SLOW}}), "");
    EXPECT_EQ(Diagnose({{2, 8, "12", "3", SLOW, FailureCause::DISK}}), "2-8 s: 3 slow: disk. ");
    EXPECT_EQ(Diagnose({{0, 8, "12", "3", SLOW}}, "2"), "0-0 s: 3 slow. ");
    EXPECT_EQ(Diagnose({{2, 8, "12", "12", SLOW}}), "2-8 s: link 1-2 slow. ");
}

TEST(ClusterDiagnosis, ShortBreaksAreBridgedAndFlickersDropped)
{
    constexpr FailureClass SLOW = FailureClass::SLOW;
    EXPECT_EQ(
        Diagnose({{2, 4, "12", "3", SLOW}, {5, 8, "12", "3", SLOW}, {15, 15, "12", "3", SLOW}}),
        "2-8 s: 3 slow. ");
}

TEST(ClusterDiagnosis, AWarningEndsTheSlownessBeforeIt)
{
    EXPECT_EQ(Diagnose({{2, 6, "2345", "1", FailureClass::SLOW, FailureCause::MEMORY},
                        {6, 9, "2345", "1", FailureClass::PRE_FAILURE, FailureCause::MEMORY}}),
              "2-6 s: 1 slow: memory. 6-9 s: 1 about to crash: memory. ");
}
