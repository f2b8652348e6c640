// SPDX-License-Identifier: MIT
// What a program hears from ClusterDiagnosis, in random plans with repeats, outages of all servers,
// and operations. NC_PLANS sets their number.

#include "model/detector/diagnosis/removals.h"
#include "model/environment/host/nanos.h"
#include "programs/judge/incident-claims.h"
#include "programs/scenario/setup/raft-operator.h"

#include "ns3/cluster-diagnosis-helper.h"
#include "ns3/consensus-topology.h"
#include "ns3/failure-detector-bank-helper.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/host-vitals.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/raft-helper.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cstdlib>
#include <gtest/gtest.h>
#include <random>

namespace nctest::live
{

using namespace ns3;
using namespace std::chrono_literals;
using judge::TimeSet;
using neural::Incident;
using neural::IncidentChange;
using Nanos = std::chrono::nanoseconds;

/** Four troubles that begin between 3 and 40 s, and may overlap. */
class RandomPlan
{
  public:
    explicit RandomPlan(uint32_t seed)
        : m_random(seed)
    {
        servers = Between(3, 5);
        for (int i = 0; i < 4; ++i)
        {
            const uint32_t startMs = Between(3000, 40000);
            const uint32_t server = Between(1, servers);
            switch (Between(1, 4))
            {
            case 1:
                AddFault(Between(0, 1) ? Outage() : "flapping",
                         server,
                         startMs,
                         Between(50, 15000));
                break;
            case 2:
                AddRepeats(server, startMs);
                break;
            case 3:
                AddOutageOfAll(startMs);
                break;
            default:
                AddOperations(server, startMs);
            }
        }
    }

    uint32_t servers{0};
    std::vector<std::string> faults;
    std::vector<std::string> operations;
    Nanos end{}; //!< of the last fault

  private:
    uint32_t Between(uint32_t least, uint32_t most)
    {
        return least + m_random() % (most - least + 1);
    }

    std::string Outage()
    {
        return std::array{"host-crash", "process-crash", "pause"}.at(Between(0, 2));
    }

    void AddFault(const std::string& kind, uint32_t server, uint32_t startMs, uint32_t lengthMs)
    {
        faults.push_back(kind + "@" + std::to_string(startMs) + "ms+" + std::to_string(lengthMs) +
                         "ms:exact=1,node=" + std::to_string(server));
        end = std::max<Nanos>(end, std::chrono::milliseconds(startMs + lengthMs));
    }

    void AddRepeats(uint32_t server, uint32_t startMs)
    {
        for (uint32_t left = Between(2, 5); left > 0; --left)
        {
            const uint32_t lengthMs = Between(50, Between(0, 3) ? 2500 : 10000);
            AddFault(Outage(), server, startMs, lengthMs);
            startMs += lengthMs + Between(50, 3000);
        }
    }

    void AddOutageOfAll(uint32_t startMs)
    {
        const std::string kind = Outage();
        const uint32_t lengthMs = Between(500, 25000);
        const uint32_t spreadMs = Between(0, 1) ? 100 : 4000;
        for (uint32_t server = 1; server <= servers; ++server)
        {
            AddFault(kind,
                     server,
                     startMs + Between(0, spreadMs / 2),
                     lengthMs + Between(0, spreadMs));
        }
    }

    /** The server crashes before its removal or after it, and may be added again. Its neighbour may
     * be cut off. */
    void AddOperations(uint32_t server, uint32_t startMs)
    {
        const auto add = [&](const std::string& kind, uint32_t atMs) {
            operations.push_back(kind + "@" + std::to_string(atMs) +
                                 "ms:node=" + std::to_string(server));
        };
        AddFault("host-crash", server, startMs + Between(0, 8000), Between(3000, 15000));
        if (Between(0, 1))
        {
            AddFault("partition", 1 + server % servers, startMs, 12000);
        }
        add("remove", startMs + 4000);
        if (Between(0, 1))
        {
            add("add", startMs + Between(5000, 15000));
        }
    }

