// SPDX-License-Identifier: MIT
#include "run-setting.h"

#include "programs/scenario/setup/error-models.h"
#include "programs/scenario/setup/protocol-registry.h"
#include "programs/scenario/setup/scenario-options.h"
#include "programs/scenario/setup/scenario-stalls.h"

#include "ns3/boolean.h"
#include "ns3/protocol-application.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

namespace
{

/** @return an attribute of the first application, if that has it and it is above 0 */
std::optional<Time>
TimeOf(const ApplicationContainer& applications, const char* name)
{
    TimeValue value;
    const bool hasIt =
        applications.GetN() > 0 && applications.Get(0)->GetAttributeFailSafe(name, value);
    return hasIt && value.Get().IsStrictlyPositive() ? std::optional(value.Get()) : std::nullopt;
}

bool
IsOn(const ApplicationContainer& applications, const char* name)
{
    BooleanValue value;
    return applications.Get(0)->GetAttributeFailSafe(name, value) && value.Get();
}

/** @return 50 ms more than a request needs on a healthy network, in whole milliseconds */
Time
DefaultLatencyLimit(const ScenarioOptions& options, Time roundTrip, const ScenarioCluster& cluster)
{
    // Raft takes a round trip to the leader and one to a majority. In Tendermint a request may just
    // miss a block, and then waits for that one, the pause, and its own.
    const Time needed =
        TraitsOf(options).kind == ProtocolTraits::Kind::CHAIN
            ? 5 * roundTrip + TimeOf(cluster.Servers(), "CommitDelay").value_or(Time(0))
            : 2 * roundTrip;
    return MilliSeconds(50 + std::lround(1000 * needed.GetSeconds()));
}

} // namespace

RunSetting
SettingOf(const ScenarioOptions& options,
          const ConsensusTopology& topology,
          const ScenarioCluster& cluster)
{
    RunSetting setting;
    setting.protocol = TraitsOf(options);
    setting.operations = cluster.GetOperations();
    setting.servers = topology.Servers().GetN();
    if (const auto plugin = FindApplication<ProtocolApplication>(topology.Servers().Get(0)))
    {
        setting.quorum = plugin->GetQuorum();
        setting.hasLog = plugin->GetProperties().hasLog;
    }
    setting.errorModel = DescribeErrorModel(options.errorModel);
    setting.roundTrip = 2 * topology.PathLatency();
    setting.healthyWait = DefaultLatencyLimit(options, 2 * topology.UsualLatency(), cluster);
    setting.latencyLimit = options.latencyLimit.value_or(setting.healthyWait);
    setting.hasDistance = options.topology.distanceMetres.has_value();
    setting.electionTimeoutMin = TimeOf(cluster.Servers(), "ElectionTimeoutMin");
    setting.electionTimeoutMax = TimeOf(cluster.Servers(), "ElectionTimeoutMax");
    if (setting.electionTimeoutMax)
    {
        // Pre-votes, votes, the first commit, and a client's session and request.
        setting.longestStartUp =
            *setting.electionTimeoutMax + 7 * setting.roundTrip + MilliSeconds(100);
    }
    if (!options.areReal)
    {
        setting.warmUpHint = options.deployment ? "--warm-up=10min" : "SimulateWarmUp(Minutes(10))";
    }
    setting.actsOn = cluster.ActsOn();
    if (options.areReal && options.actOn)
    {
        setting.actsOn = options.actOn->detector.substr(0, options.actOn->detector.find(':'));
    }
    setting.clientTimeout = TimeOf(cluster.Clients(), "Timeout");
    setting.retryTimeout = TimeOf(cluster.Clients(), "RetryTimeout");
    // A client's first write waits for its session, too. Each dead server that it tries costs it
    // a whole try.
    const Time oneTry = Min(setting.retryTimeout.value_or(setting.clientTimeout.value_or(Time(0))),
                            setting.clientTimeout.value_or(Time::Max()));
    setting.blockLimit = setting.healthyWait + Seconds(1);
    setting.stallLimit = 2 * setting.blockLimit;
    setting.searchLimit = Max(setting.stallLimit, 2 * (setting.healthyWait + oneTry));
    const ApplicationContainer& clients = cluster.Clients();
    if (std::all_of(clients.Begin(), clients.End(), [](Ptr<Application> client) {
            return IsOn(ApplicationContainer(client), "ClosedLoop");
        }))
    {
        setting.thinkTime = TimeOf(clients, "ThinkTime").value_or(Time(0));
    }
    setting.areServersReal = options.areReal;
    setting.leaderWaitsForDisk = options.areReal || IsOn(cluster.Servers(), "LeaderWritesFirst") ||
                                 IsOn(cluster.Servers(), "SilentWhileWriting");
    setting.stalls = PausesOf(topology.Servers(), options.End());
    for (const DetectorRequest& detector : options.detectors)
    {
        setting.detectorTexts[detector.label] = detector.text;
    }
    return setting;
}

} // namespace ns3
