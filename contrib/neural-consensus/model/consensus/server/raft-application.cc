#include "raft-application.h"

#include "client-table.h"
#include "model/consensus/evidence/evidence-codec.h"
#include "model/consensus/raft/wal.h"
#include "model/environment/host/nanos.h"
#include "raft-client-header.h"
#include "raft-header.h"
#include "raft-message-tag.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <string>
#include <utility>

namespace ns3
{

using namespace raft;

NS_LOG_COMPONENT_DEFINE("RaftApplication");

RaftApplication::RaftApplication()
    : m_timer([this] { HandleDeadline(); })
{
}

RaftApplication::~RaftApplication() = default;

void
RaftApplication::SetImpliedPromise(Time promise)
{
    m_impliedPromise = promise;
}

void
RaftApplication::SetServers(std::vector<uint32_t> servers)
{
    m_servers = std::move(servers);
}

const std::vector<uint32_t>&
RaftApplication::GetServers() const
{
    return m_servers;
}

bool
RaftApplication::IsUp() const
{
    return m_core != nullptr;
}

const RaftCore*
RaftApplication::GetCore() const
{
    return m_core.get();
}

const DurableState&
RaftApplication::GetDurable() const
{
    return m_storage->GetDurable();
}

ConsensusProgress
RaftApplication::Progress() const
{
    if (!m_core)
    {
        return {};
    }
    return {m_core->GetTerm(),
            m_core->GetLastIndex(),
            GetDurable().snapshot.lastIndex + GetDurable().log.size(),
            m_core->GetCommitIndex(),
            m_core->GetRole() == Role::LEADER};
}

void
RaftApplication::SetInterceptors(
    const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors)
{
    m_interceptors.Set(interceptors);
}

void
RaftApplication::DoDispose()
{
    NS_LOG_FUNCTION(this);
    m_timer.Cancel();
    m_transport.reset();
    m_core.reset();
    m_interceptors.Set({});
    m_storage.reset();
    m_timer.SetNode(nullptr, nullptr);
    ReplicaApplication::DoDispose();
}

void
RaftApplication::StartApplication()
{
    NS_LOG_FUNCTION(this);
    ReplicaApplication::StartApplication();
    m_timer.SetNode(m_clock, m_cpu);
    if (!m_storage)
    {
        m_storage = std::make_unique<RaftStorage>(NodeDisk::Of(GetNode()));
    }
    Restart();
}

Config
RaftApplication::MakeConfig() const
{
    Config config;
    config.id = m_serverId;
    config.servers = m_servers;
    config.electionTimeoutMin = ToNanos(m_electionTimeoutMin);
    config.electionTimeoutMax = ToNanos(m_electionTimeoutMax);
    config.heartbeatInterval = ToNanos(m_heartbeatInterval);
    config.preVote = m_preVote;
    config.checkQuorum = m_checkQuorum;
    config.quorumTimeout = ToNanos(m_quorumTimeout);
    config.leaderStickiness = m_leaderStickiness;
    if (m_readMode != "log" && m_readMode != "index" && m_readMode != "lease")
    {
        throw std::invalid_argument("ns3::RaftApplication::ReadMode is \"" + m_readMode +
                                    "\": expected log, index or lease");
    }
    if (m_readMode == "lease" && !m_tickInterval.IsZero())
    {
        throw std::invalid_argument(
            "ns3::RaftApplication::TickInterval is above 0: expected another "
            "ReadMode than lease, which needs exact times");
    }
    config.readMode = m_readMode == "lease" ? raft::ReadMode::LEASE : raft::ReadMode::INDEX;
    config.maxClockDrift = m_maxClockDrift;
    config.maxBatchEntries = m_maxBatchEntries;
    config.maxBatchBytes = m_maxBatchBytes;
    config.maxInFlightMessages = m_maxInFlightMessages;
    config.maxInFlightBytes = m_maxInFlightBytes;
    config.clockStep = ToNanos(m_tickInterval);
    config.leaderWritesFirst = m_leaderWritesFirst;
    config.maxWriteSilence = ToNanos(m_maxWriteSilence);
    config.policy = m_policy;
    config.observers = m_observers;
    config.impliedPromise = ToNanos(m_impliedPromise);
    config.leastPromise = ToNanos(m_leastPromise);
    if (m_policy && config.readMode == raft::ReadMode::LEASE && m_leastPromise.IsZero())
    {
        config.leastPromise = config.electionTimeoutMin / 2; // leases cannot do without
    }
    return config;
}

void
RaftApplication::Restart()
{
    NS_LOG_FUNCTION(this << m_serverId);
    if (m_core || !m_storage || IsStopped() || m_cpu->IsHalted())
    {
        return;
    }
    m_core = std::make_unique<RaftCore>(MakeConfig(), m_storage->GetDurable());
    m_clients = TellsClients() ? std::make_unique<ClientTable>() : nullptr;
    m_ticks.Start(ToNanos(m_tickInterval), m_clock->Monotonic());
    RestoreStore(m_storage->GetDurable().snapshot);
    OpenEvidence();
    const uint64_t life = ++m_life;
    m_storage->SetWritten([this, life](uint64_t ticket) {
        if (life == m_life)
        {
            HandleWritten(ticket);
        }
    });
    Listen();
    // A chunk of a snapshot also names the members, some hundreds at most.
    constexpr uint64_t MEMBERS_SIZE = 1024;
    const uint64_t largest =
        m_maxBatchBytes +
        (m_signer
             ? evidence::LEADER_SEAL_SIZE + uint64_t{m_maxBatchEntries} * evidence::ENTRY_SEAL_SIZE
             : 0) +
        std::max(uint64_t{m_maxBatchEntries} * RaftHeader::ENTRY_SIZE + RaftHeader::APPEND_SIZE,
                 RaftHeader::CHUNK_SIZE + MEMBERS_SIZE);
    if (largest > m_transport->MaxMessageSize())
    {
        throw std::invalid_argument(
            "ns3::RaftApplication::MaxBatchBytes is " + std::to_string(m_maxBatchBytes) +
            ", with MaxBatchEntries up to " + std::to_string(largest) +
            " bytes on the wire: expected at most " +
            std::to_string(m_transport->MaxMessageSize()) + " with " + m_socketFactory.GetName());
    }
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId
                           << " starts");
    m_lifeTrace(m_serverId, true);
    Feed({Tick{}});
}

