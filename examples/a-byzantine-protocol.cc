// SPDX-License-Identifier: MIT
/**
 * @file
 * A byzantine protocol of one's own: PBFT (Castro and Liskov, "Practical Byzantine Fault
 * Tolerance", 1999). The program is consensus-scenario with two further values of --protocol,
 * pbft and broken-pbft; doc/how-to/own-protocol.md explains it.
 *
 *     a-byzantine-protocol --nodes=4 --fault=byzantine-equivocating@20s:node=leader
 *     a-byzantine-protocol --nodes=7 --detector=neural --random-faults --duration=300s
 *
 * Of 3f + 1 servers, f may lie. The *primary* of a *view* gives each command a *sequence number*.
 * All servers then vote twice, to prepare and to commit it, and execute it. A client believes f + 1
 * equal replies. If nothing is executed for a while, the next server in turn becomes the primary.
 *
 * It leaves out:
 * - Signatures. A PREPARE would carry the primary's signed PRE_PREPARE, and a view change its
 *   certificates. Here they are believed, and none of the lies below forges them.
 * - Snapshots. A checkpoint is only a number, and a server that lags fetches each command.
 * - A timer for each request. So a primary that ignores one client is not replaced.
 * - Batches, and reads that bypass the log.
 * - View changes in several parts. They carry commands, so values over 900 bytes may need
 *   --transport=tcp.
 */

#include "ns3/bytes.h"
#include "ns3/consensus-programs.h"
#include "ns3/consensus-protocol.h"
#include "ns3/protocol-helper.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

using namespace ns3;

