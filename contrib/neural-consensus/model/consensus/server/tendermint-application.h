#ifndef TENDERMINT_APPLICATION_H
#define TENDERMINT_APPLICATION_H

#include "mempool.h"
#include "precommit-tally.h"
#include "replica-application.h"
#include "tendermint-block-pool.h"
#include "tendermint-interceptor.h"
#include "tendermint-storage.h"

#include "ns3/deadline-timer.h"
#include "ns3/tendermint-core.h"
#include "ns3/tendermint-proof-finder.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace ns3
{

/**
 * A Tendermint validator on a host: the thin shell around tendermint::TendermintCore that owns
 * sockets, timers, stable storage, the blocks that votes name, and the key-value store that their
 * commands go to. Everything it does goes through the node's NodeCpu, on the time of the node's
 * NodeClock; writes go to the node's NodeDisk.
 *
 * Each message goes to all other validators. One that makes no progress for RelayInterval asks
 * another one for what it lacks: votes and blocks of its height, whoever made them, or the commit
 * of a height that the other has decided. Clients are those of Raft (RaftClientApplication): any
 * validator takes a command, tells it to the others, and answers once it is in a decided block.
 *
 * Reads always go into blocks. Only votes make a validator skip to a later round, and the proposer
 * also runs the propose timeout, as in Malachite. In the detectors' heartbeats, `attempt` is the
 * number of rounds begun at this height, `progress` is 3 * round + step, `settled` is the last
 * decided height, and `coordinator` says whether the sender is the proposer.
 *
 * Whatever is signed and arrives, from whomever, is compared with what its signer said before and
 * elsewhere (doc/design/evidence.md).
 */
class TendermintApplication : public ReplicaApplication
{
  public:
    /** @return the registered type. */
    static TypeId GetTypeId();

    TendermintApplication();
    ~TendermintApplication() override;

    /** @param validators all of the network, this one among them */
    void SetValidators(std::vector<tendermint::Validator> validators);
    const std::vector<tendermint::Validator>& GetValidators() const;

    void Crash() override;
    void Restart() override;
    bool IsUp() const override;
    /** Attempts are rounds begun at this height, progress is 3 x round + step. */
    ConsensusProgress Progress() const override;
    /** Whose turn it is to propose is not for a validator to say. */
    bool HandOver(uint32_t to) override;
    void SetInterceptors(
        const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors) override;
    /** @return whether something stands between it and the wire, as where it lies */
    bool IsIntercepted() const;

    /** @return the state machine of Tendermint, null while the process is down */
    const tendermint::TendermintCore* GetCore() const;

    /** @return what is on stable storage; only once the application has started */
    const TendermintDurable& GetDurable() const;

    void TellPeer(uint32_t peer, evidence::Digest& digest) override;
    void ListenToPeer(uint32_t peer, const evidence::Digest& digest) override;

    /** Signs what this validator says: for interceptors. */
    void Sign(tendermint::Message& message) const;

    /**
     * Signs and sends in this validator's name what no interceptor sees: for interceptors. Nothing
     * while the process is down.
     * @param to receiver
     * @param message as it shall leave
     */
    void SendPastInterceptor(uint32_t to, TendermintMessage message);

    /** @param server who; @param transition where it is now, and by which rule */
    typedef void (*TransitionCallback)(uint32_t server, const tendermint::Transition& transition);
    /** @param server who; @param commit the decision with its proof */
    typedef void (*DecisionCallback)(uint32_t server, const tendermint::Commit& commit);
    /** @param server who; @param height of the block; @param command in it */
    typedef void (*ApplyCallback)(uint32_t server, uint64_t height, const store::Command& command);
    /**
     * @param server who sends or receives
     * @param peer the other one
     * @param message as it is on the wire
     */
    typedef void (*MessageCallback)(uint32_t server,
                                    uint32_t peer,
                                    const TendermintMessage& message);
    /** @param core state after the step; @param update what the step asked for */
    typedef void (*StepCallback)(const tendermint::TendermintCore& core,
                                 const tendermint::Update& update);

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;

    /** What happened, before it is stamped with the time. */
    using Happening = decltype(tendermint::Event::what);

    /** What may leave once a write is durable. */
    struct Held
    {
        uint64_t ticket{0};
        std::vector<tendermint::Message> messages;
        uint64_t progress{0}; //!< as in ConsensusProgress
    };

    /** A client's request: client, session, number. */
    using RequestKey = std::tuple<uint32_t, uint64_t, uint64_t>;

    // tendermint-application.cc: life, steps of the core, what they ask for
    tendermint::Config MakeConfig() const;
    void Feed(Happening what);
    void CarryOut(const tendermint::Update& update);
    void TellStanding();
    void CountVotes(const tendermint::Commit& commit);
    void TellVotes(tendermint::Height next);

    // tendermint-application-persistence.cc: what is written, and what waits for that
    void Persist(const tendermint::Update& update);
    void Release();

    // tendermint-application-network.cc: what is sent and received
    void Say(tendermint::Message message);
    void HandlePacket(uint32_t from, Ptr<Packet> packet) override;
    void Receive(uint32_t from, const TendermintVotes& votes);
    void Receive(uint32_t from, const TendermintPart& part);
    void Receive(uint32_t from, const TendermintWant& want);
    void Broadcast(const TendermintMessage& message);
    void Send(uint32_t to, const TendermintMessage& message);

    // tendermint-application-evidence.cc: signatures, and who signs two things
    void Compare(uint32_t from, const tendermint::Message& message);
    void Report(const std::vector<evidence::Proof>& proofs);
    void CountRelayed(const evidence::AggregateVote& votes);

    // tendermint-application-relay.cc: what somebody lacks
    void LookForProgress();
    void Ask(uint32_t peer);
    void SendLacking(uint32_t to, const TendermintWant& want);

    // tendermint-application-clients.cc: commands, blocks of them, and answers
    void HandleRequest(uint32_t from, Ptr<Packet> packet);
    void MakeBlock(const tendermint::ValueRequest& request);
    void Decide(const tendermint::Commit& commit);
    void Apply(const TendermintBlockBytes& block);

    // Attributes
    Time m_proposeTimeout;
    Time m_prevoteTimeout;
    Time m_precommitTimeout;
    Time m_timeoutIncrement;
    Time m_commitDelay;
    bool m_skipNeedsQuorum{false};
    uint32_t m_blockSize{0};
    bool m_evidence{true};
    bool m_relay{true};
    Time m_relayInterval;

    std::vector<tendermint::Validator> m_validators;
    std::vector<uint32_t> m_peers; //!< all other validators
    InterceptorChain<TendermintInterceptor> m_interceptors;
    std::unique_ptr<TendermintStorage> m_storage; //!< survives a crash
    DeadlineTimer m_timer;                        //!< of the core
    DeadlineTimer m_lookout;                      //!< for progress

    // Lost in a crash
    std::unique_ptr<tendermint::TendermintCore> m_core;
    std::optional<evidence::TendermintProofFinder> m_proofFinder;
    std::deque<Happening> m_work; //!< not yet stepped
    uint64_t m_lastTicket{0};
    uint64_t m_writtenTicket{0};
    std::deque<Held> m_held;
    uint64_t m_durableProgress{0};
    ConsensusStanding m_standing; //!< as last told
    PrecommitTally m_tally;
    bool m_isCatchingUp{false}; //!< with a commit, which need not have all votes
    tendermint::Round m_decidedIn{0};
    EntryVotes m_decided; //!< the last height, while its votes still come in; otherwise 0
    TendermintBlockPool m_blocks;
    std::set<tendermint::ValueId> m_onDisk; //!< blocks of this height that are, or will be
    uint64_t m_applied{0};                  //!< commands
    Mempool m_mempool;
    std::set<RequestKey> m_waiting; //!< clients that wait for an answer from here
    std::size_t m_askNext{0};       //!< position in m_peers
    std::optional<std::tuple<tendermint::Height, tendermint::Round, tendermint::RoundStep>>
        m_lastSeen;       //!< where the core was at the last look
    std::string m_buffer; //!< of what arrives, reused

    TracedCallback<uint32_t, const tendermint::Transition&> m_transitionTrace;
    TracedValue<uint32_t> m_tracedRound{0}; //!< Round
    TracedCallback<uint32_t, const tendermint::Commit&> m_decisionTrace;
    TracedCallback<uint32_t, uint64_t, const store::Command&> m_applyTrace;
    TracedCallback<uint32_t, uint32_t, const TendermintMessage&> m_txTrace;
    TracedCallback<uint32_t, uint32_t, const TendermintMessage&> m_rxTrace;
    TracedCallback<const tendermint::TendermintCore&, const tendermint::Update&> m_stepTrace;
};

} // namespace ns3

#endif /* TENDERMINT_APPLICATION_H */
