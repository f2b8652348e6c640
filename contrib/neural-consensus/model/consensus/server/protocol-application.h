// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_APPLICATION_H
#define PROTOCOL_APPLICATION_H

#include "replica-application.h"
#include "stable-storage.h"

#include "ns3/consensus-protocol.h"

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <tuple>

namespace ns3
{

class AgreementCheck;
class ClientTable;
class NumberedTimers;
class ProtocolInterceptor;
struct LocatorMessage;

namespace plugin
{
struct RecordWrite;
struct StoredRecords;
} // namespace plugin

/**
 * A server that runs a user's ConsensusProtocol on its host's network, disk, clock and processor,
 * and serves the built-in clients. ProtocolHelper installs it.
 *
 * Attributes: ServerId, Port, SocketFactory, ElectionTimeoutMin, ElectionTimeoutMax,
 * HeartbeatInterval. Traces: Apply, Disagreement, Accusation, and those of ConsensusServer.
 */
class ProtocolApplication : public ReplicaApplication, private ProtocolHost
{
  public:
    static TypeId GetTypeId();

    ProtocolApplication();
    ~ProtocolApplication() override;

    /** What the servers of one cluster share. */
    struct Cluster
    {
        std::string protocol;                      //!< its registered name
        ProtocolFactory make;                      //!< makes it at each start
        std::vector<uint32_t> servers;             //!< their ids
        std::shared_ptr<AgreementCheck> agreement; //!< compares what they apply
        ProtocolProperties properties{};           //!< as they were registered
        /** Number of direct replies, which stands for the commits of a protocol without a log. */
        std::shared_ptr<uint64_t> replies{std::make_shared<uint64_t>(0)};
    };

    /**
     * Makes this a server of a cluster, before its start.
     * @throws std::invalid_argument if the protocol needs no server, or more than the cluster has
     */
    void Join(Cluster cluster);

    /** @return the name that RegisterProtocol() was given */
    const std::string& GetProtocolName() const;

    /** @return what the protocol has said of itself */
    const ProtocolProperties& GetProperties() const;

    /** @return how many servers a leader needs in this cluster */
    uint32_t GetQuorum() const;

    /** @return how many equal replies a client needs in this cluster */
    uint32_t GetEqualReplies() const;

    /** @return the ids of all servers of its cluster */
    const std::vector<uint32_t>& GetServers() const;

    /** @return the protocol of the present process; null while that is down */
    ConsensusProtocol* GetProtocol() const;

    /** Tells the protocol what a detector reports of a peer. */
    void TakeSuspicion(uint32_t peer, const Suspicion& suspicion);

    /** @param label of the detector whose suspicions it gets, for the results of the run */
    void SetDetectorLabel(std::string label);

    /** @return that label, or an empty one */
    const std::string& GetDetectorLabel() const;

    void Crash() override;
    void Restart() override;
    bool IsUp() const override;
    ConsensusProgress Progress() const override;
    void SetInterceptors(
        const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors) override;

    /** @return false, since only the protocol changes its leader */
    bool HandOver(uint32_t to) override;

    /** These do nothing, since the server signs nothing. */
    void TellPeer(uint32_t peer, evidence::Digest& digest) override;
    void ListenToPeer(uint32_t peer, const evidence::Digest& digest) override;

    /** A server has applied a client's command, at a position of the sequence. */
    typedef void (*ApplyCallback)(uint32_t server,
                                  uint64_t position,
                                  const store::Command& command);

    /** A server has applied another command than `other` did at the same position. */
    typedef void (*DisagreementCallback)(uint32_t server, uint32_t other, uint64_t position);

    /** A server has accused a peer of a lie, which is certain once `needed` servers have. */
    typedef void (*AccusationCallback)(uint32_t server, uint32_t peer, uint32_t needed);

  protected:
    void StartApplication() override;
    void DoDispose() override;
    void HandlePacket(uint32_t from, Ptr<Packet> packet) override;

  private:
    using Handler = std::function<void()>;
    using RequestId = std::tuple<uint32_t, uint64_t, uint64_t>; //!< client, session and number

    /** All that a crash destroys. */
    struct Process
    {
        std::unique_ptr<ConsensusProtocol> protocol;
        std::deque<Handler> handlers;       //!< that wait for the present one
        std::map<uint64_t, Handler> writes; //!< what follows each record under way, by its ticket
        std::set<RequestId> requests;       //!< whose clients wait for this server
        ConsensusStanding standing;         //!< as it was last traced
        uint64_t applied{0};                //!< number of commands
        uint64_t tracedCommit{0};
        bool hasCommittedInRole{false};
        bool hasBeenByzantine{false};          //!< so that its state may be wrong
        std::map<uint32_t, uint64_t> sessions; //!< by client, if that needs equal replies
        std::set<RequestId> takenWrites;       //!< without a log, to tell duplicates
        std::shared_ptr<ClientTable>
            clients; //!< to tell of a new leader; null unless a detector acts
    };

    void Run(Handler handler);
    void TraceProgress();
    void HandleWritten(uint64_t ticket);
    bool IsServer(uint32_t id) const;

    // protocol-application-clients.cc
    void HandleRequest(uint32_t client, Ptr<Packet> packet);
    bool AnswerAtOnce(const store::Command& command);
    void Answer(const store::Command& command, store::CommandResult result);
    void HandleProbe(uint32_t client, const LocatorMessage& probe);
    void AnnounceLeadership();
    void Announce(uint32_t client);

    // protocol-application-host.cc
    uint32_t Id() const override;
    const std::vector<uint32_t>& Servers() const override;
    Duration Now() const override;
    double Random() override;
    Duration ElectionTimeout() override;
    Duration HeartbeatInterval() const override;
    void Send(uint32_t to, std::string message) override;
    void SetTimer(uint64_t timer, Duration delay) override;
    void CancelTimer(uint64_t timer) override;
    void Store(std::string record, std::function<void()> then) override;
    void Apply(std::string_view bytes) override;
    void Reply(std::string_view bytes, std::string_view value) override;
    bool IsLying(std::string_view lie, uint32_t to) override;
    void Accuse(uint32_t peer) override;
    void CheckAgreement(uint64_t position, std::string_view command);

    // Attributes
    Time m_electionTimeoutMin;
    Time m_electionTimeoutMax;
    Time m_heartbeatInterval;

    Cluster m_shared;
    uint32_t m_quorum{1};
    uint32_t m_equalReplies{1};
    InterceptorChain<ProtocolInterceptor> m_interceptors;
    bool m_isByzantine{false}; //!< whether a fault has it lie now, if only in heartbeats
    std::string m_detectorLabel;
    std::unique_ptr<Process> m_process; //!< null while it is down
    std::unique_ptr<NumberedTimers> m_timers;
    std::unique_ptr<StableStorage<plugin::RecordWrite, plugin::StoredRecords>> m_storage;
    uint64_t m_lastTicket{0};

    TracedCallback<uint32_t, uint64_t, const store::Command&> m_applyTrace;
    TracedCallback<uint32_t, uint32_t, uint64_t> m_disagreementTrace;
    TracedCallback<uint32_t, uint32_t, uint32_t> m_accusationTrace;
};

} // namespace ns3

#endif /* PROTOCOL_APPLICATION_H */
