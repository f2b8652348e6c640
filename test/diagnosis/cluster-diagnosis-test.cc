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

/** @param silent servers that give no verdicts after the first second */
std::string
Diagnose(const std::vector<Reports>& all, const std::string& silent = "")
{
    const auto has = [](const std::string& servers, uint32_t id) {
        return servers.find(std::to_string(id)) != std::string::npos;
    };
    ClusterDiagnosis diagnosis;
    for (int tick = 0; tick < 200; ++tick)
    {
        for (uint32_t pair = 0; pair < 25; ++pair)
        {
            ClusterDiagnosis::Verdict verdict{std::chrono::milliseconds(100 * tick),
                                              1 + pair / 5,
                                              1 + pair % 5};
            for (const Reports& reports : all)
            {
                if (tick >= 10 * reports.from && tick <= 10 * reports.to &&
                    has(reports.observers, verdict.observer) &&
                    has(reports.targets, verdict.target))
                {
                    verdict.failureClass = reports.failureClass;
                    verdict.cause = reports.cause;
                }
            }
            if (verdict.observer != verdict.target && (tick < 10 || !has(silent, verdict.observer)))
            {
                diagnosis.Take(verdict);
            }
        }
    }
    std::string text;
    for (const Incident& incident : diagnosis.Incidents())
    {
        text += std::to_string(incident.span.start / std::chrono::seconds(1)) + "-" +
                std::to_string(incident.span.end / std::chrono::seconds(1)) +
                " s: " + Describe(incident) + ". ";
    }
    return text;
}

} // namespace

TEST(ClusterDiagnosis, AServerHasCrashedOnlyIfItGivesNoVerdicts)
{
    const Reports crashed{2, 8, "1245", "3", FailureClass::CRASHED};
    EXPECT_EQ(Diagnose({crashed}, "3"), "2-8 s: 3 crashed. ");
    EXPECT_EQ(Diagnose({crashed}), "2-8 s: 3 cut off from 1, 2, 4, 5. ");
}

TEST(ClusterDiagnosis, CutLinksOfOneTimeAreOneIncident)
{
    constexpr FailureClass CUT = FailureClass::PARTITIONED;
    EXPECT_EQ(Diagnose({{2, 8, "12", "345", CUT}, {3, 9, "345", "12", CUT}}),
              "2-9 s: 1, 2 cut off from 3, 4, 5. ");
    EXPECT_EQ(Diagnose({{2, 8, "1", "2", CUT}, {2, 8, "3", "4", CUT}}),
              "2-8 s: links 1-2, 3-4 cut. ");
    EXPECT_EQ(Diagnose({{2, 4, "1", "2", CUT}, {9, 12, "1", "3", CUT}}),
              "2-4 s: 1 cut off from 2. 9-12 s: 1 cut off from 3. ");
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
