#ifndef RAFT_APPLICATION_H
#define RAFT_APPLICATION_H

#include "raft-interceptor.h"
#include "raft-storage.h"
#include "raft-ticks.h"
#include "replica-application.h"
#include "uncommitted-requests.h"

#include "ns3/deadline-timer.h"
#include "ns3/raft-core.h"
#include "ns3/raft-proof-finder.h"
#include "ns3/reorder-buffer.h"
#include "ns3/traced-callback.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

class ClientTable;

/**
 * A Raft server on a host: the thin shell around raft::RaftCore that owns sockets, the timer,
 * stable storage and the key-value state machine. Everything it does goes through the node's
 * NodeCpu, on the time of the node's NodeClock; writes go to the node's NodeDisk. Servers are found
 * through the node's HostNetwork.
 */
class RaftApplication : public ReplicaApplication
{
  public:
    /** @return the registered type. */
    static TypeId GetTypeId();

    RaftApplication();
    ~RaftApplication() override;

    /** @param servers ids of the cluster's first voters; without this server it waits to be added
     */
    void SetServers(std::vector<uint32_t> servers);
    const std::vector<uint32_t>& GetServers() const;

    void Crash() override;
    void Restart() override;
    bool IsUp() const override;
    ConsensusProgress Progress() const override;
    /** To a voter, 0 for the one whose log is longest. */
    bool HandOver(uint32_t to) override;
    void SetInterceptors(
        const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors) override;

    /**
     * Asks this server, as an operator would, to change who belongs to the cluster by one server.
     * @param change what to do
     * @return whether it took the change, or why not and who leads; not from a trace source
     */
    raft::ProposalResult ChangeMembership(const raft::ChangeMembership& change);

    /**
     * @param within how long ago the call may have been
     * @return the target of the last HandOver() that has begun, or this server if it was asked to
     *         hand over to itself; otherwise 0
     */
    uint32_t GetOperatorsChoice(Time within) const;

    /** @return the state machine of Raft, null while the process is down */
    const raft::RaftCore* GetCore() const;

    /** @return what is on stable storage; only once the application has started */
    const raft::DurableState& GetDurable() const;

    /**
     * Sends in this server's name what no interceptor sees: for interceptors. Nothing while the
     * process is down.
     * @param message as it shall leave
     */
    void SendPastInterceptor(const raft::Message& message);

    /**
     * From its next start the server acts on what is thought of servers (doc/reference/raft.md).
     * @param policy on what and how; shared, null for not at all
     */
    void SetPolicy(std::shared_ptr<const raft::ElectionPolicy> policy);

    /** @param observers raft::Config::observers, from the server's next start */
    void SetObservers(std::shared_ptr<const raft::Observers> observers);

    /** @param promise raft::Config::impliedPromise, the same for all servers of a cluster */
    void SetImpliedPromise(Time promise);

    /** @return null for a server that acts on nothing */
    const std::shared_ptr<const raft::ElectionPolicy>& GetPolicy() const;

    /** @param label of the detector that the server acts on, for the results */
    void SetDetectorLabel(std::string label);
    /** @return empty if there is none */
    const std::string& GetDetectorLabel() const;

    /** @return whether it announces itself to the clients when it becomes the leader */
    bool TellsClients() const;

    /** @return what it knows of clients; null while it is down, and unless it tells clients */
    const ClientTable* GetClients() const;

    /** @param servers in the order in which they should succeed this one, if they are healthy */
    void PreferSuccessors(std::vector<uint32_t> servers);

    /**
     * Takes an opinion of whoever watches servers on this host; forgotten in a crash.
     * @param server of whom, maybe this one
     * @param health what is thought of it from now on
     */
    void Consider(uint32_t server, raft::Health health);

    /** Likewise, with all that an opinion can tell. */
    void TakeOpinion(const raft::Opinion& opinion);

    /**
     * Another server would lead better. If this one leads and its policy agrees, it transfers
     * leadership.
     * @param successor that server
     * @param cause of the advice
     * @return whether it has begun to
     */
    bool AdviseTransfer(uint32_t successor, raft::TransferCause cause);

    void TellPeer(uint32_t peer, evidence::Digest& digest) override;
    void ListenToPeer(uint32_t peer, const evidence::Digest& digest) override;

