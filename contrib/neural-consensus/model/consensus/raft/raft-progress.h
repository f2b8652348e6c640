#ifndef RAFT_PROGRESS_H
#define RAFT_PROGRESS_H

#include "raft-membership.h"
#include "raft-types.h"
#include "round-trip-meter.h"
#include "scoreboard.h"

#include <cstdint>
#include <memory>
#include <optional>

namespace ns3::raft
{

/** What a leader may do for a follower; named as in etcd's raft. */
enum class ProgressState : uint8_t
{
    PROBE,     //!< where the logs part is not known: one message with entries at a time
    REPLICATE, //!< the logs agree up to nextIndex - 1: many messages at a time
    SNAPSHOT   //!< what it needs is compacted away: chunks of a snapshot
};

/** A pre-vote request, by which a server shows that it has given up on its leader. */
struct Dissent
{
    TimePoint at{}; //!< when it arrived
    Term term{0};   //!< that the server would stand for
    Index lastLogIndex{0};
    Term lastLogTerm{0};
};

/** What a server knows of another one, as candidate and as leader. */
struct Peer
{
    ServerId id{NO_SERVER};
    bool voter{true}; //!< otherwise a learner

    // Candidate
    bool answered{false};               //!< it answered the vote request of this election
    bool granted{false};                //!< it gave its vote in this election; implies `answered`
    std::optional<Dissent> dissent;     //!< its last one; only with a policy
    std::optional<TimePoint> grantedAt; //!< with an order: its last pre-vote in this candidacy

    // Leader
    ProgressState state{ProgressState::PROBE};
    Index matchIndex{0};      //!< its log agrees, on stable storage, up to here; below nextIndex
    uint64_t matchedRound{0}; //!< the leader's round when matchIndex or snapshotOffset last rose
    Index nextIndex{1};       //!< first entry to send next; at most one above the last index
    Index sentIndex{0};       //!< highest index that it can have seen from this leader
    bool waiting{false};      //!< PROBE: the probe is unanswered
    Scoreboard sent;          //!< REPLICATE, SNAPSHOT: unacknowledged entries or chunks
    TimePoint heardAt{};      //!< when it last answered in this term
    Duration roundTrip{};     //!< with its write, a fading mean; 0 before its first acknowledgement
    bool spared{false};       //!< it gets new entries with heartbeats and once it has answered
    uint64_t ackedRound{0};   //!< latest round of this term that it answered
    TimePoint promisedUntil{TimePoint::min()}; //!< it ignores candidates, by the leader's clock
    std::shared_ptr<const Snapshot> snapshot;  //!< SNAPSHOT: what is being sent
    uint64_t snapshotOffset{0};                //!< SNAPSHOT: bytes of it that it is known to hold
    uint64_t snapshotSent{0};                  //!< SNAPSHOT: bytes of it that have been sent
    /** When it last took a part of a snapshot, or gained on the leader after that. */
    std::optional<TimePoint> snapshotTakenAt;
    Index leastLag{0}; //!< fewest entries that it has lacked since the snapshot

    // Congestion control, at the leader (raft-congestion.cc)
    RoundTripMeter meter;
    uint64_t lossWindow{UINT64_MAX};       //!< bytes in flight that its path carries without loss
    uint64_t affordableWindow{UINT64_MAX}; //!< bytes in flight that keep its queues short
    double pace{1}; //!< while it yields: the leader's whole rate, as a multiple of the least one
    TimePoint idleAt{}; //!< while it yields: when a link of that rate would have sent everything
    TimePoint pacedAt{TimePoint::min()}; //!< when it was last sent something while it yielded
    bool lags{false};                    //!< it is silent, lossy or behind the commit index
    bool yields{false};                  //!< it lags, and the others are a majority
    int stretchedInARow{0}; //!< round trips that were too long; its pace doubles until two were

    // Learner, at the leader (dissertation 4.2.1)
    bool caughtUp{false};     //!< one round of catching up took less than an election timeout
    Index catchUpTarget{0};   //!< last index at the start of the present round, 0 before the first
    TimePoint catchUpSince{}; //!< start of that round
};

} // namespace ns3::raft

#endif /* RAFT_PROGRESS_H */
