/**
 * @file
 * A protocol of one's own: Multi-Paxos (Lamport, "Paxos Made Simple", 2001). The program is
 * consensus-scenario with two further values of --protocol; doc/how-to/own-protocol.md explains it.
 *
 *     a-protocol-of-your-own --fault=host-crash:node=leader,at=20s --act-on=neural
 *     a-protocol-of-your-own --protocol=broken-paxos --random-faults --duration=300s
 *
 * Servers agree on a command for each *slot* of a log. A candidate has a majority promise its
 * *ballot* for all slots at once (phase 1), and then leads: each command takes one round trip to a
 * majority (phase 2). Reads go through the log, too, and there are no snapshots.
 */

#include "ns3/bytes.h"
#include "ns3/consensus-programs.h"
#include "ns3/consensus-protocol.h"
#include "ns3/protocol-helper.h"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

using namespace ns3;

namespace
{

using Ballot = uint64_t; //!< no two servers use the same; 0 is none
using Slot = uint64_t;   //!< from 1 on

/**
 * How many slots may be open at once, or be repeated after a heartbeat. This keeps promises and
 * bursts of messages small, but no follower catches up with over 640 commands a second.
 */
constexpr Slot WINDOW = 64;

/** A longer promise is sent in parts, since a datagram has to carry each one. */
constexpr std::size_t MAX_PART_BYTES = 65000;

/** A command, and the ballot in which it was accepted. An empty command is a no-op. */
struct Proposal
{
    Ballot ballot{0};
    std::string command;
};

using Log = std::map<Slot, Proposal>;

enum class Type : uint8_t
{
    PREPARE,   //!< a candidate asks for promises
    PROMISE,   //!< the sender takes no lower ballot; `log` is a part of `slot` proposals in all
    ACCEPT,    //!< the leader proposes `log`
    ACCEPTED,  //!< the sender has all slots up to `slot` on its disk
    HEARTBEAT, //!< the leader lives, and has proposed all slots up to `slot`
    ALIVE      //!< answers a heartbeat with its `slot` and `beat`; `log` names the open slots here
};

/** What servers send. They store PROMISE and ACCEPT in the same form. */
struct Message
{
    Type type{};
    Ballot ballot{0};
    Slot applied{0}; //!< the sender has applied all slots up to this one
    Slot slot{0};
    Log log;
    uint64_t beat{0}; //!< counts a leader's heartbeats
};

std::string
Encode(const Message& message)
{
    std::string out;
    codec::WriteNumber(out, static_cast<uint8_t>(message.type));
    codec::WriteNumber(out, message.ballot);
    codec::WriteNumber(out, message.applied);
    codec::WriteNumber(out, message.slot);
    codec::WriteNumber(out, message.beat);
    for (const auto& [slot, proposal] : message.log)
    {
        codec::WriteNumber(out, slot);
        codec::WriteNumber(out, proposal.ballot);
        codec::WriteText(out, proposal.command);
    }
    return out;
}

/** @return nothing if the bytes are no message */
std::optional<Message>
Decode(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    Message message;
    message.type = static_cast<Type>(in.Number<uint8_t>());
    message.ballot = in.Number<Ballot>();
    message.applied = in.Number<Slot>();
    message.slot = in.Number<Slot>();
    message.beat = in.Number<uint64_t>();
    while (in.Ok() && !in.AtEnd())
    {
        Proposal& proposal = message.log[in.Number<Slot>()];
        proposal.ballot = in.Number<Ballot>();
        proposal.command = in.Text();
    }
    return in.Ok() ? std::optional(message) : std::nullopt;
}

/** One server, which is proposer, acceptor and learner. */
class Paxos : public ConsensusProtocol
{
  public:
    explicit Paxos(ProtocolHost& host)
        : m_host(host)
    {
    }

    /** Replays the disk. What was chosen in the meantime comes with the leader's heartbeats. */
    void OnStart(const std::vector<std::string>& records) override
    {
        Slot chosen = 0;
        for (const std::string& record : records)
        {
            const Message stored = Decode(record).value();
            m_promised = m_highestSeen = stored.ballot;
            chosen = std::max(chosen, stored.applied);
            for (const auto& [slot, proposal] : stored.log)
            {
                m_log[slot] = proposal;
            }
        }
        ApplyUpTo(chosen);
        Follow(0);
    }