    std::mt19937 m_random;
};

/** The events of a plan's diagnosis, and what has really happened. */
struct DiagnosedRun
{
    DiagnosedRun(const RandomPlan& plan, const std::string& detector)
        : servers(plan.servers),
          end(plan.end + 5s)
    {
        TopologyOptions network;
        network.servers = servers;
        network.stack = TopologyOptions::Stack::DIRECT;
        ConsensusTopology topology = BuildTopology(network);
        topology.AssignStreams(1);
        const ApplicationContainer raft = RaftHelper().InstallServers(topology.Servers());
        RaftHelper::AssignStreams(raft, 1000);
        InstallDiagnosis(topology.Servers(), detector);
        faults::FaultPlan faults;
        for (const std::string& text : plan.faults)
        {
            faults.push_back(faults::ParseFault(text, servers));
        }
        const auto injector = FaultInjectorHelper().Install(topology.Servers(), faults, 4000);
        Simulate(raft, plan.operations);
        NoteStops(injector->GetLog());
        injector->Dispose();
        Simulator::Destroy();
    }

    void InstallDiagnosis(const NodeContainer& nodes, const std::string& detector)
    {
        HeartbeatMonitorHelper().Install(nodes);
        HeartbeatMonitorHelper::AssignStreams(nodes, 3000);
        if (detector == "neural")
        {
            NeuralFailureDetectorHelper().Install(nodes);
            for (uint32_t i = 0; i < nodes.GetN(); ++i)
            {
                HostVitals::Of(nodes.Get(i))->AssignStreams(5000 + 2 * i);
            }
        }
        else
        {
            FailureDetectorBankHelper bank;
            bank.Add(detector);
            bank.Install(nodes);
        }
        const auto keep = [this](const IncidentEvent& event) { events.push_back(event); };
        ClusterDiagnosisHelper().Install(nodes)->TraceConnectWithoutContext(
            "Incident",
            Callback<void, const IncidentEvent&>(keep));
    }

    void Simulate(const ApplicationContainer& raft, const std::vector<std::string>& texts)
    {
        const auto note = [this](uint32_t, const MembershipChange& change) {
            removals.Take(ToNanos(Simulator::Now()), change.entry, change.member, change.isRemoved);
        };
        for (auto server = raft.Begin(); server != raft.End(); ++server)
        {
            (*server)->TraceConnectWithoutContext(
                "Membership",
                Callback<void, uint32_t, const MembershipChange&>(note));
        }
        std::vector<RaftOperation> operations;
        operations.reserve(texts.size());
        for (const std::string& text : texts)
        {
            operations.push_back(ParseRaftOperation(text, servers));
        }
        const RaftOperator operating(raft, operations);
        Simulator::Stop(ToTime(end));
        Simulator::Run();
    }

    void NoteStops(const faults::FaultLog& log)
    {
        for (const faults::DownSpan& down : log.downs)
        {
            stopped[down.node].Add(judge::Until(end, down.span));
        }
        for (const faults::SymptomSpan& symptom : log.symptoms)
        {
            if (symptom.subtype == "pause")
            {
                stopped[symptom.node].Add(judge::Until(end, symptom.span));
            }
        }
    }

    /** @return whether the server neither ran nor was out of the cluster, all through a span */
    bool IsDown(uint32_t server, neural::TimeSpan span)
    {
        return TimeSet(span).Without(stopped[server]).IsEmpty() && !WasOut(server, span);
    }

    bool WasOut(uint32_t server, neural::TimeSpan span) const
    {
        const std::vector<neural::TimeSpan> out = removals.SpansOf(server);
        return std::any_of(out.begin(), out.end(), [span](auto each) {
            return each.Overlaps(span);
        });
    }

    /** @return the members that an incident calls down at a time */
    std::vector<uint32_t> CalledDown(const Incident& incident, Nanos time) const
    {
        std::vector<uint32_t> ids;
        for (uint32_t id = 1; id <= servers; ++id)
        {
            const bool isCrashed = incident.failureClass == neural::FailureClass::CRASHED &&
                                   incident.detail == Incident::Detail::NONE;
            if (incident.detail == Incident::Detail::ALL_DOWN ? !WasOut(id, {time - 1s, time})
                                                              : isCrashed && incident.server == id)
            {
                ids.push_back(id);
            }
        }
        return ids;
    }

    /** @return the incidents that are open after all events of a time */
    std::map<uint32_t, Incident> OpenAt(Nanos time) const
    {
        std::map<uint32_t, Incident> open;
        for (auto event = events.begin(); event != events.end() && ToNanos(event->time) <= time;
             ++event)
        {
            open[event->incident.number] = event->incident;
            if (event->change == IncidentChange::CLOSED)
            {
                open.erase(event->incident.number);
            }
        }
        return open;
    }

