// SPDX-License-Identifier: MIT
// What users of ns-3 expect of helpers, paths of Config and stop times.
#include "adopted-fixture.h"

#include "ns3/config.h"

#include <algorithm>
#include <set>
#include <sstream>

namespace nctest
{

namespace
{

class HelperHabits : public AdoptedTest
{
  protected:
    static std::string FileOf(const faults::FaultLog& log)
    {
        std::ostringstream text;
        faults::WriteFaults(text, log);
        return text.str().substr(text.str().find('\n') + 1);
    }

    const NodeContainer m_hosts = BuildUserNetwork("star", 3);
    const ApplicationContainer m_servers = RaftHelper().InstallServers(m_hosts);
};

TEST_F(HelperHabits, FaultsHappenThoughTheInjectorIsDropped)
{
    FaultInjectorHelper().Install(m_hosts, {faults::ParseFault("host-crash@2s:node=3", 3)}, 100);
    RunUntil(Seconds(3));
    EXPECT_FALSE(ConsensusServer::Of(m_hosts.Get(2))->IsUp());
}

TEST_F(HelperHabits, OneLineLetsADetectorAct)
{
    EXPECT_THROW(RaftHelper::ActOn(m_hosts), std::invalid_argument) << "there is none";
    NeuralFailureDetectorHelper().Install(m_hosts);
    SwimHelper().Install(m_hosts);
    EXPECT_THROW(RaftHelper::ActOn(m_hosts), std::invalid_argument) << "there are two";
    RaftHelper::ActOn(m_hosts, "neural");
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@10s:node=leader");
    RunUntil(Seconds(10.5));
    EXPECT_EQ(std::count_if(m_servers.Begin(),
                            m_servers.End(),
                            [](const Ptr<Application>& each) {
                                const auto server = DynamicCast<RaftApplication>(each);
                                return server->Progress().coordinator &&
                                       server->GetDetectorLabel() == "neural";
                            }),
              1);
}

TEST_F(HelperHabits, AFurtherPlanJoinsTheLogWithTheAttributesOfItsHelper)
{
    const auto injector = FaultInjectorHelper().Install(m_hosts);
    FaultInjectorHelper punctual;
    punctual.SetAttribute("StartJitter", TimeValue(Time(0)));
    punctual.InstallFault(m_hosts, "host-crash@2s:node=3");
    RunUntil(Seconds(3));
    EXPECT_EQ(FileOf(injector->GetLog()), "2.000000000,,host-crash,3,node=3,crashed,\n");
}

TEST_F(HelperHabits, DetectorsBringTheirHeartbeatsAndModelAndAreFoundByPaths)
{
    NeuralFailureDetectorHelper().Install(m_hosts);
    FailureDetectorBankHelper classical;
    classical.Add("fixed-timeout");
    classical.Install(m_hosts);
    SwimHelper().Install(m_hosts);
    FaultInjectorHelper().InstallFault(m_hosts, "host-crash@5s:node=3");
    std::set<std::string> suspicious;
    for (const std::string path : {"$ns3::NeuralFailureDetector",
                                   "$ns3::FailureDetectorBank",
                                   "ApplicationList/*/$ns3::SwimApplication"})
    {
        Config::Connect(
            "/NodeList/*/" + path + "/Suspicion",
            Callback<void, std::string, Time, uint32_t, uint32_t, const std::string&, bool, double>(
                [&](std::string,
                    Time,
                    uint32_t,
                    uint32_t target,
                    const std::string& detector,
                    bool suspected,
                    double) {
                    if (suspected && target == 3)
                    {
                        suspicious.insert(detector);
                    }
                }));
    }
    RunUntil(Seconds(30));
    EXPECT_EQ(suspicious, (std::set<std::string>{"fixed-timeout", "neural", "swim"}));
}

TEST_F(HelperHabits, AStoppedServerStaysStoppedWhenItsFaultEnds)
{
    Listen(m_hosts);
    const auto injector =
        FaultInjectorHelper().InstallFault(m_hosts, "host-crash@2s+4s:node=3,exact=1");
    m_servers.Get(2)->SetStopTime(Seconds(4));
    RunUntil(Seconds(10));

    EXPECT_FALSE(ConsensusServer::Of(m_hosts.Get(2))->IsUp());
    EXPECT_EQ(Heard(m_hosts.Get(2), m_hosts.Get(0), 2.1, 10), 0);
    const faults::DownSpan& last = injector->GetLog().downs.back();
    EXPECT_EQ(last.span.start, std::chrono::seconds(6));
    EXPECT_FALSE(last.span.end);
    EXPECT_FALSE(last.host);
}

TEST_F(HelperHabits, PeersOfAStoppedServerSeeACrashAndTheLogHasOne)
{
    std::set<std::string> classes;
    NeuralFailureDetectorHelper().Install(m_hosts)[0]->TraceConnectWithoutContext(
        "Verdict",
        Callback<void, const NeuralVerdict&>([&](const NeuralVerdict& verdict) {
            if (verdict.target == 3 && verdict.time > Seconds(13))
            {
                classes.emplace(detection::FailureClassName(verdict.failureClass));
            }
        }));
    const auto injector = FaultInjectorHelper().Install(m_hosts);
    m_servers.Get(2)->SetStopTime(Seconds(10));
    RunUntil(Seconds(20));

    EXPECT_EQ(classes, std::set<std::string>{"crashed"});
    EXPECT_EQ(FileOf(injector->GetLog()), "10.000000000,,process-crash,3,cause=stopped,crashed,\n");
}

TEST_F(HelperHabits, AProgramReportsAFailureOfItsOwn)
{
    Listen(m_hosts);
    const auto injector = FaultInjectorHelper().Install(m_hosts);
    std::size_t failure = 0;
    At(Seconds(2),
       [&] { failure = injector->ReportFailure(faults::FaultKind::HOST_CRASH, 2, "battery"); });
    At(Seconds(4), [&] { injector->ReportRecovery(failure); });
    RunUntil(Seconds(6));

    EXPECT_EQ(FileOf(injector->GetLog()),
              "2.000000000,4.000000000,host-crash,2,cause=battery,crashed,\n");
    EXPECT_EQ(Heard(m_hosts.Get(1), m_hosts.Get(0), 2.1, 4), 0);
    EXPECT_GT(Heard(m_hosts.Get(1), m_hosts.Get(0), 4.1, 6), 0.9);
    EXPECT_EQ(
        RefusalOf([&] { injector->ReportFailure(faults::FaultKind::SLOW_LINK, 2, "rain"); }),
        "reported failure slow-link: expected host-crash, process-crash, blackout or partition");
}

} // namespace

} // namespace nctest