    void OnMessage(uint32_t from, std::string_view bytes) override
    {
        const std::optional<Message> message = Decode(bytes);
        if (!message || message->ballot < m_promised)
        {
            return; // as promised
        }
        m_highestSeen = std::max(m_highestSeen, message->ballot);
        switch (message->type)
        {
        case Type::PREPARE:
            return OnPrepare(from, *message);
        case Type::PROMISE:
            return OnPromise(from, *message);
        case Type::ACCEPT:
            return OnAccept(from, *message);
        case Type::ACCEPTED:
            return OnAccepted(from, *message);
        case Type::HEARTBEAT:
            return OnHeartbeat(from, *message);
        case Type::ALIVE:
            return OnAlive(from, *message);
        }
    }

    void OnTimer(uint64_t timer) override
    {
        if (timer == ELECTION_TIMER)
        {
            Campaign();
        }
        else
        {
            SendHeartbeats();
        }
    }

    bool OnRequest(const std::string& command) override
    {
        if (m_role != Role::LEADER || LastSlot() >= m_applied + WINDOW)
        {
            return false;
        }
        Propose(LastSlot() + 1, command);
        return true;
    }

    /** The first server that is still trusted replaces a suspected leader, without a timeout. */
    void OnSuspicion(uint32_t peer, const Suspicion& suspicion) override
    {
        m_isSuspected[peer] = suspicion.isSuspected;
        std::vector<uint32_t> trusted;
        for (const uint32_t server : m_host.Servers())
        {
            if (!m_isSuspected[server])
            {
                trusted.push_back(server);
            }
        }
        // A server that suspects a majority is probably cut off itself.
        if (m_isSuspected[m_leader] && trusted.size() >= Majority() && trusted[0] == m_host.Id())
        {
            Campaign();
        }
    }

    LeaderView WhoLeads() const override
    {
        return {m_leader, m_promised, m_role == Role::CANDIDATE};
    }

  protected:
    /** The rule that makes Paxos safe: a new leader keeps the command with the highest ballot. */
    virtual void Recover(Proposal& known, const Proposal& reported) const
    {
        if (reported.ballot > known.ballot)
        {
            known = reported;
        }
    }

  private:
    enum class Role : uint8_t
    {
        FOLLOWER,
        CANDIDATE,
        LEADER
    };

    static constexpr uint64_t ELECTION_TIMER = 1;
    static constexpr uint64_t HEARTBEAT_TIMER = 2;

    // The proposer. While it is candidate or leader, its ballot is the one that it has promised.

    void Campaign()
    {
        Follow(0); // whose timer starts the next attempt
        m_role = Role::CANDIDATE;
        m_promised = m_highestSeen = OwnBallotAbove(m_highestSeen);
        m_promisers.clear();
        m_reported.clear();
        m_recovered = LogAfter(m_applied);
        // The disk comes first, so that no ballot is used again after a restart.
        Store(Say(Type::PROMISE), [this, ballot = m_promised] {
            if (m_role == Role::CANDIDATE && m_promised == ballot)
            {
                SendToPeers(Say(Type::PREPARE));
                OnPromise(m_host.Id(), Say(Type::PROMISE));
            }
        });
    }

    void OnPromise(uint32_t from, const Message& promise)
    {
        if (m_role != Role::CANDIDATE || promise.ballot != m_promised)
        {
            return;
        }
        for (const auto& [slot, reported] : promise.log)
        {
            Recover(m_recovered[slot], reported);
            m_reported[from].insert(slot);
        }
        if (m_reported[from].size() == promise.slot)
        {
            m_promisers.insert(from);
        }
        if (m_promisers.size() >= Majority())
        {
            Lead();
        }
    }

    /** Proposes again all that may have been chosen, with no-ops in the gaps and at the end. */
    void Lead()
    {
        m_role = Role::LEADER;
        m_leader = m_host.Id();
        m_acceptedBy.clear();
        m_host.CancelTimer(ELECTION_TIMER);
        const Slot last = m_recovered.empty() ? m_applied : m_recovered.rbegin()->first;
        for (Slot slot = m_applied + 1; slot <= last + 1; ++slot)
        {
            Propose(slot, m_recovered[slot].command);
        }
        SendHeartbeats();
    }

