// SPDX-License-Identifier: MIT
// What follows from the properties that a user's protocol states: replies, lies and accusations.
#include "support/simulation-test.h"

#include "ns3/neural-consensus-module.h"

#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

using namespace ns3;

namespace
{

/** What the tests see of a server, and how it answers reads. */
struct Puppet
{
    ProtocolHost* host{nullptr};
    std::vector<std::string> messages;
    std::string answer{"true"};
};

std::map<uint32_t, Puppet> g_puppets;

/** Applies each request at once, after it has given its own answer to a read. */
class Obedient : public ConsensusProtocol
{
  public:
    explicit Obedient(ProtocolHost& host)
        : m_puppet(g_puppets[host.Id()])
    {
        m_puppet.host = &host;
    }

    void OnStart(const std::vector<std::string>& /* records */) override
    {
    }

    void OnMessage(uint32_t /* from */, std::string_view message) override
    {
        m_puppet.messages.emplace_back(message);
    }

    void OnTimer(uint64_t /* timer */) override
    {
    }

    bool OnRequest(const std::string& command) override
    {
        ReadRequest(command) ? m_puppet.host->Reply(command, m_puppet.answer)
                             : m_puppet.host->Apply(command);
        return true;
    }

    LeaderView WhoLeads() const override
    {
        return {};
    }

  private:
    Puppet& m_puppet;
};

/** Four servers on a LAN, of which one may lie. */
class StatedProperties : public SimulationTest
{
  protected:
    using Texts = std::vector<std::string>;

    static void SetUpTestSuite()
    {
        ProtocolProperties properties;
        properties.equalReplies = [](uint32_t) { return 2; };
        properties.lies = {"boasting", "equivocating"};
        RegisterProtocol<Obedient>("obedient", properties);
        RegisterProtocol<Obedient>("honest");
        properties.quorum = [](uint32_t servers) { return servers + 1; };
        RegisterProtocol<Obedient>("greedy", properties);
    }

    void Start(const std::string& protocol = "obedient")
    {
        g_puppets.clear();
        TopologyOptions options;
        options.servers = 4;
        const ConsensusTopology topology = BuildTopology(options);
        m_hosts = topology.Servers();
        m_clientHosts = topology.Clients();
        m_servers = ProtocolHelper(protocol).Install(m_hosts);
    }

    Ptr<FaultInjector> Inject(const std::string& fault)
    {
        return FaultInjectorHelper().InstallFault(m_hosts, fault + ",exact=1");
    }

    static ProtocolHost& Host(uint32_t id)
    {
        return *g_puppets.at(id).host;
    }

    /** @return the values that a client reads in 3 s from servers with these answers */
    std::set<std::string> ValuesReadFrom(const Texts& answers)
    {
        Start();
        for (uint32_t id = 1; id <= answers.size(); ++id)
        {
            g_puppets[id].answer = answers[id - 1];
        }
        std::set<std::string> values;
        const auto note = [&values](const ClientOperation& operation) {
            if (operation.known && !operation.put)
            {
                values.insert(operation.value);
            }
        };
        RaftHelper()
            .InstallClients(m_clientHosts, m_hosts)
            .Get(0)
            ->TraceConnectWithoutContext("Operation", Callback<void, const ClientOperation&>(note));
        RunUntil(Seconds(3));
        return values;
    }

    /** @return the incidents that follow if servers accuse server 1, by the second of each */
    Texts IncidentsAfter(const std::map<int, uint32_t>& accusers)
    {
        Start();
        FailureDetectorBankHelper bank;
        bank.Add("fixed-timeout");
        bank.Install(m_hosts);
        Texts incidents;
        const auto note = [&incidents](const IncidentEvent& event) {
            if (event.change == neural::IncidentChange::OPENED)
            {
                incidents.push_back(neural::Describe(event.incident));
            }
        };
        ClusterDiagnosisHelper().Install(m_hosts)->TraceConnectWithoutContext(
            "Incident",
            Callback<void, const IncidentEvent&>(note));
        for (const auto& [second, accuser] : accusers)
        {
            At(Seconds(second), [id = accuser] { Host(id).Accuse(1); });
        }
        RunUntil(Seconds(15));
        return incidents;
    }

    template <typename Action>
    static std::string RefusalOf(Action action)
    {
        try
        {
            action();
        }
        catch (const std::invalid_argument& error)
        {
            return error.what();
        }
        return "";
    }

