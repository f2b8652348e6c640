// SPDX-License-Identifier: MIT
// A fault that is logged has happened: each kind on each kind of network, by what arrives.
#include "adopted-fixture.h"

#include "ns3/ipv4-global-routing-helper.h"
#include "ns3/ipv4.h"
#include "ns3/traffic-control-helper.h"

namespace nctest
{

namespace
{

/** What a peer notices of a server while its fault lasts. */
enum class Sign
{
    SILENCE,     //!< nothing arrives
    NO_ANSWERS,  //!< heartbeats arrive, and no answers
    GAPS,        //!< about half of the heartbeats arrive
    LOSSES,      //!< some heartbeats are lost
    LATE,        //!< most answers take 150 ms more
    STALE,       //!< its heartbeats are a second old
    WRONG_CLOCK, //!< its time stamps are a second ahead
    LIES,        //!< it sends what an honest server would not
    NO_WRITES    //!< it answers, and its disk falls behind
};

struct Case
{
    const char* kind;
    const char* keys;
    Sign sign;
};

// Twins, false terms and withheld votes need elections to show, and use nothing else of the
// network.
const std::vector<Case> CASES{
    {"host-crash", "node=3", Sign::SILENCE},
    {"process-crash", "node=3", Sign::SILENCE},
    {"blackout", "node=3", Sign::SILENCE},
    {"pause", "node=3", Sign::SILENCE},
    {"partition", "node=3", Sign::SILENCE},
    {"partition", "node=3,direction=in", Sign::NO_ANSWERS},
    {"flapping", "node=3,period=0.6s", Sign::GAPS},
    {"omission", "node=3,loss=0.5", Sign::GAPS},
    {"slow-link", "node=3,delay=200ms,jitter=0s", Sign::LATE},
    {"slow-cpu", "node=3,delay=400ms", Sign::LATE},
    {"degrade", "node=3,resource=nic,severity=1,outcome=crash,down=1s", Sign::LOSSES},
    {"slow-disk", "node=3,factor=10000", Sign::NO_WRITES},
    {"disk-stall", "node=3", Sign::NO_WRITES},
    {"clock-skew", "node=3,offset=1s", Sign::WRONG_CLOCK},
    {"byzantine-selective", "node=3,to=1", Sign::SILENCE},
    {"byzantine-lying", "node=3,magnitude=100000", Sign::LIES},
    {"byzantine-equivocating", "node=3,to=1,magnitude=100000", Sign::LIES},
    {"byzantine-stale-replay", "node=3,age=1s", Sign::STALE},
    {"minority-crash", "count=1", Sign::SILENCE},
    {"cascade", "count=1", Sign::SILENCE},
};

class FaultOnNetwork : public NetworkTest
{
  protected:
    /** @param usual share of the heartbeats of a healthy server that arrive meanwhile */
    void ExpectSign(Sign sign,
                    Ptr<Node> target,
                    Ptr<Node> observer,
                    double start,
                    double end,
                    double usual)
    {
        const auto beats = Arrived(target, observer, start, end);
        const auto answers = Arrived(target, observer, start, end, PeerArrival::Kind::REPLY);
        const auto any = [](const std::vector<Seen>& all, auto isSo) {
            return std::any_of(all.begin(), all.end(), isSo);
        };
        switch (sign)
        {
        case Sign::SILENCE:
            EXPECT_EQ(beats.size() + answers.size(), 0U);
            break;
        case Sign::NO_ANSWERS:
            EXPECT_GT(Heard(target, observer, start, end), 0.7);
            EXPECT_EQ(answers.size(), 0U);
            break;
        case Sign::GAPS:
            EXPECT_NEAR(Heard(target, observer, start, end) / usual, 0.5, 0.3);
            break;
        case Sign::LOSSES:
            EXPECT_LT(Heard(target, observer, start, end), usual - 0.1);
            break;
        case Sign::LATE:
            EXPECT_GT(2 * std::count_if(answers.begin(),
                                        answers.end(),
                                        [](const Seen& seen) {
                                            return seen.message.roundTrip.count() > 150e6;
                                        }),
                      answers.size());
            break;
        case Sign::STALE:
            EXPECT_TRUE(any(beats, [](const Seen& seen) {
                return seen.message.peerClock.count() / 1e9 < seen.at - 0.8;
            }));
            break;
        case Sign::WRONG_CLOCK:
            EXPECT_TRUE(any(beats, [](const Seen& seen) {
                return seen.message.peerClock.count() / 1e9 > seen.at + 0.8;
            }));
            break;
        case Sign::LIES:
            EXPECT_TRUE(any(beats, [](const Seen& seen) {
                return seen.message.status.progress > 5000 || seen.message.status.progress == 0;
            }));
            break;
        case Sign::NO_WRITES:
            EXPECT_GT(Heard(target, observer, start, end), 0.7);
            const ConsensusProgress progress = ConsensusServer::Of(target)->Progress();
            EXPECT_LT(progress.durable, progress.progress);
            break;
        }
    }
};

INSTANTIATE_TEST_SUITE_P(Adopted, FaultOnNetwork, testing::ValuesIn(UserNetworks()), NameOfNetwork);

TEST_P(FaultOnNetwork, ShowsInThePacketsOfItsServerAloneAndEnds)
{
    const NodeContainer servers = BuildUserNetwork(GetParam(), 3);
    RaftHelper raft;
    // Little enough for the 250 kbit/s of 802.15.4.
    raft.SetClientAttribute("Rate", DoubleValue(2));
    raft.SetClientAttribute("WriteRatio", DoubleValue(1));
    raft.SetServerAttribute("MaxBatchEntries", UintegerValue(1));
    ApplicationContainer applications = raft.InstallServers(servers);
    applications.Add(raft.InstallClients(servers.Get(0), servers));
    RaftHelper::AssignStreams(applications, 1000);
    CountAnswers(applications.Get(3));
    HeartbeatMonitorHelper heartbeats;
    heartbeats.SetAttribute("Interval", StringValue(GetParam() == "lowpan" ? "200ms" : "100ms"));
    heartbeats.Install(servers);
    Listen(servers);
    // Server 3 only follows, so that its faults leave the cluster at work.
    applications.Get(2)->SetAttribute("ElectionTimeoutMax", TimeValue(Seconds(1001)));
    applications.Get(2)->SetAttribute("ElectionTimeoutMin", TimeValue(Seconds(1000)));
    const auto startOf = [](std::size_t i) { return 6.0 + 7.0 * i; };
    faults::FaultPlan plan;
    for (const Case& each : CASES)
    {
        const std::string when = "@" + std::to_string(startOf(plan.size())) + "+2.5s";
        plan.push_back(faults::ParseFault(each.kind + when + ":exact=1," + each.keys, 3));
    }
    const auto injector = FaultInjectorHelper().Install(servers, plan, 3000);
    ConsensusTopology::Adopt(servers).AssignStreams(4000);

    for (std::size_t i = 0; i < CASES.size(); ++i)
    {
        SCOPED_TRACE(std::string(CASES[i].kind) + ":" + CASES[i].keys);
        const double start = startOf(i);
        const std::size_t row = injector->GetLog().faults.size();
        RunUntil(Seconds(start + 2.4));
        const uint32_t broken = injector->GetLog().faults.at(row).node;
        const Ptr<Node> target = servers.Get(broken - 1);
        const Ptr<Node> peer = servers.Get(broken % 3);
        const Ptr<Node> bystander = servers.Get((broken + 1) % 3);
        const double usual = Heard(bystander, peer, start + 0.2, start + 2.4);
        EXPECT_GT(usual, 0.7);
        ExpectSign(CASES[i].sign, target, peer, start + 0.2, start + 2.4, usual);
        m_answers.clear();
        RunUntil(Seconds(start + 6.9));
        EXPECT_GT(Heard(target, peer, start + 5.9, start + 6.9), 0.6);
        EXPECT_GT(Heard(peer, target, start + 5.9, start + 6.9), 0.6);
        EXPECT_GT(m_answers[100001], 0);
    }
}

class FaultOnLine : public NetworkTest
{
};

INSTANTIATE_TEST_SUITE_P(Adopted, FaultOnLine, testing::ValuesIn(UserLines()), NameOfNetwork);

TEST_P(FaultOnLine, ACutSparesWhatTheHostRelaysAndACrashDoesNot)
{
    const NodeContainer hosts = BuildUserNetwork(GetParam(), 3);
    HeartbeatMonitorHelper heartbeats;
    heartbeats.SetAttribute("Interval", StringValue("100ms")); // also on 6LoWPAN
    heartbeats.Install(hosts);
    Listen(hosts);
    // From the start, so that the routes through host 2 are found while it is cut off.
    FaultInjectorHelper().InstallFault(hosts, "partition@0s+15s:node=2,exact=1");
    FaultInjectorHelper().InstallFault(hosts, "process-crash@15s+3s:node=2,exact=1");
    FaultInjectorHelper().InstallFault(hosts, "host-crash@20s:node=2,exact=1");
    RunUntil(Seconds(25));

    EXPECT_EQ(Heard(hosts.Get(1), hosts.Get(0), 0, 15), 0);
    EXPECT_EQ(Heard(hosts.Get(2), hosts.Get(1), 0, 15), 0);
    EXPECT_GT(Heard(hosts.Get(2), hosts.Get(0), 10, 15), 0.5);
    EXPECT_GT(Heard(hosts.Get(2), hosts.Get(0), 15, 18), 0.5);
    EXPECT_EQ(Heard(hosts.Get(2), hosts.Get(0), 20.2, 25), 0);
    EXPECT_EQ(Heard(hosts.Get(0), hosts.Get(2), 20.2, 25), 0);
}

using ShapedLink = AdoptedTest;

TEST_F(ShapedLink, ACrashTakesTheBacklogOfItsQueueDisc)
{
    const NodeContainer hosts = BuildUserNetwork("star", 2);
    TrafficControlHelper shaper;
    shaper.SetRootQueueDisc("ns3::TbfQueueDisc",
                            "Rate",
                            StringValue("5kbps"),
                            "Burst",
                            UintegerValue(1600));
    shaper.Uninstall(hosts.Get(0)->GetDevice(1));
    shaper.Install(hosts.Get(0)->GetDevice(1));
    Listen(hosts);
    FaultInjectorHelper().InstallFault(hosts, "host-crash@10s:node=1,exact=1");
    RunUntil(Seconds(15));
    EXPECT_GT(Heard(hosts.Get(0), hosts.Get(1), 9, 10), 0);
    EXPECT_EQ(Heard(hosts.Get(0), hosts.Get(1), 10.1, 15), 0);
}

using SeveralInterfaces = AdoptedTest;

TEST_F(SeveralInterfaces, ACutHoldsAfterRerouting)
{
    const NodeContainer hosts = BuildUserNetwork("full-mesh", 3);
    Listen(hosts);
    At(Seconds(2), [&] {
        hosts.Get(2)->GetObject<Ipv4>()->SetDown(1); // its link to host 1
        hosts.Get(0)->GetObject<Ipv4>()->SetDown(2);
        Ipv4GlobalRoutingHelper::RecomputeRoutingTables();
    });
    FaultInjectorHelper().InstallFault(hosts, "partition@5s+3s:cut=1-3,exact=1");
    RunUntil(Seconds(10));

    for (const auto& [from, to] : {std::pair(0, 2), std::pair(2, 0)})
    {
        EXPECT_GT(Heard(hosts.Get(from), hosts.Get(to), 2.5, 5), 0.9);
        EXPECT_EQ(Heard(hosts.Get(from), hosts.Get(to), 5.1, 8), 0);
        EXPECT_GT(Heard(hosts.Get(from), hosts.Get(to), 8, 10), 0.9);
    }
}

} // namespace

} // namespace nctest
