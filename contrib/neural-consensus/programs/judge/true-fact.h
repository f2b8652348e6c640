// SPDX-License-Identifier: MIT
#ifndef TRUE_FACT_H
#define TRUE_FACT_H

#include "natural-silences.h"

#include <tuple>

namespace ns3::judge
{

/** The smallest thing that can be wrong: with one server, or with its path to one peer. */
struct Condition
{
    enum Trouble : uint8_t
    {
        DOWN,
        PAUSED,
        LYING,
        SLOW_PROCESSOR,
        SLOW_MEMORY,
        SLOW_DISK,
        SLOW_PATH, //!< without a peer: most paths of the server
        CUT_PATH,
        LOSING_VOTES,   //!< no part of a fact, but a sign of one that withholds or loses messages
        REMOVED,        //!< by the operator, which is no fault
        CONGESTED_LINK, //!< to a peer with a higher id, by any Congestion::Cause
        CONGESTED_PROCESSOR,
        CONGESTED_DISK,
        QUEUED_MESSAGES //!< of the server wait too long for a link, or for its processor
    };

    Trouble trouble{DOWN};
    uint32_t server{0};
    uint32_t peer{0};

    bool operator<(const Condition& other) const
    {
        return std::tie(trouble, server, peer) < std::tie(other.trouble, other.server, other.peer);
    }
};

/** By server, when the operator has had it out of the cluster. */
using RemovedTimes = std::map<uint32_t, TimeSet>;

/** @return the trouble of a slow server; its path if the cause is none of the host's own */
Condition::Trouble TroubleOf(neural::FailureCause cause);

/**
 * @param fault as the log has it
 * @param start of the fault, or of one of its episodes
 * @param cutOff when the run has ended, or an observer has gone down
 * @return whether the fault lasts beyond that time, and has had less than 5 s to be noticed
 */
bool IsCutShort(const faults::FaultRecord& fault, Nanos start, Nanos cutOff);

/** One unbroken episode of a fault, or a natural silence. */
struct TrueFact
{
    neural::Incident incident;            //!< as a perfect diagnosis would have it
    std::map<Condition, TimeSet> parts{}; //!< when each of its conditions held
    std::set<std::size_t> faults{};       //!< places in the log; none if nothing was injected
    TimeSet due{};                        //!< when it could show, and so can be missed
    std::optional<Nanos> crash{};         //!< in which a resource that runs out has ended
    bool mayStillCrash{false};            //!< such a resource has outlasted the run
    uint32_t losesVotesOf{0};             //!< the server whose messages it withholds or loses
    bool isOfFullQueue{false};            //!< a natural silence that congestion has caused
};

/**
 * @param log of the faults
 * @param removed when servers were out of the cluster, where their faults cannot be missed
 * @param watched paths from each peer to its observers
 * @param cluster with its heartbeat period, and for how long a lie counts
 * @param run the time that is judged
 * @return the episodes of all faults, by their start; cuts of one time and server are one
 */
std::vector<TrueFact> FactsOfFaults(const faults::FaultLog& log,
                                    const RemovedTimes& removed,
                                    const std::set<Path>& watched,
                                    const faults::LabelOptions& cluster,
                                    TimeSpan run);

} // namespace ns3::judge

#endif /* TRUE_FACT_H */