    NodeContainer m_hosts;
    NodeContainer m_clientHosts;
    ApplicationContainer m_servers;
};

TEST_F(StatedProperties, AClientBelievesOnlyEqualReplies)
{
    EXPECT_EQ(ValuesReadFrom({"false", "wrong", "true", "true"}), std::set<std::string>{"true"});
}

TEST_F(StatedProperties, RepeatedRepliesOfOneServerCountOnce)
{
    EXPECT_EQ(ValuesReadFrom({"a", "b", "c", "d"}), std::set<std::string>{});
}

TEST_F(StatedProperties, AServerLiesWhileItsFaultLastsToItsVictimsAndEachLieIsLogged)
{
    Start();
    const auto injector = Inject("byzantine-boasting@2s+2s:node=1,to=3");
    RunUntil(Seconds(1));
    EXPECT_FALSE(Host(1).IsLying("boasting", 3));
    RunUntil(Seconds(3));
    EXPECT_TRUE(Host(1).IsLying("boasting", 3));
    EXPECT_TRUE(Host(1).IsLying("boasting"));
    EXPECT_FALSE(Host(1).IsLying("boasting", 2));
    EXPECT_FALSE(Host(1).IsLying("equivocating", 3));
    EXPECT_FALSE(Host(2).IsLying("boasting", 3));
    RunUntil(Seconds(5));
    EXPECT_FALSE(Host(1).IsLying("boasting", 3));
    EXPECT_EQ(injector->GetLog().deviations.size(), 2U);
}

TEST_F(StatedProperties, MessagesOfAnyProtocolAreWithheldOrReplayed)
{
    Start("honest");
    Inject("byzantine-selective@1s+2s:node=1,to=2");
    Inject("byzantine-stale-replay@1s+2s:node=1,to=3,share=1,age=500ms");
    for (const auto& [time, text] : {std::pair(1.5, "a"), {2.5, "b"}, {3.5, "c"}})
    {
        At(Seconds(time), [message = text] {
            for (const uint32_t peer : {2, 3, 4})
            {
                Host(1).Send(peer, message);
            }
        });
    }
    RunUntil(Seconds(4));
    EXPECT_EQ(g_puppets[2].messages, Texts{"c"});
    EXPECT_EQ(g_puppets[3].messages, (Texts{"a", "a", "c"}));
    EXPECT_EQ(g_puppets[4].messages, (Texts{"a", "b", "c"}));
}

TEST_F(StatedProperties, TheCheckOfAgreementLeavesOutAByzantineServerUntilItRestarts)
{
    Start();
    Inject("byzantine-boasting@1s+1s:node=1");
    Inject("process-crash@4s+1s:node=1");
    std::vector<Time> disagreements;
    for (auto server = m_servers.Begin(); server != m_servers.End(); ++server)
    {
        (*server)->TraceConnectWithoutContext(
            "Disagreement",
            Callback<void, uint32_t, uint32_t, uint64_t>(
                [&](uint32_t, uint32_t, uint64_t) { disagreements.push_back(Simulator::Now()); }));
    }
    At(Seconds(1.5), [] { Host(1).Apply("false"); });
    At(Seconds(2.5), [] { Host(2).Apply("a"); });
    At(Seconds(2.6), [] { Host(2).Apply("b"); });
    At(Seconds(3), [] { Host(1).Apply("a"); });
    At(Seconds(6), [] { Host(1).Apply("false"); });
    RunUntil(Seconds(7));
    EXPECT_EQ(disagreements, std::vector{Seconds(6)});
}

TEST_F(StatedProperties, TheDiagnosisNamesTheAccusedAndItsAccusers)
{
    EXPECT_EQ(IncidentsAfter({{2, 4}, {3, 2}}), Texts{"1 byzantine, accused by 2, 4"});
}

TEST_F(StatedProperties, ServersThatSlanderOneAtATimeGetNoServerNamed)
{
    EXPECT_EQ(IncidentsAfter({{2, 4}, {3, 4}, {4, 4}, {10, 2}, {11, 2}}), Texts{});
}

TEST_F(StatedProperties, MisuseIsRefusedWithWhatWasExpected)
{
    Start();
    RunUntil(Seconds(1));
    EXPECT_EQ(RefusalOf([] { Host(1).IsLying("mute"); }),
              "obedient asks for the lie \"mute\": expected one of its ProtocolProperties::lies");
    EXPECT_EQ(RefusalOf([] { Host(1).Accuse(5); }),
              "obedient accuses 5: expected the id of a server");
    EXPECT_EQ(RefusalOf([] { Host(1).Reply("", ""); }),
              "obedient replies to no read or write: expected a command of OnRequest() that "
              "ReadRequest() can read");
    EXPECT_EQ(RefusalOf([this] { ProtocolHelper("greedy").Install(m_hosts); }),
              "greedy says that its quorum is 5: expected 1 to 4, the number of servers");
    ProtocolProperties properties;
    properties.lies = {"byzantine-mute"};
    EXPECT_EQ(RefusalOf([&] { RegisterProtocol<Obedient>("verbose", properties); }),
              "lie \"byzantine-mute\": expected a name of letters, digits, '-' and '_', without "
              "byzantine- before it");
    properties.lies = {"selective"};
    EXPECT_EQ(RefusalOf([&] { RegisterProtocol<Obedient>("choosy", properties); }),
              "lie \"selective\" works for any protocol: expected another name");
}

} // namespace
