// SPDX-License-Identifier: MIT
// What a server promises to a user's protocol, which here only notes what happens to it.
#include "support/simulation-test.h"

#include "ns3/neural-consensus-module.h"
#include "ns3/uinteger.h"

#include <map>
#include <stdexcept>
#include <string>
#include <vector>

using namespace ns3;
using namespace std::chrono_literals;

namespace
{

using Notes = std::vector<std::string>;

/** What the tests see of one server. */
struct Observed
{
    ProtocolHost* host{nullptr};
    Notes notes;
    LeaderView view;
    bool takesRequests{false};
};

std::map<uint32_t, Observed> g_servers;

class Noting : public ConsensusProtocol
{
  public:
    explicit Noting(ProtocolHost& host)
        : m_server(g_servers[host.Id()])
    {
        m_server.host = &host;
    }

    ~Noting() override
    {
        m_server.host->Store("farewell", [] {});
        m_server.host->Send(m_server.host->Id(), "farewell");
        m_server.host->Send(3, "farewell");
        m_server.host->SetTimer(9, 1ms);
    }

    Noting(const Noting&) = delete;
    Noting& operator=(const Noting&) = delete;

    void OnStart(const std::vector<std::string>& records) override
    {
        std::string note = "start";
        for (const std::string& record : records)
        {
            note += " " + record;
        }
        m_server.notes.push_back(note);
    }

    void OnMessage(uint32_t from, std::string_view message) override
    {
        if (message == "fail")
        {
            throw std::out_of_range("map::at");
        }
        if (message == "ping")
        {
            m_server.host->Send(from, "pong");
        }
        m_server.notes.push_back(std::string(message) + " from " + std::to_string(from));
    }

    void OnTimer(uint64_t timer) override
    {
        const auto milliseconds = Simulator::Now().GetMilliSeconds();
        m_server.notes.push_back("timer " + std::to_string(timer) + " at " +
                                 std::to_string(milliseconds));
    }

    bool OnRequest(const std::string& command) override
    {
        if (m_server.takesRequests)
        {
            m_server.host->Apply(command);
        }
        return m_server.takesRequests;
    }

    void OnSuspicion(uint32_t peer, const Suspicion& suspicion) override
    {
        m_server.notes.push_back((suspicion.isSuspected ? "suspects " : "trusts ") +
                                 std::to_string(peer));
    }

    LeaderView WhoLeads() const override
    {
        return m_server.view;
    }

  private:
    Observed& m_server;
};

/** Three servers on a LAN, which have just started. */
class UsersProtocol : public SimulationTest
{
  protected:
    static void SetUpTestSuite()
    {
        RegisterProtocol<Noting>("noting");
    }

    void SetUp() override
    {
        SimulationTest::SetUp();
        g_servers.clear();
        TopologyOptions options;
        options.servers = 3;
        const ConsensusTopology topology = BuildTopology(options);
        m_hosts = topology.Servers();
        m_clientHosts = topology.Clients();
        m_servers = ProtocolHelper("noting").Install(m_hosts);
    }

    void Inject(const std::string& fault)
    {
        FaultInjectorHelper().InstallFault(m_hosts, fault + ",exact=1");
    }

    static ProtocolHost& Host(uint32_t id)
    {
        return *g_servers.at(id).host;
    }

    template <typename Action>
    static std::string RefusalOf(Action action)
    {
        try
        {
            action();
        }
        catch (const std::exception& error)
        {
            return error.what();
        }
        return "";
    }