    std::string Log() const
    {
        std::string text;
        for (const auto& [time, detector, change, incident] : events)
        {
            text += "\n" + judge::InTenths(ToNanos(time)) + " #" + std::to_string(incident.number) +
                    " " + IncidentChangeName(change) + " " + Describe(incident);
        }
        return text;
    }

    uint32_t servers;
    Nanos end;
    std::vector<IncidentEvent> events;
    std::map<uint32_t, TimeSet> stopped; //!< down or paused
    neural::Removals removals;
};

void
ExpectNoRunningServerIsCalledDown(DiagnosedRun& run)
{
    for (Nanos now{}; now < run.end; now += 100ms)
    {
        for (const auto& [number, incident] : run.OpenAt(now))
        {
            for (const uint32_t id : run.CalledDown(incident, now))
            {
                ASSERT_TRUE(run.stopped[id].Overlaps({now - 2s, now}))
                    << id << " has run for 2 s at " << judge::InTenths(now);
            }
        }
    }
    for (const auto& [time, detector, change, incident] : run.events)
    {
        const Nanos now = ToNanos(time);
        for (const uint32_t id : run.CalledDown(incident, now))
        {
            // After a pause, the first sign of life may take a moment.
            EXPECT_TRUE(change != IncidentChange::OPENED ||
                        run.stopped[id].Overlaps({now - 2ms, now}))
                << id << " runs when it is called down at " << judge::InTenths(now);
        }
    }
}

/** Another incident may take over, as when one of all servers is back. */
void
ExpectNoOutageEndsEarly(DiagnosedRun& run)
{
    for (const auto& [time, detector, change, incident] : run.events)
    {
        const Nanos now = ToNanos(time);
        const std::vector<uint32_t> called = run.CalledDown(incident, now);
        if (change != IncidentChange::CLOSED || called.empty())
        {
            continue;
        }
        const auto isDownAtItsEnd = [&run, end = incident.span.end](uint32_t id) {
            return run.IsDown(id, {end - 100ms, end + 200ms});
        };
        EXPECT_FALSE(std::all_of(called.begin(), called.end(), isDownAtItsEnd))
            << Describe(incident) << " ends at " << judge::InTenths(incident.span.end);
        std::set<uint32_t> stillTold;
        for (const auto& [number, open] : run.OpenAt(now))
        {
            const std::vector<uint32_t> ids = run.CalledDown(open, now);
            stillTold.insert(ids.begin(), ids.end());
        }
        for (const uint32_t id : called)
        {
            EXPECT_TRUE(!run.IsDown(id, {incident.span.end - 100ms, now + 1ms}) ||
                        stillTold.count(id) > 0)
                << id << " is still down at " << judge::InTenths(now);
        }
    }
}

/** An incident of slowness has 2 s to close. */
void
ExpectRemovedServersHaveNoIncident(const DiagnosedRun& run)
{
    for (uint32_t id = 1; id <= run.servers; ++id)
    {
        for (const neural::TimeSpan out : run.removals.SpansOf(id))
        {
            for (Nanos now = out.start + 2300ms; now < std::min(out.end, run.end); now += 100ms)
            {
                for (const auto& [number, incident] : run.OpenAt(now))
                {
                    const auto endsThere = [id](neural::Path path) {
                        return path.from == id || path.to == id;
                    };
                    ASSERT_TRUE(
                        incident.server != id &&
                        std::none_of(incident.paths.begin(), incident.paths.end(), endsThere))
                        << id << " is out at " << judge::InTenths(now);
                }
            }
        }
    }
}

TEST(LiveOutages, AreToldWhileTheyLastAndNoLonger)
{
    const std::array detectors{"fixed-timeout",
                               "fixed-timeout:timeout=3s",
                               "fixed-timeout",
                               "neural"};
    const char* asked = std::getenv("NC_PLANS");
    for (uint32_t seed = 1; seed <= (asked ? std::stoul(asked) : 40); ++seed)
    {
        const RandomPlan plan(seed);
        const std::string detector = detectors.at(seed % detectors.size());
        DiagnosedRun run(plan, detector);
        SCOPED_TRACE("plan " + std::to_string(seed) + " with " + detector + ": " +
                     testing::PrintToString(plan.faults) + testing::PrintToString(plan.operations) +
                     run.Log());

        ExpectNoRunningServerIsCalledDown(run);
        ExpectNoOutageEndsEarly(run);
        ExpectRemovedServersHaveNoIncident(run);
        EXPECT_EQ(run.OpenAt(run.end).size(), 0U) << "incidents are open 5 s after the last fault";
    }
}

} // namespace nctest::live