namespace
{

using View = uint64_t;     //!< from 0 on
using Sequence = uint64_t; //!< from 1 on

constexpr Sequence WINDOW = 64;  //!< how far commands may be ahead of the stable checkpoint
constexpr Sequence REPEATED = 8; //!< for how many commands votes are sent again at once

/** @return f, the number of servers that may lie */
uint32_t
Tolerated(uint32_t servers)
{
    return (servers - 1) / 3;
}

/** @return so many that any two such groups share an honest server: 2f + 1 of 3f + 1 */
uint32_t
Quorum(uint32_t servers)
{
    return (servers + Tolerated(servers)) / 2 + 1;
}

/** A command, and the view in which it was proposed. An empty command is a no-op. */
struct Proposal
{
    View view{0};
    std::string command;
};

using Log = std::map<Sequence, Proposal>;

enum class Type : uint8_t
{
    PRE_PREPARE, //!< the primary proposes `log`
    PREPARE,     //!< the sender has accepted the proposal with this digest
    COMMIT,      //!< the sender knows that a quorum has accepted it
    EXECUTED,    //!< the sender has executed `log`
    STATUS,      //!< the sender wants `view`, and has executed all up to `sequence`
    VIEW_CHANGE, //!< the sender has left all earlier views; `log` has what it has prepared
    NEW_VIEW     //!< the primary begins its view with `log`
};

/** What servers send and store. A stored COMMIT has the command in its `log`. */
struct Message
{
    Type type{};
    View view{0};
    Sequence sequence{0};
    uint64_t digest{0}; //!< of a vote
    Sequence stable{0}; //!< the sender's checkpoint; not in votes and STATUS
    Log log{};
};

std::string
Encode(const Message& message)
{
    std::string out;
    codec::WriteNumber(out, static_cast<uint8_t>(message.type));
    codec::WriteNumber(out, message.view);
    codec::WriteNumber(out, message.sequence);
    codec::WriteNumber(out, message.digest);
    codec::WriteNumber(out, message.stable);
    for (const auto& [sequence, proposal] : message.log)
    {
        codec::WriteNumber(out, sequence);
        codec::WriteNumber(out, proposal.view);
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
    message.view = in.Number<View>();
    message.sequence = in.Number<Sequence>();
    message.digest = in.Number<uint64_t>();
    message.stable = in.Number<Sequence>();
    while (in.Ok() && !in.AtEnd())
    {
        Proposal& proposal = message.log[in.Number<Sequence>()];
        proposal.view = in.Number<View>();
        proposal.command = in.Text();
    }
    return in.Ok() ? std::optional(message) : std::nullopt;
}

/** Stands for a cryptographic hash. */
uint64_t
Digest(const std::string& command)
{
    return std::hash<std::string>()(command);
}

/** A number from each server, such as the digest that it has voted for. */
using Votes = std::map<uint32_t, uint64_t>;

std::size_t
CountOf(const Votes& votes, uint64_t digest)
{
    return std::count_if(votes.begin(), votes.end(), [digest](const auto& vote) {
        return vote.second == digest;
    });
}

/** @return the highest number that so many servers have reached */
uint64_t
ReachedBy(const Votes& votes, std::size_t servers)
{
    std::vector<uint64_t> numbers(servers, 0);
    for (const auto& [server, number] : votes)
    {
        numbers.push_back(number);
    }
    std::sort(numbers.begin(), numbers.end(), std::greater<>());
    return numbers[servers - 1];
}

class Pbft : public ConsensusProtocol
{
  public:
    explicit Pbft(ProtocolHost& host)
        : Pbft(host, Quorum(host.Servers().size()))
    {
    }

    Pbft(ProtocolHost& host, std::size_t quorum)
        : m_host(host),
          m_quorum(quorum),
          m_oneHonest(Tolerated(host.Servers().size()) + 1)
    {
    }

    void OnStart(const std::vector<std::string>& records) override
    {
        for (const std::string& bytes : records)
        {
            Take(Decode(bytes).value());
        }
        for (const std::string& bytes : records)
        {
            OnDurable(Decode(bytes).value()); // which repeats only what is still open
        }
        Tick();
    }

    void OnMessage(uint32_t from, std::string_view bytes) override
    {
        const std::optional<Message> message = Decode(bytes);
        if (!message)
        {
            return;
        }
        switch (message->type)
        {
        case Type::PRE_PREPARE:
            return OnPrePrepare(from, *message);
        case Type::PREPARE:
        case Type::COMMIT:
            return OnVote(from, *message);
        case Type::EXECUTED:
            return OnExecuted(from, *message);
        case Type::STATUS:
            return OnStatus(from, *message);
        case Type::VIEW_CHANGE:
            return OnViewChange(from, *message);
        case Type::NEW_VIEW:
            return OnNewView(from, *message);
        }
    }

    void OnTimer(uint64_t timer) override
    {
        if (timer == TICK_TIMER)
        {
            Tick();
            return;
        }
        m_hasTimedOut = true;
        SendStatus();
    }

    /** Clients send each request to all servers, which answer when they execute it. */
    bool OnRequest(const std::string& command) override
    {
        if (ReadRequest(command) && m_host.IsLying("false-replies"))
        {
            m_host.Reply(command, "forged");
        }
        return Propose(command);
    }

    void OnSuspicion(uint32_t peer, const Suspicion& suspicion) override
    {
        m_isSuspected[peer] = suspicion.isSuspected;
        SendStatus();
    }

    LeaderView WhoLeads() const override
    {
        return {m_isActive ? Primary() : 0, m_view + 1, !m_isActive};
    }

  private:
    static constexpr uint64_t TICK_TIMER = 1;
    static constexpr uint64_t VIEW_TIMER = 2;

    /** What is known of one sequence number in the present view. */
    struct Slot
    {
        std::optional<std::string> command; //!< that this server has accepted
        bool isPrepared{false};
        std::vector<Type> durableVotes; //!< its own, which it may send
        Votes prepares;                 //!< the primary's PRE_PREPARE counts as one
        Votes commits;
    };

    // The normal case (section 4.2)

    bool Propose(const std::string& command)
    {
        if (!IsPrimary() || m_lastProposed >= m_stable + WINDOW)
        {
            return false;
        }
        Record(About(Type::PRE_PREPARE, m_lastProposed + 1, command));
        return true;
    }

    void OnPrePrepare(uint32_t from, const Message& proposal)
    {
        const Sequence sequence = proposal.sequence;
        if (m_isActive && proposal.view == m_view && from == Primary() && sequence > m_stable &&
            sequence <= m_stable + WINDOW && proposal.log.count(sequence) > 0 &&
            !m_slots[sequence].command)
        {
            Record(About(Type::PRE_PREPARE, sequence, proposal.log.at(sequence).command));
        }
    }

    void OnVote(uint32_t from, const Message& vote)
    {
        if (vote.view != m_view || vote.sequence <= std::min(m_stable, LastExecuted()))
        {
            return;
        }
        Slot& slot = m_slots[vote.sequence];
        (vote.type == Type::PREPARE ? slot.prepares : slot.commits).emplace(from, vote.digest);
        if (!slot.command)
        {
            return;
        }
        const std::string command = *slot.command;
        const std::size_t prepares = CountOf(slot.prepares, Digest(command));
        if (prepares < slot.prepares.size())
        {
            CatchPrimary(); // which has signed two commands for one sequence number
        }
        // What an earlier view has decided needs no new quorum, and others may need this vote.
        const bool isDecided =
            vote.sequence <= LastExecuted() && m_executed[vote.sequence - 1] == command;
        const bool isCommitted = CountOf(slot.commits, Digest(command)) >= m_quorum;
        if (!slot.isPrepared && (prepares >= m_quorum || isDecided))
        {
            Record(About(Type::COMMIT, vote.sequence, command));
        }
        if (isCommitted)
        {
            Decide(vote.sequence, command);
        }
    }

    /** The primary's PREPARE for the others is its PRE_PREPARE. */
    void SendVote(uint32_t to, Type vote, Sequence sequence, const std::string& command)
    {
        if (vote == Type::PREPARE && IsPrimary() && to != m_host.Id())
        {
            const bool lies = m_host.IsLying("equivocating", to);
            Send(to, About(Type::PRE_PREPARE, sequence, lies ? "another no-op" : command));
            return;
        }
        Send(to, {vote, m_view, sequence, Digest(command)});
    }

    void Decide(Sequence sequence, const std::string& command)
    {
        if (sequence > LastExecuted())
        {
            m_decided.emplace(sequence, command);
        }
        while (const auto next = m_decided.extract(LastExecuted() + 1))
        {
            Record(About(Type::EXECUTED, next.key(), next.mapped()));
            if (m_isActive)
            {
                m_failedViews = 0;
                RestartViewTimer();
            }
        }
    }

    // Checkpoints (section 4.3), and the repair of losses

    /** An idle primary proposes no-ops, so backups can expect progress at all times. */
    void Tick()
    {
        m_host.SetTimer(TICK_TIMER, m_host.HeartbeatInterval());
        SendStatus();
        if (!m_isActive && m_announcement)
        {
            SendToAll(*m_announcement);
        }
        if (m_lastProposed <= m_executedAtTick)
        {
            Propose("");
        }
        m_executedAtTick = LastExecuted();
    }

    void SendStatus()
    {
        const bool wantsChange =
            !m_awaitsQuorum && (m_hasTimedOut || m_hasCaughtPrimary || m_isSuspected[Primary()]);
        SendToAll({Type::STATUS, m_view + (wantsChange ? 1 : 0), m_executedOnDisk});
    }

    void OnStatus(uint32_t from, const Message& status)
    {
        if (std::exchange(m_executedBy[from], status.sequence) == status.sequence)
        {
            Repeat(from, status.sequence + 1);
        }
        // Of a quorum that has executed a command, f + 1 are honest and can pass it on.
        AdvanceCheckpoint(ReachedBy(m_executedBy, m_quorum));
        OnWish(from, status.view);
    }

    /** Sends a server that makes no progress what it may have missed. */
    void Repeat(uint32_t to, Sequence first)
    {
        for (Sequence each = first; each <= LastExecuted() && each < first + WINDOW; ++each)
        {
            Send(to, About(Type::EXECUTED, each, m_executed[each - 1]));
        }
        const auto end = m_slots.lower_bound(first + REPEATED);
        for (auto slot = m_slots.lower_bound(first); slot != end; ++slot)
        {
            for (const Type vote : slot->second.durableVotes)
            {
                SendVote(to, vote, slot->first, slot->second.command.value_or(""));
            }
        }
    }

    void OnExecuted(uint32_t from, const Message& message)
    {
        for (const auto& [sequence, proposal] : message.log)
        {
            if (sequence > LastExecuted())
            {
                Votes& witnesses = m_witnesses[sequence];
                witnesses[from] = Digest(proposal.command);
                if (CountOf(witnesses, Digest(proposal.command)) >= m_oneHonest)
                {
                    Decide(sequence, proposal.command);
                }
            }
        }
    }

    void AdvanceCheckpoint(Sequence stable)
    {
        m_stable = std::max(m_stable, stable);
        m_prepared.erase(m_prepared.begin(), m_prepared.upper_bound(m_stable));
        m_slots.erase(m_slots.begin(), m_slots.upper_bound(std::min(m_stable, LastExecuted())));
    }

    // View changes (section 4.4)

    /** A silent primary may be slow or cut off, so only one that equivocates is accused. */
    void CatchPrimary()
    {
        if (!IsPrimary() && !std::exchange(m_hasCaughtPrimary, true))
        {
            m_host.Accuse(Primary());
            SendStatus();
        }
    }

    /**
     * A server leaves its view once f + 1 want a later one (section 4.5.2). Unlike in the paper,
     * its own timeout is only such a wish, so a server that was cut off can still vote afterwards.
     *
     * The timer of a view starts only once a quorum has reached it. Otherwise f + 1 servers would
     * run through the views alone, and the others would need as long to catch up.
     */
    void OnWish(uint32_t from, View wanted)
    {
        m_wishes[from] = wanted;
        if (const View view = ReachedBy(m_wishes, m_oneHonest); view > m_view)
        {
            Record({Type::VIEW_CHANGE, view, 0, 0, m_stable, m_prepared});
            ++m_failedViews;
            m_awaitsQuorum = true;
            SendStatus();
        }
        if (m_awaitsQuorum && ReachedBy(m_wishes, m_quorum) >= m_view)
        {
            RestartViewTimer();
            SendStatus();
        }
    }

    void OnViewChange(uint32_t from, const Message& change)
    {
        m_viewChanges[from] = change;
        OnWish(from, change.view);
        if (change.view != m_view || Primary() != m_host.Id())
        {
            return;
        }
        if (!m_isActive)
        {
            BeginViewIfAgreed();
        }
        else if (m_announcement && m_announcement->type == Type::NEW_VIEW)
        {
            Send(from, *m_announcement); // which the sender has missed
        }
    }

    /** The rule that makes PBFT safe: the new primary keeps what was prepared in the latest view.
     */
    void BeginViewIfAgreed()
    {
        Message next{Type::NEW_VIEW, m_view};
        std::size_t senders = 0;
        Log prepared;
        for (const auto& [server, change] : m_viewChanges)
        {
            if (change.view != m_view)
            {
                continue;
            }
            ++senders;
            next.stable = std::max(next.stable, change.stable);
            for (const auto& [sequence, proposal] : change.log)
            {
                Proposal& known = prepared.try_emplace(sequence, proposal).first->second;
                known = proposal.view > known.view ? proposal : known;
            }
        }
        if (senders < m_quorum)
        {
            return;
        }
        // No-ops fill the gaps, and one follows at the end.
        const Sequence last =
            std::max(next.stable, prepared.empty() ? 0 : prepared.rbegin()->first);
        for (Sequence sequence = next.stable + 1; sequence <= last + 1; ++sequence)
        {
            next.log[sequence] = {m_view, prepared[sequence].command};
        }
        Record(next);
    }

    void OnNewView(uint32_t from, const Message& next)
    {
        if (!m_isActive && next.view == m_view && from == Primary())
        {
            Record(next);
            RestartViewTimer();
        }
    }

    /** The timeout doubles with each further view that executes nothing, up to eight times. */
    void RestartViewTimer()
    {
        m_awaitsQuorum = m_hasTimedOut = false;
        const int doublings = std::clamp(m_failedViews - 1, 0, 3);
        m_host.SetTimer(VIEW_TIMER, m_host.ElectionTimeout() * (1 << doublings));
    }

    // The disk. Each step that binds this server is a record, which OnStart() takes again.

    /** Takes a step at once, and tells the others once no restart can undo it. */
    void Record(const Message& record)
    {
        Take(record);
        m_host.Store(Encode(record), [this, record] { OnDurable(record); });
    }

    void Take(const Message& record)
    {
        AdvanceCheckpoint(record.stable);
        if (record.type == Type::VIEW_CHANGE)
        {
            m_view = record.view;
            m_isActive = m_hasCaughtPrimary = false;
            m_lastProposed = 0;
            m_slots.clear();
            m_announcement.reset();
            return;
        }
        m_isActive = m_isActive || record.type == Type::NEW_VIEW;
        for (const auto& [sequence, proposal] : record.log)
        {
            if (record.type == Type::EXECUTED)
            {
                m_executed.push_back(proposal.command);
                m_witnesses.erase(sequence);
                m_host.Apply(proposal.command);
            }
            else if (record.type == Type::COMMIT)
            {
                m_slots[sequence].isPrepared = true;
                m_prepared[sequence] = proposal;
            }
            else
            {
                m_slots[sequence].command = proposal.command;
                m_slots[sequence].prepares[Primary()] = Digest(proposal.command);
                m_lastProposed = std::max(m_lastProposed, sequence);
            }
        }
    }

    void OnDurable(const Message& record)
    {
        if (record.type == Type::EXECUTED)
        {
            m_executedOnDisk = record.sequence;
        }
        if (record.type == Type::EXECUTED || record.view != m_view)
        {
            return;
        }
        if (record.type == Type::VIEW_CHANGE || (record.type == Type::NEW_VIEW && IsPrimary()))
        {
            SendToAll(m_announcement.emplace(record));
        }
        for (const auto& [sequence, proposal] : record.log)
        {
            const auto slot = m_slots.find(sequence);
            if (slot == m_slots.end() || record.type == Type::VIEW_CHANGE)
            {
                continue;
            }
            const Type vote = record.type == Type::COMMIT ? Type::COMMIT : Type::PREPARE;
            slot->second.durableVotes.push_back(vote);
            for (const uint32_t server : m_host.Servers())
            {
                SendVote(server, vote, sequence, proposal.command);
            }
        }
    }

    // The cluster and its messages

    uint32_t Primary() const
    {
        return m_host.Servers()[m_view % m_host.Servers().size()];
    }

    bool IsPrimary() const
    {
        return m_isActive && Primary() == m_host.Id();
    }

    Sequence LastExecuted() const
    {
        return m_executed.size();
    }

    /** @return a message with one command */
    Message About(Type type, Sequence sequence, const std::string& command) const
    {
        return {type, m_view, sequence, 0, m_stable, {{sequence, {m_view, command}}}};
    }

    void Send(uint32_t to, const Message& message)
    {
        if (to == m_host.Id() || !m_host.IsLying("mute", to))
        {
            m_host.Send(to, Encode(message));
        }
    }

    void SendToAll(const Message& message)
    {
        for (const uint32_t server : m_host.Servers())
        {
            Send(server, message);
        }
    }

    ProtocolHost& m_host;
    const std::size_t m_quorum;
    const std::size_t m_oneHonest; //!< f + 1

    // What the disk brings back
    View m_view{0};
    bool m_isActive{true};                 //!< false from VIEW_CHANGE to NEW_VIEW
    std::optional<Message> m_announcement; //!< its own one of these two, once it is durable
    std::map<Sequence, Slot> m_slots;
    Sequence m_lastProposed{0};
    Sequence m_stable{0}; //!< a quorum has executed all up to this one
    Log m_prepared;       //!< after that, each from the latest view in which it was prepared
    std::vector<std::string> m_executed;
    Sequence m_executedOnDisk{0};

    std::map<Sequence, std::string> m_decided; //!< commands that wait for earlier ones
    std::map<Sequence, Votes> m_witnesses;     //!< what others say that they have executed
    Votes m_executedBy;
    Sequence m_executedAtTick{0};

    // Of view changes
    bool m_awaitsQuorum{true}; //!< in its view, and wants no later one until then
    bool m_hasTimedOut{false};
    bool m_hasCaughtPrimary{false};
    std::map<uint32_t, bool> m_isSuspected;
    int m_failedViews{0};
    Votes m_wishes;
    std::map<uint32_t, Message> m_viewChanges; //!< the latest of each server
};

/** Breaks one rule on purpose: two such quorums may share no honest server. */
uint32_t
TooSmallQuorum(uint32_t servers)
{
    return std::max(Quorum(servers) - 1, 1U);
}

class BrokenPbft : public Pbft
{
  public:
    explicit BrokenPbft(ProtocolHost& host)
        : Pbft(host, TooSmallQuorum(host.Servers().size()))
    {
    }
};

} // namespace

int
main(int argc, char* argv[])
{
    ProtocolProperties pbft;
    pbft.quorum = &Quorum;
    pbft.equalReplies = [](uint32_t servers) { return Tolerated(servers) + 1; };
    pbft.lies = {"equivocating", "mute", "false-replies"};
    RegisterProtocol<Pbft>("pbft", pbft);
    pbft.quorum = &TooSmallQuorum;
    RegisterProtocol<BrokenPbft>("broken-pbft", pbft);
    return ConsensusScenarioMain(argc, argv);
}