    NodeContainer m_hosts;
    NodeContainer m_clientHosts;
    ApplicationContainer m_servers;
};

TEST_F(UsersProtocol, AnyBytesArriveAndAMessageToItselfWaitsForThePresentHandler)
{
    const std::string odd("\0\xff", 2);
    At(Seconds(1), [] { Host(1).Send(1, "ping"); });
    At(Seconds(2), [] { Host(1).Send(2, "ping"); });
    At(Seconds(3), [] { Host(3).Send(2, ""); });
    At(Seconds(4), [&odd] { Host(3).Send(2, odd); });
    RunUntil(Seconds(5));
    EXPECT_EQ(g_servers[1].notes, (Notes{"start", "ping from 1", "pong from 1", "pong from 2"}));
    EXPECT_EQ(g_servers[2].notes, (Notes{"start", "ping from 1", " from 3", odd + " from 3"}));
}

TEST_F(UsersProtocol, ATimerIsReplacedCancelledOrEndedByACrash)
{
    Inject("process-crash@2s+1s:node=1");
    At(Seconds(1), [] {
        Host(1).SetTimer(1, 100ms);
        Host(1).SetTimer(1, 300ms);
        Host(1).SetTimer(2, 200ms);
        Host(1).SetTimer(3, 200ms);
        Host(1).CancelTimer(3);
        Host(1).SetTimer(4, 3s);
    });
    RunUntil(Seconds(5));
    EXPECT_EQ(g_servers[1].notes, (Notes{"start", "timer 2 at 1200", "timer 1 at 1300", "start"}));
}

TEST_F(UsersProtocol, ARestartGetsTheDurableRecordsAndAHangingDiskConfirmsNone)
{
    Inject("disk-stall@2s+5s:node=1");
    Inject("host-crash@4s+4s:node=1");
    const auto store = [](const std::string& record) {
        Host(1).Store(record, [record] { g_servers[1].notes.push_back(record + " is durable"); });
    };
    At(Seconds(1), [&store] {
        store("a");
        store("b");
    });
    At(Seconds(3), [&store] { store("c"); });
    RunUntil(Seconds(9));
    Notes& notes = g_servers[1].notes;
    EXPECT_TRUE(notes.back() == "start a b" || notes.back() == "start a b c") << notes.back();
    notes.pop_back();
    EXPECT_EQ(notes, (Notes{"start", "a is durable", "b is durable"}));
}

TEST_F(UsersProtocol, WhatItsDestructorAsksOfTheHostDoesNotHappen)
{
    Inject("process-crash@2s+1s:node=1");
    RunUntil(Seconds(5));
    EXPECT_EQ(g_servers[1].notes, (Notes{"start", "start"}));
    EXPECT_EQ(g_servers[3].notes, Notes{"start"});
}

TEST_F(UsersProtocol, APauseHoldsBackTimersMessagesAndTheDisk)
{
    Inject("pause@1s+2s:node=1");
    At(Seconds(1) - MicroSeconds(1), [] {
        Host(1).SetTimer(1, 100ms);
        Host(1).Store("a", [] { g_servers[1].notes.emplace_back("a is durable"); });
    });
    At(Seconds(2), [] { Host(2).Send(1, "hello"); });
    RunUntil(Seconds(2.9));
    EXPECT_EQ(g_servers[1].notes, Notes{"start"});
    RunUntil(Seconds(4));
    EXPECT_EQ(g_servers[1].notes,
              (Notes{"start", "a is durable", "timer 1 at 3000", "hello from 2"}));
}

TEST_F(UsersProtocol, AFaultOfTheLeaderHitsTheServerWithTheHighestTerm)
{
    Inject("host-crash@2s+1s:node=leader");
    g_servers[1].view = {1, 4};
    g_servers[2].view = {2, 7};
    g_servers[3].view = {3, 9, true}; // only a candidate
    RunUntil(Seconds(4));
    EXPECT_EQ(g_servers[1].notes, Notes{"start"});
    EXPECT_EQ(g_servers[2].notes, (Notes{"start", "start"}));
    EXPECT_EQ(g_servers[3].notes, Notes{"start"});
}

TEST_F(UsersProtocol, ClientsFindTheServerThatTakesRequestsAlsoIfAnotherClaimsToLead)
{
    g_servers[1].view = {1, 1};
    g_servers[3].takesRequests = true;
    int answers = 0;
    RaftHelper()
        .InstallClients(m_clientHosts, m_hosts)
        .Get(0)
        ->TraceConnectWithoutContext(
            "Operation",
            Callback<void, const ClientOperation&>([&answers](const ClientOperation& operation) {
                answers += operation.known ? 1 : 0;
            }));
    RunUntil(Seconds(10));
    EXPECT_GT(answers, 50);
}

TEST_F(UsersProtocol, ItGetsTheSuspicionsOfTheDetectorThatActs)
{
    FailureDetectorBankHelper bank;
    bank.Add("fixed-timeout");
    bank.Install(m_hosts);
    ProtocolHelper::ActOn(m_hosts);
    Inject("host-crash@2s+2s:node=3");
    RunUntil(Seconds(6));
    EXPECT_EQ(g_servers[1].notes, (Notes{"start", "suspects 3", "trusts 3"}));
}

TEST_F(UsersProtocol, TheFirstDisagreementIsReportedOnce)
{
    Notes reports;
    for (uint32_t i = 0; i < m_servers.GetN(); ++i)
    {
        m_servers.Get(i)->TraceConnectWithoutContext(
            "Disagreement",
            Callback<void, uint32_t, uint32_t, uint64_t>(
                [&reports](uint32_t server, uint32_t other, uint64_t position) {
                    reports.push_back(std::to_string(server) + " against " + std::to_string(other) +
                                      " at " + std::to_string(position));
                }));
    }
    RunUntil(Seconds(1));
    testing::internal::CaptureStderr();
    for (const auto& [server, commands] :
         std::map<uint32_t, Notes>{{1, {"a", "b", "c"}}, {2, {"a", "b"}}, {3, {"a", "x", "y"}}})
    {
        for (const std::string& command : commands)
        {
            Host(server).Apply(command);
        }
    }
    EXPECT_EQ(testing::internal::GetCapturedStderr(),
              "warning: noting is unsafe: servers have applied different commands at the same "
              "position\n");
    EXPECT_EQ(reports, Notes{"3 against 1 at 2"});
}

TEST_F(UsersProtocol, AnExceptionOfAHandlerNamesItsServerAndTime)
{
    RunUntil(Seconds(1));
    EXPECT_EQ(RefusalOf([] { Host(2).Send(2, "fail"); }),
              "noting fails on server 2 at 1.000000 s: map::at");
}

TEST_F(UsersProtocol, MisuseIsRefusedWithWhatWasExpected)
{
    RunUntil(Seconds(1));
    EXPECT_EQ(RefusalOf([] { Host(1).Send(4, "ping"); }),
              "noting sends a message to 4: expected the id of a server");
    EXPECT_EQ(RefusalOf([] { Host(1).Send(2, std::string(70000, 'x')); }),
              "noting sends a message of 70006 bytes: expected at most 65507, or --transport=tcp");
    g_servers[2].view = {7, 1};
    EXPECT_EQ(RefusalOf([] { Host(2).Send(2, ""); }),
              "noting says that 7 leads: expected the id of a server, or 0");
    EXPECT_EQ(RefusalOf([] { RegisterProtocol<Noting>("raft"); }),
              "protocol \"raft\" exists: expected another name");
    EXPECT_EQ(RefusalOf([] { RegisterProtocol<Noting>("my paxos"); }),
              "protocol \"my paxos\": expected a name of letters, digits, '-' and '_'");
    EXPECT_EQ(RefusalOf([] { ProtocolHelper("paxos").Install({}); }),
              "protocol \"paxos\": expected RegisterProtocol() before ProtocolHelper");
}

} // namespace
