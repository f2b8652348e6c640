// SPDX-License-Identifier: MIT
#ifndef RUN_SETTING_H
#define RUN_SETTING_H

#include "programs/judge/congestion.h"
#include "programs/scenario/setup/protocol-traits.h"
#include "programs/scenario/setup/raft-operator.h"
#include "programs/truth/running-leader.h"

#include "ns3/nstime.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class ConsensusTopology;
class ScenarioCluster;
struct ScenarioOptions;

/** The one-way delay of a network, each figure for the path where it is largest. */
struct PathDelay
{
    Time latency; //!< the 99th percentile
    Time jitter;  //!< the standard deviation
};

/** What the figures of a run depend on, beside its record and its faults. */
struct RunSetting
{
    uint32_t servers{1};
    uint32_t quorum{0};                     //!< of a user's protocol; 0 for a majority
    bool hasLog{true};                      //!< as a user's protocol has stated it
    Time latencyLimit{MilliSeconds(50)};    //!< a request that waits longer is lost
    Time roundTrip;                         //!< between two hosts, at most
    Time longestStartUp{Seconds(10)};       //!< of a healthy cluster
    std::optional<Time> electionTimeoutMin; //!< of simulated servers
    std::optional<Time> electionTimeoutMax; //!< likewise
    std::optional<Time> retryTimeout;       //!< of simulated clients that retry
    std::optional<Time> clientTimeout;      //!< after which simulated clients give a request up
    Time healthyWait;                       //!< that a request may need without any fault
    Time stallLimit{Seconds(2)};            //!< for which writes may wait in vain without downtime
    Time searchLimit{Seconds(2)};           //!< likewise, while a client looks for a new leader
    Time blockLimit{Seconds(2)};            //!< likewise, between two blocks of a chain
    std::optional<Time> thinkTime;          //!< if all clients run a closed loop
    std::string errorModel;                 //!< of the user, in words; or empty
    std::string fullBus;                    //!< a note on a CSMA bus that was full; or empty
    bool hasDistance{false};                //!< whether the user has moved the stations of wifi
    std::string warmUpHint;                 //!< how the run gets a warm-up; empty where it cannot
    bool areServersReal{false};             //!< and so are only asked for their state
    bool leaderWaitsForDisk{false};         //!< as faults::StalledDisks::holdLeader
    std::vector<faults::PauseSpan> stalls;  //!< pauses of healthy hosts
    std::vector<judge::Congestion> congestion; //!< the longest first
    std::vector<std::string> notes;            //!< on what the record and the faults do not show
    std::string actsOn;                        //!< label of the detector that acts, or empty
    std::optional<PathDelay> delay;            //!< if it was measured, or no queue has changed it
    ProtocolTraits protocol;
    std::vector<RaftOperationOutcome> operations;     //!< of the operator
    std::map<std::string, std::string> detectorTexts; //!< by label, the name with its keys
};

/** @return the setting of a run that has ended, from its options and its applications */
RunSetting SettingOf(const ScenarioOptions& options,
                     const ConsensusTopology& topology,
                     const ScenarioCluster& cluster);

} // namespace ns3

#endif /* RUN_SETTING_H */
