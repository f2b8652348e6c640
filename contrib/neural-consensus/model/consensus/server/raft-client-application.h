#ifndef RAFT_CLIENT_APPLICATION_H
#define RAFT_CLIENT_APPLICATION_H

#include "ns3/application.h"
#include "ns3/client-operation.h"
#include "ns3/event-id.h"
#include "ns3/message-transport.h"
#include "ns3/random-variable-stream.h"
#include "ns3/store-command.h"
#include "ns3/traced-callback.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

struct ClientReply;
struct LocatorMessage;
class LeaderFinder;
class ServerProbes;

/**
 * A client of the replicated key-value store, on any host. Open loop: operations start as
 * a Poisson process, whatever became of earlier ones. Closed loop: a fixed number of operations is
 * under way at any time, each followed by the next after a think time. The load of an open loop may
 * shift: from time to time its rate changes to a random multiple of the configured one.
 *
 * Written values are unique. The client opens a session first (dissertation 6.3), so that a request
 * that it repeats is applied once. A request goes to the server that was last known to lead; it is
 * sent again where a server refuses it or is silent for RetryTimeout (and twice as long as the last
 * answer took), follows redirects, and ends with an unknown outcome after Timeout.
 *
 * Servers that act on a detector announce a new leader. The client then sends all waiting requests
 * there at once, and from then on reports its round trips to all servers (doc/reference/raft.md).
 *
 * A client that shares its node with a server or an earlier client has the id of its host plus
 * 100000, a further one plus 200000, and so on.
 *
 * Tendermint has the same clients. The name stays, since options and Config::SetDefault() know
 * attributes by it, and ns-3 3.37 has no second name for a type.
 */
class RaftClientApplication : public Application
{
  public:
    /** @return the registered type. */
    static TypeId GetTypeId();

    RaftClientApplication();
    ~RaftClientApplication() override;

    /** @param servers ids of the servers to talk to */
    void SetServers(std::vector<uint32_t> servers);

    /** @param network its view of the servers' cluster, if that is not the HostNetwork of its node
     */
    void SetNetwork(Ptr<HostNetwork> network);

    /** @return whether it talks to the server on a node */
    bool IsClientOf(Ptr<Node> server) const;

    /**
     * Takes what StateMachine::Apply() returned for a command. There is no result if no answer came
     * within Timeout: then the command was applied once or not at all, or will be.
     */
    using ResultCallback = std::function<void(const std::optional<std::string>& result)>;

    /** Longest command that Propose() takes, in bytes: a datagram has to carry it. */
    static constexpr std::size_t MAX_COMMAND_BYTES = 60000;

    /**
     * Has the cluster apply a command to the user's state machine, at most once. It is no operation
     * of the key-value store, and so not in the trace source Operation.
     * @param command any bytes; before the start it waits for the start
     * @param done called once, unless the simulation ends first; may be empty
     * @throws std::invalid_argument if the command is too long
     */
    void Propose(std::string command, ResultCallback done = {});

    /** Ends all operations under way with an unknown outcome. */
    void GiveUp();

    /** The same, and stops the load. */
    void Finish();

    /** Begins one more operation of its load now, unless the client does not run. */
    void StartOperation();

    /**
     * Fixes the random streams of arrivals, of keys and kinds, and of shifts of the load.
     * @param stream first stream number
     * @return number of streams used
     */
    int64_t AssignStreams(int64_t stream);

    /** @param operation the operation that ended */
    typedef void (*OperationCallback)(const ClientOperation& operation);
    /** @param client host id; @param reason what was wrong */
    typedef void (*ComplaintCallback)(uint32_t client, const char* reason);

  protected:
    void DoDispose() override;

  private:
    /** An operation under way. */
    struct Pending
    {
        ClientOperation operation; //!< of a proposal, `value` is its command and then its result
        bool isProposal{false};
        ResultCallback done; //!< of a proposal
        uint64_t session{0}; //!< in which it was asked, 0 while it was not
        uint32_t leader{0};  //!< as far as the client knew when the operation began
        uint32_t first{0};   //!< server that was asked first
        Time begunAt;        //!< when that was
        uint32_t server{0};  //!< asked last
        Time askedAt;        //!< when that was
        EventId timeout;     //!< end of the operation
        EventId retry;       //!< the next try
        bool refused{false}; //!< by `server`: `retry` is a pause, not a wait for an answer
    };

    /** The last answer to a read, or to a write. */
    struct Answered
    {
        uint32_t server{0};
        uint64_t request{0};
        Time at;
        Time askedAt; //!< the last request that was answered at its first try
        Time took;    //!< by that one
    };

    void StartApplication() override;
    void StopApplication() override;

    uint32_t FindSlot() const;
    void Complain(const char* reason);

    // raft-client-application-load.cc
    void ScheduleArrival();
    void ScheduleShift();

    // raft-client-application-session.cc
    void Register();
    void HandleRegistration(uint32_t from, const ClientReply& reply);
    void HandleExpiry(Pending& pending);

    // raft-client-application-requests.cc
    void Begin(Pending pending);
    void Ask(uint64_t request);
    void Transmit(uint32_t server, const store::Command& command);
    void HandleReply(uint32_t from, Ptr<Packet> packet);
    void HandleRefusal(Pending& pending, const ClientReply& reply);
    Answered& LastAnswerLike(const Pending& pending);
    void Await(uint64_t request);
    void HandleSilence(uint64_t request);
    void HandleTimeout(uint64_t request);
    void End(uint64_t request);

    // raft-client-application-probes.cc
    void HandleLocator(uint32_t from, const LocatorMessage& message);
    void NoteWait(const Pending& pending);
    void ProbeServers();

    // Attributes
    uint32_t m_clientId{0};
    uint16_t m_port{9000};
    TypeId m_socketFactory;
    bool m_closedLoop{false};
    double m_rate{10.0};
    Time m_shiftInterval;
    double m_shiftFactor{4.0};
    uint32_t m_outstanding{1};
    Time m_thinkTime;
    Time m_timeout;
    Time m_retryTimeout;
    Time m_retryDelay;
    bool m_followRedirects{true};
    double m_writeRatio{0.5};
    uint32_t m_keys{16};
    uint32_t m_valueSize{16};

    std::vector<uint32_t> m_servers;
    Ptr<HostNetwork> m_network;
    std::unique_ptr<MessageTransport> m_transport;
    std::vector<Pending> m_early; //!< proposals from before the start
    Ptr<ExponentialRandomVariable> m_gap;
    Ptr<UniformRandomVariable> m_choice;
    Ptr<UniformRandomVariable> m_shift;
    std::map<uint64_t, Pending> m_pending;
    uint64_t m_lastRequest{0};
    Time m_answerTime; //!< that the last answer to an only try took
    Answered m_lastRead;
    Answered m_lastWrite;
    std::unique_ptr<LeaderFinder> m_finder; //!< from the start on
    std::unique_ptr<ServerProbes> m_probes; //!< from the first announcement on
    EventId m_nextProbes;
    uint64_t m_session{0};     //!< the latest one, 0 before the first
    uint32_t m_registrar{0};   //!< server asked last for a session
    bool m_registering{false}; //!< waits for a session; whichever try brings one
    EventId m_registration;    //!< the next try to open a session
    bool m_running{false};
    EventId m_arrival;
    double m_load{1.0}; //!< multiplies the rate since the last shift
    EventId m_nextShift;

    TracedCallback<const ClientOperation&> m_operationTrace;
    TracedCallback<uint32_t, const char*> m_malformedTrace;
};

} // namespace ns3

#endif /* RAFT_CLIENT_APPLICATION_H */
