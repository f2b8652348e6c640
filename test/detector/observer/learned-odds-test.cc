// SPDX-License-Identifier: MIT
// The pretrained cluster network, on recorded rows of which a test replaces some.
#include "model/detector/diagnosis/incident-merge.h"
#include "model/detector/learning/split-mix.h"
#include "support/star-fixture.h"

#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/neural-observer.h"

#include <functional>
#include <ranges>

namespace ns3
{

class LearnedOddsOfRows : public SimulationTest
{
  protected:
    using Row = std::vector<float>;
    using Words = std::set<std::string>;

    /** Each of the two recordings has so many ticks. */
    static constexpr std::size_t TICKS = 80;

    /** Records a healthy cluster, and then the same one while the disk of server 2 is slow. */
    void Record(uint32_t servers)
    {
        m_servers = servers;
        TopologyOptions options;
        options.servers = servers;
        options.stack = TopologyOptions::Stack::DIRECT;
        ConsensusTopology topology = BuildTopology(options);
        topology.AssignStreams(0);
        const auto keep = [this](Time time, uint32_t observer, uint32_t peer, const Row& row) {
            if (time > Seconds(20))
            {
                (time > Seconds(30) ? m_slow : m_healthy)[{peer, observer}].push_back(row);
            }
        };
        for (const auto& detector : NeuralFailureDetectorHelper().Install(topology.Servers()))
        {
            detector->GetObserver()->TraceConnectWithoutContext(
                "Observation",
                Callback<void, Time, uint32_t, uint32_t, const Row&>(keep));
        }
        HeartbeatMonitorHelper::AssignStreams(topology.Servers(), 1000000);
        FaultInjectorHelper().InstallFault(topology.Servers(), "slow-disk@30s:node=2,factor=300");
        Simulator::Stop(Seconds(40));
        Simulator::Run();
    }

    /** @return the incidents about single servers that these rows open */
    Words Opened(const std::function<Row(neural::Path, std::size_t)>& rowOf) const
    {
        using Kind = neural::SignOfLife::Kind;
        const auto paths = m_healthy | std::views::keys | std::ranges::to<std::set>();
        neural::Contacts contacts(m_servers, paths, neural::DIAGNOSIS_STEP);
        neural::IncidentMerge merge(contacts);
        neural::LearnedOdds& learned =
            merge.UseNetwork(neural::ClusterNetwork(m_model.cluster), neural::DIAGNOSIS_STEP);
        Words opened;
        ns3::Nanos now{};
        for (std::size_t tick = 0; tick < TICKS; ++tick)
        {
            for (const neural::Path path : paths)
            {
                contacts.Take({now, Kind::SENT, path.from});
                contacts.Take({now, Kind::GOT_HEARTBEAT, path.to, path.from});
                learned.TakeRow(now, path, rowOf(path, tick));
            }
            now += neural::DIAGNOSIS_STEP;
            for (const auto& [change, incident] : merge.Step({{}, now}))
            {
                if (incident.server != 0)
                {
                    opened.insert(Describe(incident));
                }
            }
        }
        return opened;
    }

    neural::StoredModel m_model{neural::ReadModelFile("models/vitals.ncm")};
    uint32_t m_servers{0};
    std::map<neural::Path, std::vector<Row>> m_healthy;
    std::map<neural::Path, std::vector<Row>> m_slow;
};

TEST_F(LearnedOddsOfRows, OpenAnIncidentInAClusterLargerThanAnyOfTheTraining)
{
    Record(22);
    const auto healthy = [this](neural::Path path, std::size_t tick) {
        return m_healthy.at(path).at(tick);
    };
    const auto slow = [this](neural::Path path, std::size_t tick) {
        return m_slow.at(path).at(tick);
    };
    EXPECT_EQ(Opened(healthy), Words());
    EXPECT_EQ(Opened(slow), Words({"2 slow: disk"}));
}

TEST(OddsThreshold, RisesWithFewerWrongReportsButNotAboveCertainty)
{
    EXPECT_TRUE(neural::OddsThreshold(1).Opens(3));
    EXPECT_FALSE(neural::OddsThreshold(0.1).Opens(3));
    EXPECT_TRUE(neural::OddsThreshold(1e-6).Opens(neural::CERTAIN_ODDS));
}

TEST_F(LearnedOddsOfRows, OpenNothingAboutAServerIfOnlyOneOfThreeObserversIsAlarmed)
{
    Record(4);
    const auto alarming = [this](uint32_t observers) {
        return [this, observers](neural::Path path, std::size_t tick) {
            return (path.to <= observers ? m_slow : m_healthy).at(path).at(tick);
        };
    };
    EXPECT_EQ(Opened(alarming(4)), Words({"2 slow: disk"}));
    EXPECT_EQ(Opened(alarming(1)), Words());

    const std::vector<float> scale = neural::NormaliserOfCluster(m_model.cluster).Scale();
    for (uint64_t seed = 0; seed < 60; ++seed)
    {
        const auto wild = [&](neural::Path path, std::size_t tick) {
            Row row = alarming(seed % 2)(path, tick);
            neural::SplitMix64 random(seed);
            for (uint64_t i = 0; path.to == 1 && (path.from == 2 || seed % 3 == 0) && i < 2 * seed;
                 ++i)
            {
                const std::size_t column = random.Below(row.size());
                row[column] += scale[column] * (static_cast<float>(random.Below(400)) - 100);
            }
            return row;
        };
        EXPECT_EQ(Opened(wild), Words()) << seed;
    }
}

} // namespace ns3