    void Propose(Slot slot, const std::string& command)
    {
        const Message accept = AcceptOf(slot, command);
        SendToPeers(accept);
        Accept(m_host.Id(), accept.log);
    }

    /** A slot is chosen once a majority has accepted it. */
    void OnAccepted(uint32_t from, const Message& accepted)
    {
        if (m_role != Role::LEADER || accepted.ballot != m_promised)
        {
            return;
        }
        m_acceptedBy[from] = std::max(m_acceptedBy[from], accepted.slot);
        std::vector<Slot> slots;
        for (const uint32_t server : m_host.Servers())
        {
            slots.push_back(m_acceptedBy[server]);
        }
        std::sort(slots.begin(), slots.end(), std::greater<>());
        ApplyUpTo(slots[Majority() - 1]);
    }

    void SendHeartbeats()
    {
        Message heartbeat = Say(Type::HEARTBEAT, LastSlot());
        heartbeat.beat = ++m_beat;
        SendToPeers(heartbeat);
        m_host.SetTimer(HEARTBEAT_TIMER, m_host.HeartbeatInterval());
    }

    /** Repeats what a follower lacks, unless that is on its way. This mends losses and restarts. */
    void OnAlive(uint32_t from, const Message& alive)
    {
        if (m_role != Role::LEADER || alive.ballot != m_promised ||
            alive.beat <= m_repeatedIn[from])
        {
            return;
        }
        const Slot known = std::max(m_acceptedBy[from], alive.applied);
        for (Slot slot = known + 1; slot <= std::min(alive.slot, known + WINDOW); ++slot)
        {
            if (slot == known + 1 ||
                !alive.log.contains(slot)) // the first one's answer may be lost
            {
                m_host.Send(from, Encode(AcceptOf(slot, m_log.at(slot).command)));
                m_repeatedIn[from] = m_beat;
            }
        }
    }

    // The acceptor. It answers only once its disk has what it answers.

    void OnPrepare(uint32_t from, const Message& prepare)
    {
        if (prepare.applied + WINDOW < m_applied)
        {
            // That candidate is too far behind. It follows again only under a higher ballot.
            if (m_role == Role::LEADER)
            {
                Campaign();
            }
            return;
        }
        m_promised = prepare.ballot;
        Follow(0);
        Store(Say(Type::PROMISE), [this, from, parts = PromiseOf(LogAfter(prepare.applied))] {
            for (const Message& part : parts)
            {
                m_host.Send(from, Encode(part));
            }
        });
    }

    /** @return the parts of a promise that reports all that the candidate may lack */
    std::vector<Message> PromiseOf(const Log& log) const
    {
        std::vector<Message> parts{Say(Type::PROMISE, log.size())};
        for (const auto& entry : log)
        {
            parts.back().log.insert(entry);
            if (Encode(parts.back()).size() > MAX_PART_BYTES)
            {
                parts.back().log.erase(entry.first);
                parts.emplace_back(Say(Type::PROMISE, log.size())).log.insert(entry);
            }
        }
        return parts;
    }

    void OnAccept(uint32_t from, const Message& accept)
    {
        HearLeader(from, accept);
        if (!accept.log.empty() && accept.log.rbegin()->first <= m_applied + WINDOW)
        {
            Accept(from, accept.log);
        }
    }

    void Accept(uint32_t leader, const Log& proposals)
    {
        for (const auto& [slot, proposal] : proposals)
        {
            m_log[slot] = proposal;
        }
        Message record = Say(Type::ACCEPT);
        record.log = proposals;
        Store(record, [this, leader, accepted = Say(Type::ACCEPTED, AcceptedWithoutGap())] {
            m_host.Send(leader, Encode(accepted));
        });
    }

