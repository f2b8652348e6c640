// SPDX-License-Identifier: MIT
#ifndef CONSENSUS_PROTOCOL_H
#define CONSENSUS_PROTOCOL_H

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{

/** What a protocol says of itself to RegisterProtocol(). The defaults fit Raft and Paxos. */
struct ProtocolProperties
{
    /** Gives a number from 1 up to that of the servers. */
    using Count = std::function<uint32_t(uint32_t servers)>;

    /** How many servers a leader needs, with itself; a majority if this is empty. */
    Count quorum;

    /**
     * How many servers have to send a client the same reply: f + 1 where f may lie, and 1 if this
     * is empty. Above 1, clients send each request to all servers. The diagnosis needs as many
     * calls of ProtocolHost::Accuse().
     */
    Count equalReplies;

    /** Whether servers Apply() one sequence of commands. Otherwise they Reply() to requests. */
    bool hasLog{true};

    /** What ProtocolHost::IsLying() may be asked: "mute" is the fault `byzantine-mute`. */
    std::set<std::string> lies;
};

/** A client's read or write of the key-value store. */
struct KeyValueRequest
{
    uint32_t client{0};  //!< its id
    uint64_t number{0};  //!< among the requests of this client, from 1 on; a retry has the same
    bool isWrite{false}; //!< otherwise it is a read
    std::string key;     //!< to read or write
    std::string value;   //!< of a write; no other write has the same
};

/** @return what a command asks; nothing for any other, such as one that opens a session */
std::optional<KeyValueRequest> ReadRequest(std::string_view command);

/**
 * All that a server does for a user's protocol (doc/how-to/own-protocol.md). None of these
 * functions calls the protocol before its present handler has returned.
 */
class ProtocolHost
{
  public:
    using Duration = std::chrono::nanoseconds; //!< on the host's clock, which faults may skew

    virtual ~ProtocolHost() = default;

    /** @return the id of this server, from 1 on */
    virtual uint32_t Id() const = 0;

    /** @return the ids of all servers, with this one, in the same order on each */
    virtual const std::vector<uint32_t>& Servers() const = 0;

    /** @return the time on the host's monotonic clock */
    virtual Duration Now() const = 0;

    /** @return a number in [0, 1) that the seed of the run determines */
    virtual double Random() = 0;

    /** @return a new random time from the range of `--election-timeout` */
    virtual Duration ElectionTimeout() = 0;

    /** @return the attribute HeartbeatInterval of ProtocolApplication */
    virtual Duration HeartbeatInterval() const = 0;

    /**
     * Sends any bytes to a server. The network may lose, delay, repeat or reorder them. A message
     * to this server itself arrives after the present handler, and passes no network.
     * @throws std::invalid_argument if `to` is no server, or the transport cannot carry so much
     */
    virtual void Send(uint32_t to, std::string message) = 0;

    /** Has OnTimer() called once after a delay. This replaces a timer with the same number. */
    virtual void SetTimer(uint64_t timer, Duration delay) = 0;

    /** Stops a timer, if it runs. */
    virtual void CancelTimer(uint64_t timer) = 0;

    /**
     * Appends a record to the host's disk. A crash may lose the last records, but never a part of
     * one, and never one whose `then` was called.
     * @param record any bytes
     * @param then is called once this record and all earlier ones are durable; may be empty
     */
    virtual void Store(std::string record, std::function<void()> then) = 0;

    /**
     * Applies the next command that the servers have agreed on, and answers its client if that has
     * asked this server. All servers have to apply the same sequence, from its beginning after each
     * start. A request that is applied twice takes effect once. A cluster counts as down until its
     * leader has applied something, so each leader should begin with a no-op.
     * @param command as OnRequest() got it on any server; other bytes, such as none, are a no-op
     */
    virtual void Apply(std::string_view command) = 0;

    /**
     * Answers a request without Apply(), if its client waits for this server. A protocol without a
     * log does so, and a server that lies to a client.
     * @param command as OnRequest() got it
     * @param value that a read has found, which is empty for a missing key; a write ignores it
     */
    virtual void Reply(std::string_view command, std::string_view value);

    /**
     * Asks whether a fault makes this server lie now. Each `true` counts as a lie that was told, so
     * ask last, where nothing else keeps the server from telling it.
     * @param lie one of ProtocolProperties::lies
     * @param to the server that would be lied to; 0 for a lie to clients, or to all
     * @throws std::invalid_argument if the protocol has not named this lie
     */
    virtual bool IsLying([[maybe_unused]] std::string_view lie, [[maybe_unused]] uint32_t to = 0)
    {
        return false;
    }

    /**
     * Reports a peer that this server has caught lying. The diagnosis calls it byzantine once
     * ProtocolProperties::equalReplies servers have done so within 5 s. No server learns of it.
     * @throws std::invalid_argument if `peer` is no server
     */
    virtual void Accuse([[maybe_unused]] uint32_t peer)
    {
    }
};

/** Who leads, as far as one server knows. */
struct LeaderView
{
    uint32_t leader{0};      //!< id of a server, or 0 if none is known
    uint64_t term{0};        //!< ballot or view, which is higher for each later leader
    bool isCandidate{false}; //!< whether this server is trying to replace a leader
};

/** What the detector on a server reports of a peer. */
struct Suspicion
{
    bool isSuspected{false}; //!< false once the peer is trusted again
    /** healthy, pre-failure, crashed, byzantine, partitioned or slow; empty without classes */
    std::string failureClass;
};

/**
 * One server of a user's protocol, for RegisterProtocol(). Each start of the server's process makes
 * a new object, and a crash destroys it with its timers. Only what it has stored survives.
 */
class ConsensusProtocol
{
  public:
    virtual ~ConsensusProtocol() = default;

    /** The process starts. @param records that earlier starts have stored, in their order */
    virtual void OnStart(const std::vector<std::string>& records) = 0;

    /** Handles the bytes that a server has given to ProtocolHost::Send(). */
    virtual void OnMessage(uint32_t from, std::string_view message) = 0;

    /** Handles a timer of ProtocolHost::SetTimer() that has expired. */
    virtual void OnTimer(uint64_t timer) = 0;

    /**
     * Handles a client's read or write, which comes again if the client has had no answer in time.
     * Without a log, a write never comes again.
     * @param command to agree on, and then to give to ProtocolHost::Apply(); or see ReadRequest()
     * @return false to refuse it, which sends the client to the leader, or else to another server.
     * It means nothing to clients that need several equal replies, since they ask all servers.
     */
    virtual bool OnRequest(const std::string& command) = 0;

    /** With `--act-on`, handles a change in what that detector reports of a peer. */
    virtual void OnSuspicion(uint32_t /* peer */, const Suspicion& /* suspicion */)
    {
    }

    /** @return who leads; the server asks after each handler */
    virtual LeaderView WhoLeads() const = 0;
};

/** Makes the protocol of a server whose process starts. The host outlives it. */
using ProtocolFactory = std::function<std::unique_ptr<ConsensusProtocol>(ProtocolHost& host)>;

} // namespace ns3

#endif /* CONSENSUS_PROTOCOL_H */