    /** @param server who; @param change role, term, leader and the rule behind it */
    typedef void (*RoleCallback)(uint32_t server, const raft::RoleChange& change);
    /** @param server who; @param applied entry and its index */
    typedef void (*ApplyCallback)(uint32_t server, const raft::Applied& applied);
    /**
     * @param message as sent (after any interceptor) or as received
     * @param id number of the sending, which a received message and all its copies repeat; 0
     *           without TagMessages
     */
    typedef void (*MessageCallback)(const raft::Message& message, uint64_t id);
    /** @param server who acted; @param action what it did and why */
    typedef void (*ActionCallback)(uint32_t server, const raft::Action& action);
    /**
     * @param server the leader
     * @param target the server that did not take over
     * @param stepsDown whether the leader now leaves it to an election
     */
    typedef void (*FailedTransferCallback)(uint32_t server, uint32_t target, bool stepsDown);
    /** @param core state after the step; @param update what the step asked for */
    typedef void (*StepCallback)(const raft::RaftCore& core, const raft::Update& update);

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;

    /** What happened, before it is stamped with time and randomness. */
    using Happening = decltype(raft::Event::what);

    /** An event on its way to the core. */
    struct Work
    {
        Happening what;
        std::optional<store::Command> command{}; //!< of a client, which `what` proposes
        evidence::Receipt receipt{};             //!< of a received message
        std::optional<evidence::Vote> vote{};    //!< in it
        uint64_t id{0};                          //!< its number in traces
    };

    /** What is kept beside a message that came too early. */
    struct Arrival
    {
        evidence::Receipt receipt;
        uint64_t id{0};
    };

    /** A message that waits for a write, and what it answers. */
    struct Held
    {
        raft::Outgoing outgoing;
        evidence::Receipt receipt;
    };

    // raft-application.cc: life, steps of the core, what they ask for
    raft::Config MakeConfig() const;
    void HandlePacket(uint32_t from, Ptr<Packet> packet) override;
    void Feed(Work work);
    void Reorder(const Work& work);
    void CarryOut(const raft::Update& update, const Work& work);

    // raft-application-sending.cc: what is sent, and what waits for the disk
    void SendAllDurable();
    void Send(const raft::Message& message, const evidence::Receipt& receipt);
    void Transmit(const raft::Message& message,
                  const evidence::Sealer* sealer,
                  const evidence::Receipt& receipt);
    void Emit(const raft::Message& message, Ptr<Packet> packet);
    void HandleDeadline();
    void HandleWritten(uint64_t ticket);

    // raft-application-clients.cc: commands, the store, and answers
    void HandleRequest(uint32_t client, Ptr<Packet> packet);
    void Serve(Work request);
    void AnswerProposal(const raft::ProposalResult& result, const Work& work);
    bool TakeCopy(const Work& work);
    void Refuse(uint32_t client, uint64_t request, raft::ServerId leader);
    void ApplyEntry(const raft::Applied& applied);
    void AnswerRead(const raft::ReadResult& result);
    void TakeSnapshot(raft::Index index);
    void RestoreStore(const raft::Snapshot& snapshot);
    void ReplyTo(uint32_t client, const ClientReply& reply);
    void SendToClient(uint32_t client, Ptr<Packet> packet);

    // raft-application-announcements.cc: how clients learn of a new leader
    void HandleProbe(uint32_t client, Ptr<Packet> packet);
    void NoteWait();
    void NoteRequest(uint32_t client);
    void AnnounceLeadership(const raft::Update& update);

    // raft-application-evidence.cc: signatures, and who breaks a rule
    void OpenEvidence();
    void CloseEvidence();
    const char* Examine(const raft::Message& message, const std::optional<evidence::Seal>& seal);
    void Report(const std::vector<evidence::Proof>& proofs);
    void CountVote(const Work& work);
    void NoteForSecondVoice(const Work& work);

    // raft-application-health.cc: what is thought of servers
    bool Transfer(Work transfer);
    void FollowHandOver();

    /** A client that waits for the entry at an index. */
    struct Waiting
    {
        raft::Term term{0};
        uint32_t client{0};
        uint64_t request{0};
    };

    /** A client that waits for a read which does not go through the log. */
    struct WaitingRead
    {
        uint32_t client{0};
        uint64_t request{0};
        std::string key;
    };

