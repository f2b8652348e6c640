// SPDX-License-Identifier: MIT
// Whole clusters in which a server lies about its condition, or that it leads.
#include "model/leadership/fitness.h"
#include "support/temporary-folder.h"

#include "ns3/byzantine-behaviour.h"
#include "ns3/config.h"
#include "ns3/consensus-programs.h"
#include "ns3/heartbeat-header.h"
#include "ns3/heartbeat-section.h"

#include <chrono>
#include <fstream>
#include <gtest/gtest.h>
#include <iterator>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

namespace ns3::leadership::test
{

namespace
{

using namespace std::chrono_literals;
using detection::PeerStatus;

/** Changes what a heartbeat tells, by the time since the fault has begun. */
using Lie = void (*)(PeerStatus& status, Fitness& fitness, Nanos elapsed);

template <Lie LIE>
class FalseFitness : public faults::ByzantineBehaviour
{
  public:
    FalseFitness(const faults::FaultParameters& parameters, faults::ByzantineContext context)
        : ByzantineBehaviour(parameters, std::move(context), Aim::ALL)
    {
    }

  protected:
    bool DeviateMessage(raft::Message& /* message */) override
    {
        return true;
    }

    bool DeviateHeartbeat(HeartbeatHeader& header, uint32_t /* to */) override
    {
        if (header.GetType() == HeartbeatHeader::HEARTBEAT)
        {
            std::string& section = header.GetSection(HeartbeatSection::FITNESS);
            Fitness fitness = Fitness::Read(section).value_or(Fitness{});
            PeerStatus status = header.GetStatus();
            LIE(status, fitness, Elapsed());
            header.SetStatus(status);
            section.clear();
            fitness.Write(section);
        }
        return true;
    }
};

void
IsFailing(PeerStatus& /* status */, Fitness& fitness, Nanos /* elapsed */)
{
    fitness.condition = Condition::FAILING;
}

void
HasLeftFailing(PeerStatus& status, Fitness& fitness, Nanos elapsed)
{
    status.coordinator = status.coordinator || elapsed < 1s;
    fitness.condition = elapsed < 2s ? Condition::FAILING : Condition::HEALTHY;
}

void
KeepsLeaving(PeerStatus& status, Fitness& fitness, Nanos elapsed)
{
    status.coordinator = elapsed % 3s < 2s;
    fitness.condition = Condition::FAILING;
}

void
LeadsInALaterTerm(PeerStatus& status, Fitness& fitness, Nanos /* elapsed */)
{
    status.coordinator = true;
    status.attempt += 1000;
    fitness.commit = 1s; // so that it never really leads
}

class LyingServer : public ::testing::Test
{
  protected:
    static void SetUpTestSuite()
    {
        faults::RegisterLie<FalseFitness<IsFailing>>("byzantine-failing");
        faults::RegisterLie<FalseFitness<HasLeftFailing>>("byzantine-left");
        faults::RegisterLie<FalseFitness<KeepsLeaving>>("byzantine-leaving");
        faults::RegisterLie<FalseFitness<LeadsInALaterTerm>>("byzantine-leading");
    }

    void TearDown() override
    {
        Config::Reset();
    }

    /** Server 2 leads when the warm-up ends. @return the leaders that follow it */
    std::string LaterLeaders(const std::string& options) const
    {
        // Server 1 is a little nearer to the client.
        std::ofstream(m_folder / "wan.csv") << "ms,rtt,1,2,3,client-4\n1,0.2,20,20,10\n"
                                               "2,20,0.2,20,30\n3,20,20,0.2,30\n"
                                               "client-4,10,30,30,0.2\n";
        std::istringstream line("consensus-scenario --quiet --nodes=3 --stack=direct --evidence=0 "
                                "--warm-up=20s --operation=transfer@0s:node=2 "
                                "--ns3::ElectionAdviser::OperatorHold=0s --out=" +
                                (m_folder / "run") + " " + options);
        std::vector<std::string> words(std::istream_iterator<std::string>(line), {});
        std::vector<char*> arguments;
        arguments.reserve(words.size());
        for (std::string& word : words)
        {
            arguments.push_back(word.data());
        }
        EXPECT_EQ(ConsensusScenarioMain(static_cast<int>(arguments.size()), arguments.data()), 0);

        std::string leaders;
        std::ifstream roles(m_folder / "run/roles.csv");
        for (std::string row; std::getline(roles, row);)
        {
            const std::size_t role = row.find(",leader");
            leaders +=
                role != std::string::npos && std::stod(row) > 21 ? row.substr(role - 1, 1) : "";
        }
        return leaders;
    }

    const nctest::TemporaryFolder m_folder;
    const std::string m_wan{"--topology=" + (m_folder / "wan.csv")};
};

} // namespace

TEST_F(LyingServer, MovesNoHealthyLeader)
{
    for (const std::string lie : {"failing", "left", "leaving", "leading"})
    {
        EXPECT_EQ(LaterLeaders(m_wan + " --act-on=neural --duration=20s --fault=byzantine-" + lie +
                               "@5s:node=1"),
                  "")
            << lie;
    }
}

TEST_F(LyingServer, KeepsNoFailingLeader)
{
    EXPECT_EQ(LaterLeaders(m_wan + " --act-on=neural --duration=30s "
                                   "--fault=byzantine-failing@5s:node=1 "
                                   "--fault=omission@15s:node=2,direction=in"),
              "3");
}

TEST_F(LyingServer, DelaysNoTransferByMovesThatItHasInvented)
{
    const struct
    {
        const char* liar;
        const char* options;
        std::size_t changes;
    } cases[] = {
        {"a follower",
         "--fault=byzantine-leaving@2s:node=1 --fault=slow-link@25s:node=2,delay=5ms,jitter=0s",
         1},
        {"the leader before",
         "--fault=byzantine-leaving@2s+18s:node=2 --operation=transfer@21s:node=3 "
         "--fault=slow-link@25s:node=3,delay=5ms,jitter=0s",
         2},
    };

    for (const auto& each : cases)
    {
        EXPECT_EQ(LaterLeaders(std::string("--act-on=none --duration=30s ") + each.options).size(),
                  each.changes)
            << each.liar;
    }
}

TEST_F(LyingServer, DoesNotHideLoadByAClaimToLead)
{
    const std::string leaders =
        LaterLeaders("--act-on=neural --duration=90s --load-start=5s --request-rate=70 "
                     "--link-rate=10Mbps --ns3::RaftClientApplication::ValueSize=10000 "
                     "--fault=byzantine-leading@1s:node=1");
    EXPECT_LE(leaders.size(), 6U) << leaders;
}

} // namespace ns3::leadership::test
