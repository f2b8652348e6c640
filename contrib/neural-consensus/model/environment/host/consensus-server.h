#ifndef CONSENSUS_SERVER_H
#define CONSENSUS_SERVER_H

#include "host-process.h"

#include "ns3/packet.h"
#include "ns3/traced-callback.h"
#include "ns3/traced-value.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{

/** How far a server is, in words that fit every protocol that agrees on a log. */
struct ConsensusProgress
{
    uint64_t attempt{0};     //!< at having a coordinator: Raft's term
    uint64_t progress{0};    //!< last entry that it holds: Raft's last index
    uint64_t durable{0};     //!< last entry that would outlive a crash
    uint64_t settled{0};     //!< last entry that it knows to be agreed on: Raft's commit index
    bool coordinator{false}; //!< it decides what comes next: Raft's leader
};

/** Who took part in an entry that was agreed on, as a server knows it when it turns to the next. */
struct EntryVotes
{
    uint64_t entry{0};                 //!< its number: in Tendermint the height
    std::vector<uint32_t> voters;      //!< servers whose votes are known, ascending
    std::vector<uint32_t> missedTurns; //!< who was to propose it and did not succeed, in order
};

/** A vote that a validator has cast or received. */
struct SeenVote
{
    uint32_t voter{0};
    uint64_t entry{0}; //!< that it is about: in Tendermint the height
    uint32_t step{0};  //!< grows with each vote that a validator casts about one entry
};

/** A server has joined the cluster, or has been removed from it. */
struct MembershipChange
{
    uint64_t entry{0}; //!< of the log that has changed it
    uint32_t member{0};
    bool isRemoved{false};
};

/** What a server is at present. */
struct ConsensusStanding
{
    std::string role;        //!< for Raft follower, pre-candidate, candidate or leader
    uint64_t attempt{0};     //!< as in ConsensusProgress
    bool coordinator{false}; //!< likewise
};

/**
 * A server of a consensus protocol, as those see it who know no protocol by name: faults,
 * heartbeats and the files of a run.
 *
 * Traces: Standing, Commit, Life, Malformed, Votes, VoteSeen, Membership, MessageSent,
 * MessageReceived, Tx, Rx, CommitIndex.
 */
class ConsensusServer : public HostProcess
{
  public:
    static TypeId GetTypeId();

    ConsensusServer();

    /** @return the server on a node, null if there is none */
    static Ptr<ConsensusServer> Of(Ptr<Node> node);

    /** @return its id, 1..n */
    virtual uint32_t GetServerId() const = 0;

    /** @return how far it is; all 0 while the process is down */
    virtual ConsensusProgress Progress() const = 0;

    /**
     * Asks it to let another one coordinate.
     * @param to a server, 0 for the one that it thinks fit; not from a trace source
     * @return whether it has begun to
     */
    virtual bool HandOver(uint32_t to) = 0;

    /**
     * A server took another role, or went on to another attempt.
     * @param server who
     * @param standing what it is from now on
     */
    typedef void (*StandingCallback)(uint32_t server, const ConsensusStanding& standing);
    /** @param server who; @param settled last entry that it knows to be agreed on */
    typedef void (*CommitCallback)(uint32_t server, uint64_t settled);
    /** @param server who; @param up whether the process runs now */
    typedef void (*LifeCallback)(uint32_t server, bool up);
    /** @param server who; @param reason what was wrong with bytes that it received */
    typedef void (*ComplaintCallback)(uint32_t server, const char* reason);
    /** @param server who; @param votes for the entry before the one that it turns to */
    typedef void (*VotesCallback)(uint32_t server, const EntryVotes& votes);
    /** @param server that has the vote; @param vote its own, or that of another validator */
    typedef void (*VoteSeenCallback)(uint32_t server, const SeenVote& vote);

    /** @param server that applies the change; @param change which is committed */
    typedef void (*MembershipCallback)(uint32_t server, const MembershipChange& change);

    /** @param from a server or client; @param to another one; @param bytes of the message */
    typedef void (*TrafficCallback)(uint32_t from, uint32_t to, uint32_t bytes);

  protected:
    TracedCallback<uint32_t, uint32_t, uint32_t> m_messageSentTrace;     //!< MessageSent
    TracedCallback<uint32_t, uint32_t, uint32_t> m_messageReceivedTrace; //!< MessageReceived
    TracedCallback<uint32_t, const EntryVotes&> m_votesTrace;  //!< Votes, of validators of a chain
    TracedCallback<uint32_t, const SeenVote&> m_voteSeenTrace; //!< VoteSeen, likewise
    TracedCallback<uint32_t, const MembershipChange&> m_membershipTrace; //!< Membership
    TracedCallback<uint32_t, const ConsensusStanding&> m_standingTrace;  //!< Standing
    TracedCallback<uint32_t, uint64_t> m_commitTrace;                    //!< Commit
    TracedCallback<uint32_t, bool> m_lifeTrace;                          //!< Life
    TracedCallback<uint32_t, const char*> m_malformedTrace;              //!< Malformed
    TracedCallback<Ptr<const Packet>> m_txPacketTrace;                   //!< Tx
    TracedCallback<Ptr<const Packet>> m_rxPacketTrace;                   //!< Rx

  private:
    TracedValue<uint32_t> m_commitIndex{0}; //!< CommitIndex; ns-3 has no probe for 64 bits
};

/**
 * Makes a process a part of the server on a node, if there is one, so that both start and stop
 * together. Heartbeats of a server that does not run would look like lies.
 */
void StopWithServer(Ptr<Node> node, Ptr<HostProcess> process);

} // namespace ns3

#endif /* CONSENSUS_SERVER_H */
