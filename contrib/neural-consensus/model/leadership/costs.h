// SPDX-License-Identifier: MIT
#ifndef COSTS_H
#define COSTS_H

#include "ns3/peer-arrival.h"

#include <chrono>

/**
 * @file
 * The choice of a leader knows one measure, the *loss*: the share of the time that clients lose.
 * One event, such as a change of the leader, has a *cost* in seconds of downtime.
 *
 * A heartbeat passes through this folder in this order:
 * 1. ElectionAdviser takes it from the host's HeartbeatMonitor, with the sender's Fitness.
 * 2. ServerRecord adds it to what is known of the sender. OwnDiagnosis takes its report.
 * 3. ClusterEstimate turns these records into the loss under each server as leader. What clients
 *    really got under a server, its TrackRecord, outweighs that estimate.
 * 4. On the leader, RankSuccessors() orders the peers and AdviseTransfer() names a better one. On a
 *    follower, PatienceRule limits the wait for a silent leader. The ChangeRecord may delay both.
 * 5. The server's core gets this advice, and decides (raft::ElectionAdvice).
 */
namespace ns3::leadership
{

/** What an operator knows of a cluster and its clients. */
struct Settings
{
    Nanos period{std::chrono::milliseconds(100)}; //!< of the heartbeats
    Nanos changeCost{
        std::chrono::milliseconds(5)};           //!< of a change of the leader, beside its messages
    Nanos changeInterval{};                      //!< least time between two changes
    Nanos operatorHold{std::chrono::minutes(5)}; //!< for which a transfer by the operator holds
    Nanos clientRetry{}; //!< until clients ask another server; 0 where a new leader tells them
    bool namesSuccessors{true};  //!< otherwise any server may win an election
    bool needsLeadersDisk{true}; //!< otherwise the disks of any majority commit an entry
    float heapLimit{0.7F};       //!< of AdviseByHeap()
};

/** Clients hardly notice a shorter silence, and timers of busy hosts are that late. */
constexpr Nanos NOTICED = std::chrono::milliseconds(25);

/** If each request waits this much longer, that counts like downtime. Less counts in proportion. */
constexpr Nanos AS_BAD_AS_DOWNTIME = std::chrono::milliseconds(100);

/** No silence costs more than this: by then Raft's default timeout has replaced the leader. */
constexpr Nanos FAILOVER = std::chrono::milliseconds(1500);

/** The loss if all requests are late or unanswered: 3 % of them outweigh 90 ms of each request. */
constexpr double LOSS_OF_LATE_REQUESTS = 30;

/** A leader fails its clients from this share of late or unheard requests on. */
constexpr double MOST_REQUESTS = 0.5;

/** Estimates are for the next seconds. A new leader is not replaced for slowness sooner. */
constexpr Nanos HORIZON = std::chrono::seconds(2);

/** Reports on a server come and go for about this long after a pause or a fault. */
constexpr Nanos AFTERMATH = std::chrono::seconds(15);

/** For about this long, a server remembers failures, and futile changes of the leader. */
constexpr Nanos MEMORY = std::chrono::minutes(5);

/** @return the loss if each request waits this much longer */
inline double
LossOfDelay(Nanos delay)
{
    return InSeconds(delay) / InSeconds(AS_BAD_AS_DOWNTIME);
}

} // namespace ns3::leadership

#endif /* COSTS_H */