void
RaftApplication::Crash()
{
    NS_LOG_FUNCTION(this << m_serverId);
    if (!m_core)
    {
        return;
    }
    if (IsBusy())
    {
        // Asked for by somebody who watches a trace source: die when the call is over.
        Simulator::ScheduleNow(&RaftApplication::Crash, this);
        return;
    }
    ++m_life;
    m_timer.Cancel();
    m_storage->Crash(m_random->GetValue());
    m_storage->SetWritten({});
    m_transport.reset();
    m_core.reset();
    m_clients.reset();
    CloseEvidence();
    m_work.clear();
    m_held.clear();
    m_early = {};
    m_silent = false;
    m_isTickDue = false;
    m_unsent.clear();
    m_waiting.clear();
    m_uncommitted = UncommittedRequests();
    m_waitingReads.clear();
    m_handingOver = false;
    m_deferred.clear();
    m_pendingSnapshot = Compact{};
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId
                           << " is down");
    m_tracedLeader = raft::NO_SERVER;
    m_lifeTrace(m_serverId, false);
}

void
RaftApplication::HandlePacket(uint32_t from, Ptr<Packet> packet)
{
    NS_LOG_FUNCTION(this << from << packet);
    uint8_t magic = 0;
    packet->CopyData(&magic, 1);
    if (magic == ClientRequestHeader::MAGIC)
    {
        HandleRequest(from, packet);
        return;
    }
    if (magic == LocatorHeader::MAGIC)
    {
        HandleProbe(from, packet);
        return;
    }
    auto content = RaftHeader::Parse(packet);
    if (!content)
    {
        Complain("packet that is no Raft message");
        return;
    }
    Message& message = content->message;
    if (message.from != from)
    {
        Complain("message whose sender is not the host that it came from");
        return;
    }
    if (const char* forgery = Examine(message, content->seal))
    {
        Complain(forgery);
        return;
    }
    if (const auto* append = std::get_if<AppendEntries>(&message.body);
        append && !append->entries.empty())
    {
        NoteWait();
    }
    RaftMessageTag tag;
    if (m_tagMessages)
    {
        packet->FindFirstMatchingByteTag(tag);
    }
    m_rxTrace(message, tag.GetId());
    Work work;
    work.id = tag.GetId();
    if (content->seal)
    {
        work.receipt = evidence::ReceiptOf(message, *content->seal);
        if (evidence::HasVote(message))
        {
            work.vote = evidence::VoteIn(message, *content->seal);
        }
    }
    if (!m_interceptors.IsEmpty())
    {
        NoteForSecondVoice(work);
        if (!m_interceptors.Pass([&](auto& each) { return each.OnRaftArrival(message); }))
        {
            return;
        }
    }
    work.what = Receive{std::move(message)};
    Feed(std::move(work));
}