    void OnHeartbeat(uint32_t from, const Message& heartbeat)
    {
        HearLeader(from, heartbeat);
        Message alive = Say(Type::ALIVE, heartbeat.slot);
        alive.beat = heartbeat.beat;
        for (auto open = m_log.upper_bound(m_applied); open != m_log.end(); ++open)
        {
            if (open->second.ballot == m_promised)
            {
                alive.log[open->first] = {};
            }
        }
        m_host.Send(from, Encode(alive));
    }

    /** @param leader 0 if none is known */
    void Follow(uint32_t leader)
    {
        m_role = Role::FOLLOWER;
        m_leader = leader;
        m_host.CancelTimer(HEARTBEAT_TIMER);
        m_host.SetTimer(ELECTION_TIMER, m_host.ElectionTimeout());
    }

    // The learner

    /** What this leader has both proposed and applied is chosen. Other ballots' commands may not
     * be. */
    void HearLeader(uint32_t leader, const Message& message)
    {
        m_promised = message.ballot;
        Follow(leader);
        ApplyUpTo(std::min(message.applied, AcceptedWithoutGap()));
    }

    void ApplyUpTo(Slot chosen)
    {
        while (m_applied < chosen)
        {
            m_host.Apply(m_log.at(++m_applied).command);
        }
    }

    // The log

    /** @return the slot up to which all are applied, or accepted in the present ballot */
    Slot AcceptedWithoutGap() const
    {
        Slot slot = m_applied;
        while (m_log.count(slot + 1) > 0 && m_log.at(slot + 1).ballot == m_promised)
        {
            ++slot;
        }
        return slot;
    }

    Slot LastSlot() const
    {
        return m_log.empty() ? 0 : m_log.rbegin()->first;
    }

    Log LogAfter(Slot slot) const
    {
        return {m_log.upper_bound(slot), m_log.end()};
    }

    // The cluster and its messages

    std::size_t Majority() const
    {
        return m_host.Servers().size() / 2 + 1;
    }

    /** Of n servers, the i-th owns the ballots n + i, 2n + i, and so on. */
    Ballot OwnBallotAbove(Ballot ballot) const
    {
        const std::vector<uint32_t>& servers = m_host.Servers();
        const auto place = std::find(servers.begin(), servers.end(), m_host.Id()) - servers.begin();
        return (ballot / servers.size() + 1) * servers.size() + place;
    }

    Message Say(Type type, Slot slot = 0) const
    {
        return {type, m_promised, m_applied, slot, {}};
    }

    Message AcceptOf(Slot slot, const std::string& command) const
    {
        Message accept = Say(Type::ACCEPT);
        accept.log[slot] = {m_promised, command};
        return accept;
    }

    void SendToPeers(const Message& message)
    {
        for (const uint32_t server : m_host.Servers())
        {
            if (server != m_host.Id())
            {
                m_host.Send(server, Encode(message));
            }
        }
    }

    void Store(const Message& record, std::function<void()> then)
    {
        m_host.Store(Encode(record), std::move(then));
    }

    ProtocolHost& m_host;

    // What the disk brings back
    Ballot m_promised{0};
    Log m_log;
    Slot m_applied{0};

    Role m_role{Role::FOLLOWER};
    uint32_t m_leader{0};
    Ballot m_highestSeen{0};
    std::map<uint32_t, bool> m_isSuspected;

    // Of a candidate
    std::set<uint32_t> m_promisers;                //!< whose promises are complete
    std::map<uint32_t, std::set<Slot>> m_reported; //!< by server, in the parts so far
    Log m_recovered;

    // Of a leader
    std::map<uint32_t, Slot> m_acceptedBy;     //!< by server, the last slot of its ACCEPTED
    uint64_t m_beat{0};                        //!< of the last heartbeat
    std::map<uint32_t, uint64_t> m_repeatedIn; //!< by server, the beat of the last repetition
};

/** Breaks one rule on purpose: a new leader ignores the commands that others have accepted. */
class BrokenPaxos : public Paxos
{
  public:
    using Paxos::Paxos;

  protected:
    void Recover(Proposal& /* known */, const Proposal& /* reported */) const override
    {
    }
};

} // namespace

int
main(int argc, char* argv[])
{
    RegisterProtocol<Paxos>("paxos");
    RegisterProtocol<BrokenPaxos>("broken-paxos");
    return ConsensusScenarioMain(argc, argv);
}
