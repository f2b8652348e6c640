// SPDX-License-Identifier: MIT
// The user's state on top of Raft and Tendermint.
#include "adopted-fixture.h"

#include "ns3/config.h"

#include <memory>
#include <set>

namespace nctest
{

namespace
{

/** Counts commands, so that one that is lost or applied twice shows. */
struct Counter : store::StateMachine
{
    std::string Apply(std::string_view /* command */) override
    {
        return std::to_string(++count);
    }

    std::string Snapshot() const override
    {
        return std::to_string(count);
    }

    void Restore(std::string_view snapshot) override
    {
        count = std::stoi(std::string(snapshot));
        restoredLater = restoredLater || count > 1000;
    }

    int count{1000};
    bool restoredLater{false};
};

class OwnState : public NetworkTest
{
  protected:
    void Install(const std::string& protocol)
    {
        m_hosts = BuildUserNetwork("csma", 4);
        RaftHelper raft;
        raft.SetServerAttribute("SnapshotThreshold", UintegerValue(20));
        m_servers =
            protocol == "raft" ? raft.InstallServers(m_hosts) : TendermintHelper().Install(m_hosts);
        for (uint32_t id = 1; id <= 4; ++id)
        {
            Server(id)->SetStateMachine(m_counters.emplace_back(std::make_shared<Counter>()));
        }
    }

    Ptr<ReplicaApplication> Server(uint32_t id) const
    {
        return DynamicCast<ReplicaApplication>(m_servers.Get(id - 1));
    }

    void ProposeAt(double seconds, uint32_t id)
    {
        At(Seconds(seconds), [this, id] {
            Server(id)->Propose("add", [this](const auto& result) { m_results.push_back(result); });
        });
    }

    NodeContainer m_hosts;
    ApplicationContainer m_servers;
    std::vector<std::shared_ptr<Counter>> m_counters;
    std::vector<std::optional<std::string>> m_results;
};

INSTANTIATE_TEST_SUITE_P(Adopted, OwnState, testing::Values("raft", "tendermint"), NameOfNetwork);

TEST_P(OwnState, EachProposalIsAppliedOnceOnAllServersDespiteLossAndCrashes)
{
    Config::SetDefault("ns3::RaftClientApplication::Timeout", TimeValue(Seconds(60)));
    Install(GetParam());
    CountAnswers(RaftHelper().InstallClients(m_hosts.Get(1), m_hosts)); // of the key-value store
    for (int i = 0; i < 300; ++i)
    {
        ProposeAt(0.1 * i, 1 + i % 2); // from before the first election on
    }
    FaultInjectorHelper faults;
    faults.InstallFault(m_hosts, "process-crash@5s+10s:node=3");
    faults.InstallFault(m_hosts, "partition@17s+4s:node=leader");
    faults.InstallFault(m_hosts, "omission@22s+5s:node=leader,loss=0.5");
    faults.InstallFault(m_hosts, "host-crash@35s+1s:node=4");
    RunUntil(Seconds(70));
    Config::Reset();

    ASSERT_EQ(m_results.size(), 300U);
    const std::set<std::optional<std::string>> distinct(m_results.begin(), m_results.end());
    EXPECT_EQ(distinct.size(), 300U);
    EXPECT_EQ(*distinct.begin(), "1001");
    for (const auto& counter : m_counters)
    {
        EXPECT_EQ(counter->count, 1300);
    }
    EXPECT_EQ(m_counters[2]->restoredLater, GetParam() == "raft"); // which has snapshots
    EXPECT_GT(m_answers[100002], 300);
}

TEST_F(OwnState, AProposalHasNoResultWithoutAMajorityOrOnAServerThatIsDown)
{
    Install("raft");
    FaultInjectorHelper().InstallFault(m_hosts, "partition@5s:groups=1.2|3.4");
    FaultInjectorHelper().InstallFault(m_hosts, "process-crash@5s:node=4");
    ProposeAt(6, 1);
    ProposeAt(7, 4);
    RunUntil(Seconds(7.1));
    EXPECT_EQ(m_results.size(), 1U);
    RunUntil(Seconds(11.1));
    EXPECT_EQ(m_results, std::vector<std::optional<std::string>>(2));
}

TEST_F(OwnState, AProposalWaitsForItsServersStartAndEndsWithItsCrash)
{
    Install("raft");
    m_servers.Start(Seconds(6));
    FaultInjectorHelper().InstallFault(m_hosts, "blackout@10s:node=2");
    FaultInjectorHelper().InstallFault(m_hosts, "process-crash@12s:node=2,exact=1");
    ProposeAt(0, 1);
    ProposeAt(11, 2);
    RunUntil(Seconds(12.1));
    EXPECT_EQ(m_results, (std::vector<std::optional<std::string>>{"1001", std::nullopt}));
}

TEST_F(OwnState, MisuseIsRefusedWithWhatWasExpected)
{
    Install("raft");
    EXPECT_EQ(RefusalOf([&] { Server(1)->Propose(std::string(60001, 'x')); }),
              "command of 60001 bytes: expected at most 60000");
    RunUntil(Seconds(1));
    EXPECT_EQ(RefusalOf([&] { Server(1)->SetStateMachine(std::make_shared<Counter>()); }),
              "server 1 has started: expected SetStateMachine() before the start");
}

TEST_F(OwnState, TheKeyValueMapIsAStateMachine)
{
    store::Command put;
    put.op = store::CommandOp::PUT;
    put.key = "colour";
    put.value = "red";
    store::KeyValueMap first;
    store::StateMachine& machine = first;
    machine.Apply(put.Encode());
    store::KeyValueMap second;
    second.Restore(machine.Snapshot());
    EXPECT_EQ(second.Get("colour"), "red");
}

} // namespace

} // namespace nctest