void
RaftApplication::Feed(Work work)
{
    m_work.push_back(std::move(work));
    if (m_stepping)
    {
        return; // a write without latency finishes while its step is carried out
    }
    m_stepping = true;
    while (!m_work.empty())
    {
        Work next = std::move(m_work.front());
        m_work.pop_front();
        CountVote(next);
        m_silent = m_silentWhileWriting && !m_hasWritten && m_storage->IsWriting();
        if (TakeCopy(next))
        {
            continue;
        }
        const auto range = m_electionTimeoutMax - m_electionTimeoutMin;
        Event event{m_ticks.LastTick(m_clock->Monotonic()),
                    m_ticks.WholeTick(m_random->GetValue(), ToNanos(range)),
                    std::move(next.what),
                    std::exchange(m_bytesToClients, 0)};
        const Update& update = m_core->Step(event);
        next.what = std::move(event.what);
        CarryOut(update, next);
        Reorder(next);
    }
    m_stepping = false;
}

/** Keeps a message that has come too early, and delivers one whose turn has come. */
void
RaftApplication::Reorder(const Work& work)
{
    const auto* receive = std::get_if<Receive>(&work.what);
    if (!receive)
    {
        return;
    }
    m_early.Offer(*m_core, receive->message, {work.receipt, work.id});
    if (const auto due = m_early.TakeDue(*m_core))
    {
        m_rxTrace(due->message, due->extra.id);
        m_work.push_front({.what = due->ToEvent(), .receipt = due->extra.receipt});
    }
}

void
RaftApplication::CarryOut(const Update& update, const Work& work)
{
    m_stepTrace(*m_core, update);
    FollowHandOver();
    for (const auto& change : update.roleChanges)
    {
        if (m_sealer && change.role == Role::LEADER)
        {
            m_sealer->BecomeLeader(change.term);
        }
        m_servesFrom = Simulator::Now() + m_takeoverTime;
        m_uncommitted = change.role == Role::LEADER
                            ? UncommittedRequests(m_core->GetLog(), m_core->GetCommitIndex())
                            : UncommittedRequests();
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId << " is "
                               << RoleName(change.role) << " in term " << change.term << ": "
                               << change.reason);
        m_tracedTerm = static_cast<uint32_t>(change.term);
        m_tracedLeader = change.leader;
        m_roleTrace(m_serverId, change);
        m_standingTrace(m_serverId,
                        {RoleName(change.role), change.term, change.role == Role::LEADER});
    }
    for (const auto& rejection : update.rejections)
    {
        NS_LOG_LOGIC("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId
                                << " refuses"
                                << (rejection.from == NO_SERVER
                                        ? ""
                                        : " server " + std::to_string(rejection.from))
                                << ": " << rejection.reason);
        m_rejectedTrace(m_serverId, rejection.reason);
    }
    if (update.lostEntriesAt != NO_SERVER)
    {
        NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " server " << update.lostEntriesAt
                               << " lacks entries that it has acknowledged");
        if (!std::exchange(m_hasWarnedOfLostEntries, true))
        {
            // Without time and ids, so that tools which make many runs show it once.
            std::cerr
                << "warning: a follower lacks entries that it has acknowledged, as after a "
                   "byzantine fault. Its leader sends them again, but committed entries may be lost"
                << std::endl;
        }
    }
    for (const auto& action : update.actions)
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " server " << m_serverId
                               << " decides that server " << action.server << " " << action.what
                               << ": " << action.why);
        m_actionTrace(m_serverId, action);
    }
    if (const auto& failed = update.failedTransfer)
    {
        m_failedTransferTrace(m_serverId, failed->target, failed->stepsDown);
    }
    // Held messages go out in order: one that waits for nothing may still overtake, Raft allows it.
    for (const auto& outgoing : update.messages)
    {
        if (outgoing.afterTicket <= m_core->GetDurableTicket())
        {
            Send(outgoing.message, work.receipt);
        }
        else
        {
            m_held.push_back({outgoing, work.receipt});
        }
    }
    if (update.persist)
    {
        m_storage->Write(*update.persist);
    }
    SendAllDurable();
    AnnounceLeadership(update);
    if (update.proposal)
    {
        AnswerProposal(*update.proposal, work);
    }
    if (update.commitAdvanced)
    {
        m_commitTrace(m_serverId, m_core->GetCommitIndex());
    }
    if (update.restore)
    {
        RestoreStore(*update.restore);
    }
    for (const auto& applied : update.applied)
    {
        ApplyEntry(applied);
    }
    for (const auto& read : update.reads)
    {
        AnswerRead(read);
    }
    m_timer.Arm(m_ticks.NextTick(update.deadline));
}

} // namespace ns3
