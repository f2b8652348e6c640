// SPDX-License-Identifier: MIT
#include "scenario-observation.h"

#include "programs/files/run-files.h"
#include "scenario-streams.h"

#include "ns3/boolean.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/host-vitals.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/swim-helper.h"

#include <algorithm>
#include <ostream>
#include <string>

namespace ns3
{

namespace
{

constexpr uint32_t MOST_SERVERS_WITHOUT_NOTE = 20;

/** @return whether a server may lie, which heartbeats prove */
bool
MayHaveLiars(const ScenarioOptions& options)
{
    return options.randomFaults || std::ranges::any_of(options.faults, [](const auto& fault) {
               return std::string(faults::FaultKindName(fault.kind)).starts_with("byzantine");
           });
}

void
InstallMonitors(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    HeartbeatMonitorHelper helper;
    helper.SetWatch(options.watch == 0 ? "all" : std::to_string(options.watch));
    helper.SetRingStream(RING_STREAM);
    ApplicationContainer monitors = helper.Install(topology.Servers());
    HeartbeatMonitorHelper::AssignStreams(topology.Servers(), OBSERVATION_STREAMS);
    // Heartbeats take most of the time of a run: none are sent where nobody would notice.
    monitors.Start(NeedsHeartbeats(options) ? topology.WarmUp() : options.End() + Seconds(1));
}

void
InstallDetectors(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    const NodeContainer& servers = topology.Servers();
    const bool showsAnomalies = options.Writes("verdicts.csv") || options.setUp;
    for (const auto& detector :
         NeuralFailureDetectorHelper().InstallRequests(servers, options.detectors, options.device))
    {
        if (!showsAnomalies && detector->Describe().name == neural::LSTM_DETECTOR)
        {
            detector->SetAttribute("AnomalyScores", BooleanValue(false));
        }
    }
    if (WantsDetector(options.detectors, DetectorKind::SWIM))
    {
        ApplicationContainer swim;
        for (auto node = servers.Begin(); node != servers.End(); ++node)
        {
            swim.Add(FindApplication<SwimApplication>(*node));
        }
        SwimHelper::AssignStreams(swim, SWIM_STREAMS);
        swim.Start(topology.WarmUp());
    }
}

void
InstallObservers(const ScenarioOptions& options, const NodeContainer& servers)
{
    const auto observer = servers.Get(0)->GetObject<NeuralObserver>();
    const std::optional<neural::Profile> profile =
        observer ? observer->GetProfile() : options.profile;
    const bool isRecorded = options.Writes("observations.csv");
    if (!isRecorded && profile <= neural::Profile::CORE)
    {
        return;
    }
    // What peers tell each other is the same whether anybody records it. Only the noise in their
    // readings depends on ticks, and only captures show it.
    const bool showsPackets = FirstThatNeeds(RunFile::Needs::IP_STACK, options.files) != nullptr;
    NeuralFailureDetectorHelper helper;
    if (profile)
    {
        helper.SetProfile(*profile);
    }
    helper.InstallObservers(servers, isRecorded || showsPackets);
    for (uint32_t i = 0; i < servers.GetN(); ++i)
    {
        HostVitals::Of(servers.Get(i))->AssignStreams(VITALS_STREAMS + 2 * i);
    }
}

} // namespace

bool
NeedsHeartbeats(const ScenarioOptions& options)
{
    return options.areReal || !options.detectors.empty() ||
           (options.actOn &&
            (options.actOn->detector == "heap" || options.actOn->policy->NamesSuccessors())) ||
           options.profile > neural::Profile::CORE || (options.evidence && MayHaveLiars(options)) ||
           options.recordsHeartbeats;
}

void
InstallObservation(const ScenarioOptions& options, const ConsensusTopology& topology)
{
    InstallMonitors(options, topology);
    InstallDetectors(options, topology);
    InstallObservers(options, topology.Servers());
}

void
NoteCostOfWatchingAll(const ScenarioOptions& options, uint32_t servers, std::ostream& out)
{
    if (servers > MOST_SERVERS_WITHOUT_NOTE && options.watch == 0 && NeedsHeartbeats(options))
    {
        out << "consensus-scenario: each of the " << servers
            << " servers watches all others; --watch=4 needs less traffic and time "
               "(doc/design/leader-choice.md)"
            << std::endl;
    }
}

} // namespace ns3
