// SPDX-License-Identifier: MIT
#ifndef ELECTION_ADVICE_H
#define ELECTION_ADVICE_H

#include "opinions.h"
#include "raft-events.h"
#include "raft-progress.h"
#include "raft-types.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace ns3::raft
{

class RaftCore;

/** What ElectionAdvice asks of its core. Raft allows each of these at any time. */
struct Move
{
    enum class Kind : uint8_t
    {
        NONE,
        FOLLOW,   //!< stop asking for pre-votes
        ASK,      //!< ask for pre-votes, and go on following meanwhile
        STAND,    //!< begin an election
        TRANSFER, //!< transfer leadership to `server`
        RETRY,    //!< the same after a transfer that has failed
        STAY,     //!< only record why the leader does not transfer
        RESIGN    //!< step down, and ask `server` to stand for election
    };

    Kind kind{Kind::NONE};
    const char* reason{""}; //!< a literal sentence
    ServerId server{NO_SERVER};
};

/**
 * Turns the opinions of a detector into the timing of one server's elections and transfers.
 *
 * It reads the RaftCore and cannot change it. The core asks it questions and makes its Move, so
 * terms, votes and the log stay with the core, and wrong advice can only cost time.
 */
class ElectionAdvice
{
  public:
    /** @param core that owns this object, and has its settings already */
    explicit ElectionAdvice(const RaftCore& core);

    const Opinions& GetOpinions() const;
    /** @return the order that this server publishes as the leader, or else has heard last */
    const Succession& GetSuccession() const;
    /** @return when a server that does not lead has to be reviewed next */
    TimePoint GetDeadline() const;

    // What the core reports.
    void OnOpinion(const Opinion& opinion);
    void OnPreference(const Preference& preference);
    void OnSuccession(const Succession& succession); //!< from the leader
    void OnNewTerm();
    void OnPreVote(); //!< the server has asked for one, or granted one
    void OnLeaderHeard();
    void OnElected();

    // election-advice.cc: servers that do not lead
    /** @return whether a server that has resigned has to leave the election to the others */
    bool Abstains() const;
    /** @return whether the leader still works, and this server's request has asked it to leave */
    bool WaitsForTransfer() const;
    const char* WhyIgnoreVoteRequest(ServerId candidate, const RequestVote& request) const;
    bool CanDoWithoutLiars() const;
    /** Called after each step. Without an order, it schedules StandAgainstLeader(). */
    Move ReviewLeader();
    Move StandAgainstLeader();
    /** Called after a pre-vote was granted. */
    Move YieldTo(ServerId candidate, const RequestVote& request);

    // election-advice-succession.cc: elections by the order that the leader has published
    bool NamesSuccessors() const;
    bool HasOrder() const;
    /** @return whether this server lets all others stand first */
    bool IgnoresOrder() const;
    /** @return the round trip of a follower that has just acknowledged entries up to an index */
    Duration UpdatedRoundTrip(const Peer& peer, Index acknowledged) const;
    void PublishSuccession();
    Duration ToleratedSilence() const;
    const char* WhyGiveUp() const;
    bool HasAgreedToElection() const;
    /** Called after each step. Says whether to ask for pre-votes. */
    Move ReviewSuccession();
    /** Called after that. Says whether a pre-candidate's turn has come. */
    Move ReviewTurn();

    // election-advice-leader.cc: the leader
    bool HasDissented(const Peer& peer) const;
    /** @return the reason to send a follower entries with heartbeats only, or null */
    const char* WhySpare(const Peer& peer) const;
    /** @return the voter that should succeed this server, or null */
    const Peer* FindSuccessor() const;
    /** Says whether the leader should leave for its own health, or since a majority asks. */
    Move ReviewOwnLead();
    Move ReviewTransfer(const AdvisedTransfer& advised);
    /** @param target of a transfer that this class has asked for, and that has timed out */
    Move OnFailedTransfer(ServerId target);

  private:
    bool MayLeaderRetire() const;
    Duration DrawDelayAgainstLeader() const;

    void RenewOrder();
    std::size_t PlaceInOrder(ServerId id) const;
    bool IsFresh(TimePoint preVote) const;
    const Dissent* DissentOf(const Peer& peer) const;
    bool HaveObserversGivenUp() const;
    bool HasSupport() const;
    int64_t CountTurnsBefore() const;
    bool IsElectionLost() const;
    TimePoint ScheduleRetry();

    Duration LeastTenure() const;
    const char* WhyStay(const Peer* successor) const;
    Move Retire(const Peer* successor, const char* reason);
    bool CanOthersElect() const;
    const Peer* FindMostAdvanced() const;

    const RaftCore& m_core;
    Opinions m_opinions;

    // Without an order.
    TimePoint m_standDeadline{TimePoint::max()}; //!< follower: stands against its leader
    TimePoint m_mayStandAt{};                    //!< from when on it may do so again
    bool m_hasYielded{false}; //!< to another pre-candidate, since it last heard from a leader
    Term m_askedLeaderIn{0};  //!< the last term in which it left it to the leader to hand over
    bool m_asksLeader{false}; //!< pre-candidate: does so now

    // With an order.
    std::vector<ServerId> m_preference;   //!< as the host told last
    Succession m_succession;              //!< outlives its term, until a leader publishes another
    TimePoint m_orderExpires{};           //!< a while after this server last led or heard a leader
    std::optional<TimePoint> m_electedAt; //!< last; nothing once it has heard another leader
    TimePoint m_ignoresOrderUntil{TimePoint::min()};
    ServerId m_lastLeader{NO_SERVER};        //!< the last one, which may be this server
    Term m_ledTerm{0};                       //!< its term; at most the present one
    TimePoint m_trustedAt{TimePoint::min()}; //!< last message of a leader that it would not replace
    std::optional<TimePoint> m_agreedAt;     //!< when it last asked for a pre-vote or granted one
    std::optional<TimePoint> m_supportedAt;  //!< pre-candidate: since when a majority backs it
    std::optional<TimePoint> m_retryAt;      //!< in a term without a leader: when it asks again
    TimePoint m_successionDeadline{TimePoint::max()}; //!< in the future after each step

    // Leader.
    TimePoint m_mayRetireAt{}; //!< from when on it may hand over because of its own health
    int m_failedTransfers{0};  //!< in a row
    TimePoint m_abstainsUntil{TimePoint::min()}; //!< it has resigned, and is no candidate till then
};

} // namespace ns3::raft

#endif /* ELECTION_ADVICE_H */
