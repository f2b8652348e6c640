// What a server does for clients: takes their requests, applies committed entries and answers.

#include "raft-application.h"
#include "raft-client-header.h"
#include "raft-header.h"

#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

using namespace raft;

namespace
{

std::vector<MembershipChange>
MembershipChangesAt(const RaftCore& core, Index index)
{
    const Membership& before = core.GetMembershipAt(index - 1);
    const Membership& after = core.GetMembershipAt(index);
    std::vector<MembershipChange> changes;
    for (const auto* ids : {&before.voters, &before.learners, &after.voters, &after.learners})
    {
        for (const ServerId id : *ids)
        {
            if (before.Contains(id) != after.Contains(id))
            {
                changes.push_back({index, id, before.Contains(id)});
            }
        }
    }
    return changes;
}

} // namespace

void
RaftApplication::HandleRequest(uint32_t client, Ptr<Packet> packet)
{
    auto bytes = ClientRequestHeader::Parse(packet);
    auto command = bytes ? store::Command::Decode(*bytes) : std::nullopt;
    if (!command || command->client != client)
    {
        Complain("client request that is no command of that client");
        return;
    }
    if (RaftHeader::APPEND_SIZE + RaftHeader::ENTRY_SIZE + bytes->size() >
        m_transport->MaxMessageSize())
    {
        Complain("client request that no message between servers can carry");
        return;
    }
    NoteRequest(client);
    if (command->op == store::CommandOp::GET && m_readMode != "log")
    {
        const uint64_t context = ++m_lastRead;
        m_waitingReads[context] = {client, command->request, std::move(command->key)};
        Serve({Read{context}});
        return;
    }
    Serve({raft::Propose{std::make_shared<const std::string>(std::move(*bytes))},
           std::move(command)});
}

/** Gives a client's request to the core, once a new leader has taken over. */
void
RaftApplication::Serve(Work request)
{
    if (m_core->GetRole() != Role::LEADER || Simulator::Now() >= m_servesFrom)
    {
        Feed(std::move(request));
        return;
    }
    const auto serve = [this, request = std::move(request), life = m_life] {
        if (life == m_life && m_core)
        {
            Serve(request);
        }
    };
    Simulator::Schedule(m_servesFrom - Simulator::Now(), [this, serve] { m_cpu->Execute(serve); });
}

void
RaftApplication::AnswerProposal(const ProposalResult& result, const Work& work)
{
    if (!work.command)
    {
        m_operatorResult = result;
        return;
    }
    if (result.accepted)
    {
        m_waiting[result.index] = {result.term, work.command->client, work.command->request};
        m_uncommitted.Add(result.index, *std::get<raft::Propose>(work.what).command);
        return;
    }
    if (result.isOverloaded)
    {
        return; // a refusal would send the client to another server, and at once back here
    }
    if (m_handingOver)
    {
        m_deferred.push_back(work);
        return;
    }
    Refuse(work.command->client, work.command->request, result.leader);
}

/**
 * A client that hears nothing for a while asks again. A leader that appended each copy would be
 * slower with each. If its log holds the request already, the copy is answered once that is
 * committed; if it was applied, at once.
 */
bool
RaftApplication::TakeCopy(const Work& work)
{
    const auto* propose = std::get_if<raft::Propose>(&work.what);
    if (!propose || !work.command || m_core->GetRole() != Role::LEADER)
    {
        return false;
    }
    if (const Index index = m_uncommitted.Find(*propose->command); index > 0)
    {
        m_waiting[index] = {m_core->GetLog().GetTerm(index),
                            work.command->client,
                            work.command->request};
        return true;
    }
    auto known = m_store.Recall(*work.command);
    if (known)
    {
        ReplyTo(work.command->client, ClientReply::Of(work.command->request, std::move(*known)));
    }
    return known.has_value();
}

void
RaftApplication::Refuse(uint32_t client, uint64_t request, ServerId leader)
{
    ClientReply reply;
    reply.request = request;
    reply.status = ClientReply::Status::NOT_LEADER;
    const Health health = m_clients ? m_core->HealthOf(leader) : Health::HEALTHY;
    reply.leader = health == Health::CRASHED || health == Health::PARTITIONED ? NO_SERVER : leader;
    ReplyTo(client, reply);
}

