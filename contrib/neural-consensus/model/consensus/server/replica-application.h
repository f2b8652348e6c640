// SPDX-License-Identifier: MIT
#ifndef REPLICA_APPLICATION_H
#define REPLICA_APPLICATION_H

#include "evidence-exchange.h"
#include "raft-client-application.h"

#include "ns3/consensus-server.h"
#include "ns3/evidence-seal.h"
#include "ns3/key-value-store.h"
#include "ns3/message-transport.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/random-variable-stream.h"
#include "ns3/traced-callback.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{

struct ClientReply;

/**
 * What servers of all protocols have in common: a place in the cluster, a processor and a clock, a
 * transport for messages, a signature, and the key-value store that clients ask. A subclass has the
 * protocol, and registers the attributes ServerId, Port and SocketFactory and the trace sources
 * Rejected and Proof.
 */
class ReplicaApplication : public ConsensusServer, public EvidenceExchange
{
  public:
    ReplicaApplication();
    ~ReplicaApplication() override;

    uint32_t GetServerId() const override;

    /**
     * From its next start the server signs what it sends, after any interceptor, and looks for
     * proofs against its peers (doc/design/evidence.md).
     * @param signer its own
     * @param keys everybody's, for verification
     */
    void SetIdentity(evidence::Signer signer, std::shared_ptr<const evidence::KeyRing> keys);

    /** @return whether SetIdentity() was called */
    bool HasIdentity() const;

    /**
     * Has the server replicate the user's state, beside the key-value store. Call it before the
     * start, on all servers of the cluster.
     * @param machine of this server alone; each start of the process restores its present state,
     *        and then catches up with the cluster
     */
    void SetStateMachine(std::shared_ptr<store::StateMachine> machine);

    /**
     * Has the cluster apply a command to its state machines, at most once, whichever server leads.
     * A client on this node does so: see RaftClientApplication::Propose(). If this server is
     * down, or crashes before the answer, `done` gets no result.
     * @throws std::invalid_argument without a state machine, or if the command is too long
     */
    void Propose(std::string command, RaftClientApplication::ResultCallback done = {});

    /** @param cluster ids of all servers that may lead, for Propose(); the helpers set them */
    void SetCluster(std::vector<uint32_t> cluster);

    /** @return the key-value store, which a restart rebuilds from stable storage */
    const store::KeyValueStore& GetStore() const;

    /** @return number of packets that were no message */
    uint64_t GetMalformedCount() const;

    /**
     * Fixes the random stream.
     * @param stream first stream number
     * @return number of streams used
     */
    int64_t AssignStreams(int64_t stream);

  protected:
    /** Finds the node's clock and processor; a subclass then restarts. */
    void StartApplication() override;
    void DoDispose() override;

    /** A message arrived while the process runs. */
    virtual void HandlePacket(uint32_t from, Ptr<Packet> packet) = 0;

    /** Begins to listen, in a new life. @param sendBuffer as MessageTransport::Setup has it */
    void Listen(uint32_t sendBuffer = 0);

    /** Takes the store and the user's state machine back to where they began. */
    void ResetStore();

    /** @return whether the bytes were a snapshot of the store, which it now has the state of */
    bool RestoreStoreFrom(const std::string& snapshot);

    /** Drops a message, and says why. */
    void Complain(const char* reason);

    /** @return an answer to a client as it is sent */
    static Ptr<Packet> PacketOf(const ClientReply& reply);

    /** Counts a call that came up from transport or disk, as long as it lasts. */
    class Call
    {
      public:
        explicit Call(ReplicaApplication& server)
            : m_server(server)
        {
            ++m_server.m_calls;
        }

        ~Call()
        {
            --m_server.m_calls;
        }

        Call(const Call&) = delete;
        Call& operator=(const Call&) = delete;

      private:
        ReplicaApplication& m_server;
    };

    /** @return whether a trace source may be at work, so that the process can't die now */
    bool IsBusy() const;

    // Attributes
    uint32_t m_serverId{0};
    uint16_t m_port{9000};
    TypeId m_socketFactory;

    std::optional<evidence::Signer> m_signer; //!< none where servers don't sign
    std::shared_ptr<const evidence::KeyRing> m_keys;
    Ptr<UniformRandomVariable> m_random;
    Ptr<NodeClock> m_clock;
    Ptr<NodeCpu> m_cpu;
    std::unique_ptr<MessageTransport> m_transport; //!< lost in a crash
    store::KeyValueStore m_store;                  //!< likewise
    Time m_arrived;         //!< when the packet in HandlePacket() reached the host
    bool m_stepping{false}; //!< the core takes a step
    uint64_t m_life{0};     //!< counts starts, so that work queued before a crash is told apart

    TracedCallback<uint32_t, const char*> m_rejectedTrace;
    TracedCallback<uint32_t, const evidence::Proof&> m_proofTrace;

  private:
    void AddProposer();

    std::shared_ptr<store::StateMachine> m_machine; //!< the user's, or null
    std::string m_firstState;                       //!< of it
    std::vector<uint32_t> m_cluster;
    Ptr<RaftClientApplication> m_proposer; //!< from the first proposal on
    uint32_t m_calls{0};
    uint64_t m_malformed{0};
};

} // namespace ns3

#endif /* REPLICA_APPLICATION_H */