    // Attributes
    Time m_heartbeatInterval;
    Time m_electionTimeoutMin;
    Time m_electionTimeoutMax;
    uint32_t m_maxBatchEntries{64};
    uint32_t m_maxBatchBytes{32768};
    bool m_preVote{true};
    bool m_checkQuorum{true};
    Time m_quorumTimeout;
    bool m_leaderStickiness{true};
    std::string m_readMode;
    double m_maxClockDrift{0};
    uint64_t m_snapshotThreshold{0};
    uint32_t m_maxInFlightMessages{1};
    uint64_t m_maxInFlightBytes{0};
    bool m_leaderWritesFirst{false};
    Time m_maxWriteSilence;
    Time m_leastPromise;
    Time m_impliedPromise;
    Time m_takeoverTime;
    bool m_silentWhileWriting{false};
    Time m_tickInterval;
    bool m_tagMessages{false};
    bool m_tellClients{true};

    std::vector<uint32_t> m_servers;
    InterceptorChain<RaftInterceptor> m_interceptors;
    std::shared_ptr<const raft::ElectionPolicy> m_policy; //!< null to ignore opinions
    std::shared_ptr<const raft::Observers> m_observers;   //!< null if all watch all
    std::string m_detectorLabel;
    std::unique_ptr<RaftStorage> m_storage; //!< survives a crash
    DeadlineTimer m_timer;                  //!< when the core wants its next tick
    RaftTicks m_ticks;                      //!< what time it is for the core

    // Lost in a crash
    std::unique_ptr<raft::RaftCore> m_core;
    uint32_t m_operatorsChoice{0}; //!< of a leader
    Time m_chosenAt;
    std::unique_ptr<ClientTable> m_clients; //!< null unless it tells clients
    raft::Term m_committedTerm{0};        //!< the last one in which it has committed as the leader
    std::deque<Work> m_work;              //!< not yet stepped
    std::deque<Held> m_held;              //!< wait for a write
    raft::ReorderBuffer<Arrival> m_early; //!< entries that have overtaken others
    uint64_t m_bytesToClients{0};         //!< since the last step
    bool m_silent{false};     //!< this step came during a write that silences the server
    bool m_hasWritten{false}; //!< inside HandleWritten()
    bool m_isTickDue{false};  //!< a deadline has passed during such a write
    std::vector<std::function<void()>> m_unsent; //!< what leaves once it is done
    std::unique_ptr<evidence::Sealer> m_sealer;
    std::unique_ptr<evidence::RaftProofFinder> m_proofFinder;
    std::unique_ptr<evidence::Sealer> m_secondSealer; //!< of what goes past the interceptor
    evidence::Receipt m_secondReceipt;                //!< of what it saw last
    std::map<raft::Index, Waiting> m_waiting;
    UncommittedRequests m_uncommitted;              //!< in the log of this leader
    std::map<uint64_t, WaitingRead> m_waitingReads; //!< by context
    uint64_t m_lastRead{0};
    Time m_servesFrom;               //!< end of the takeover, if this server leads
    bool m_handingOver{false};       //!< acts on opinions, hands over, and nobody leads yet
    std::vector<Work> m_deferred;    //!< requests of clients that wait for that
    raft::Compact m_pendingSnapshot; //!< taken, given to Raft when as many entries again are there
    raft::ProposalResult m_operatorResult;

    uint64_t m_sent{0}; //!< messages, over all lives
    bool m_hasWarnedOfLostEntries{false};

    TracedCallback<uint32_t, const raft::RoleChange&> m_roleTrace;
    TracedValue<uint32_t> m_tracedTerm{0};   //!< Term
    TracedValue<uint32_t> m_tracedLeader{0}; //!< Leader
    TracedCallback<uint32_t, const raft::Applied&> m_applyTrace;
    TracedCallback<const raft::Message&, uint64_t> m_txTrace;
    TracedCallback<const raft::Message&, uint64_t> m_rxTrace;
    TracedCallback<const raft::RaftCore&, const raft::Update&> m_stepTrace;
    TracedCallback<uint32_t, const raft::Action&> m_actionTrace;
    TracedCallback<uint32_t, uint32_t, bool> m_failedTransferTrace;
};

} // namespace ns3

#endif /* RAFT_APPLICATION_H */
