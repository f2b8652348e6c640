// SPDX-License-Identifier: MIT
// Which incidents the odds of several causes open.
#include "model/detector/diagnosis/slowness-incidents.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

namespace
{

using namespace ns3::neural;
using ns3::Nanos;

/** @return the words of the incidents that these odds about server 1 open within a second */
std::vector<std::string>
IncidentsOfOdds(float processor, float disk)
{
    Contacts contacts(2, {{1, 2}, {2, 1}}, DIAGNOSIS_STEP);
    const Reports reports;
    ClusterOdds odds;
    odds.servers[1].slow = {{FailureCause::PROCESSOR, processor}, {FailureCause::DISK, disk}};
    SlownessIncidents incidents;
    IncidentBook book;
    for (Nanos now{}; now < std::chrono::seconds(1); now += DIAGNOSIS_STEP)
    {
        contacts.Take({.time = now, .server = 1});
        incidents.Step(ClusterView(contacts, reports, {{}, now}), odds, OddsThreshold(), book);
    }
    std::vector<std::string> words;
    for (const Incident& incident : book.OpenIncidents())
    {
        words.push_back(Describe(incident));
    }
    return words;
}

TEST(SlownessIncidents, ADiskHasToBeCertainBesideASlowProcessor)
{
    using Words = std::vector<std::string>;
    EXPECT_EQ(IncidentsOfOdds(-5, 5), Words{"1 slow: disk"});
    EXPECT_EQ(IncidentsOfOdds(5, 5), Words{"1 slow: processor"});
    EXPECT_EQ(IncidentsOfOdds(5, CERTAIN_ODDS), (Words{"1 slow: processor", "1 slow: disk"}));
}

} // namespace