void
RaftApplication::ApplyEntry(const Applied& applied)
{
    store::CommandResult result;
    if (applied.entry.type == EntryType::COMMAND)
    {
        result = m_store.Apply(applied.index, *applied.entry.command);
        m_uncommitted.Remove(*applied.entry.command);
    }
    else if (applied.entry.type == EntryType::MEMBERSHIP)
    {
        for (const MembershipChange& change : MembershipChangesAt(*m_core, applied.index))
        {
            m_membershipTrace(m_serverId, change);
        }
    }
    m_applyTrace(m_serverId, applied);
    if (m_snapshotThreshold > 0 && applied.index % m_snapshotThreshold == 0)
    {
        TakeSnapshot(applied.index);
    }
    auto at = m_waiting.find(applied.index);
    if (at == m_waiting.end())
    {
        return;
    }
    const Waiting waiting = at->second;
    m_waiting.erase(at);
    if (applied.entry.term != waiting.term)
    {
        // Another entry was committed in its place, so this one never will be (section 5.4).
        Refuse(waiting.client, waiting.request, m_core->GetLeader());
        return;
    }
    ReplyTo(waiting.client, ClientReply::Of(waiting.request, std::move(result)));
}

void
RaftApplication::AnswerRead(const ReadResult& result)
{
    if (!result.accepted && m_handingOver)
    {
        m_deferred.push_back({Read{result.context}});
        return;
    }
    const auto at = m_waitingReads.find(result.context);
    const WaitingRead waiting = std::move(at->second);
    m_waitingReads.erase(at);
    if (!result.accepted)
    {
        Refuse(waiting.client, waiting.request, result.leader);
        return;
    }
    ClientReply reply;
    reply.request = waiting.request;
    reply.value = m_store.Get(waiting.key);
    ReplyTo(waiting.client, reply);
}

void
RaftApplication::TakeSnapshot(Index index)
{
    // The one before goes to Raft only now, so that a follower that lags a little need not be sent
    // a snapshot at once (dissertation 5.1.3 leaves the choice).
    Compact older =
        std::exchange(m_pendingSnapshot,
                      Compact{index, std::make_shared<const std::string>(m_store.Serialize())});
    if (older.data)
    {
        Feed({std::move(older)});
    }
}

void
RaftApplication::RestoreStore(const Snapshot& snapshot)
{
    m_pendingSnapshot = Compact{};
    // Requests that the snapshot decided: their clients ask again.
    m_waiting.erase(m_waiting.begin(), m_waiting.upper_bound(snapshot.lastIndex));
    if (snapshot.data && RestoreStoreFrom(*snapshot.data))
    {
        return;
    }
    ResetStore();
    if (snapshot.data)
    {
        Complain("snapshot that is no key-value store"); // of a lying leader: Raft trusts leaders
    }
}

ProposalResult
RaftApplication::ChangeMembership(const raft::ChangeMembership& change)
{
    m_operatorResult = ProposalResult{};
    m_operatorResult.reason = "this server is down or busy";
    if (m_core && !m_stepping && !m_cpu->IsPaused())
    {
        Feed({change});
    }
    return m_operatorResult;
}

bool
RaftApplication::HandOver(uint32_t to)
{
    const bool stays = m_core && m_core->GetRole() == raft::Role::LEADER && to == GetServerId();
    const bool hasBegun = !stays && Transfer({raft::TransferLeadership{to}});
    if (stays || hasBegun)
    {
        m_operatorsChoice = stays ? to : m_core->GetTransferee();
        m_chosenAt = Simulator::Now();
    }
    return hasBegun;
}

uint32_t
RaftApplication::GetOperatorsChoice(Time within) const
{
    return Simulator::Now() - m_chosenAt < within ? m_operatorsChoice : 0;
}

bool
RaftApplication::Transfer(Work transfer)
{
    if (!m_core || m_stepping || m_cpu->IsPaused() || m_core->IsTransferring())
    {
        return false;
    }
    Feed(std::move(transfer));
    return m_core && m_core->IsTransferring();
}

void
RaftApplication::ReplyTo(uint32_t client, const ClientReply& reply)
{
    SendToClient(client, PacketOf(reply));
}

void
RaftApplication::SendToClient(uint32_t client, Ptr<Packet> packet)
{
    m_bytesToClients += packet->GetSize();
    if (m_silent)
    {
        m_unsent.emplace_back([this, client, packet] { m_transport->Send(client, packet); });
        return;
    }
    m_transport->Send(client, packet);
}

} // namespace ns3
