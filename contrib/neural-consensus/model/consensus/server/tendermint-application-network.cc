// What a validator sends and receives: votes, and blocks in parts.

#include "raft-client-header.h"
#include "tendermint-application.h"
#include "tendermint-header.h"

#include <algorithm>
#include <utility>
#include <variant>

namespace ns3
{

using namespace tendermint;

namespace
{

/** @return whether it is signed by those whom it names */
bool
IsGenuine(const evidence::KeyRing& keys, const TendermintPurpose& purpose)
{
    const auto* proposal = std::get_if<Proposal>(&purpose);
    const auto* commit = std::get_if<Commit>(&purpose);
    return (!proposal || evidence::IsGenuine(keys, Message(*proposal))) &&
           (!commit || evidence::IsGenuine(keys, *commit));
}

SeenVote
AsSeen(const Vote& vote)
{
    const uint32_t stepInRound = vote.type == VoteType::PRECOMMIT ? 1 : 0;
    return {vote.validator, vote.height, 2 * static_cast<uint32_t>(vote.round) + stepInRound};
}

Ptr<Packet>
MakePacket(const TendermintMessage& message)
{
    const Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(TendermintHeader(message));
    return packet;
}

} // namespace

void
TendermintApplication::HandlePacket(uint32_t from, Ptr<Packet> packet)
{
    m_buffer.resize(packet->GetSize());
    packet->CopyData(reinterpret_cast<uint8_t*>(m_buffer.data()), m_buffer.size());
    if (!m_buffer.empty() && m_buffer.front() == ClientRequestHeader::MAGIC)
    {
        HandleRequest(from, packet);
        return;
    }
    const auto message = DecodeTendermint(m_buffer);
    if (!message)
    {
        Complain("packet that is no Tendermint message");
        return;
    }
    m_rxTrace(m_serverId, from, *message);
    if (m_interceptors.IsEmpty() ||
        m_interceptors.Pass([&](auto& each) { return each.OnTendermintArrival(*message, from); }))
    {
        std::visit([&](const auto& content) { Receive(from, content); }, *message);
    }
}

void
TendermintApplication::Receive(uint32_t from, const TendermintVotes& votes)
{
    for (const Vote& vote : votes)
    {
        if (!evidence::IsGenuine(*m_keys, Message(vote)))
        {
            Complain("vote that its validator has not signed");
            return;
        }
        Compare(from, vote);
        m_tally.Count(vote);
        m_voteSeenTrace(m_serverId, AsSeen(vote));
        Feed(vote);
    }
}

void
TendermintApplication::Receive(uint32_t from, const TendermintPart& part)
{
    if (!IsGenuine(*m_keys, part.purpose))
    {
        Complain("block for something that is not signed");
        return;
    }
    if (const auto* proposal = std::get_if<Proposal>(&part.purpose))
    {
        Compare(from, *proposal);
    }
    else if (const auto* commit = std::get_if<Commit>(&part.purpose))
    {
        for (const CommitSignature& each : commit->signatures)
        {
            Compare(from, PrecommitOf(*commit, each));
        }
    }
    const Height next = m_core->GetDecidedHeight() + 1;
    bool caughtUp = false;
    for (const auto& happening : m_blocks.Take(from, part, next))
    {
        m_isCatchingUp = std::holds_alternative<Commit>(happening);
        caughtUp = caughtUp || m_isCatchingUp;
        std::visit([this](const auto& what) { Feed(what); }, happening);
        m_isCatchingUp = false;
    }
    if (caughtUp)
    {
        Ask(from); // which may have decided the next height, too
    }
}

void
TendermintApplication::Say(Message message)
{
    Sign(message);
    if (const auto* vote = std::get_if<Vote>(&message))
    {
        Broadcast(TendermintVotes{*vote});
        m_tally.Count(*vote);
        m_voteSeenTrace(m_serverId, AsSeen(*vote));
        Feed(*vote);
        return;
    }
    const auto& proposal = std::get<Proposal>(message);
    if (const TendermintBlockPtr block = m_blocks.Find(proposal.value))
    {
        for (const TendermintPart& part : CutBlock(*block, proposal))
        {
            Broadcast(part);
        }
    }
    Feed(ReceiveProposal{proposal, true});
}

void
TendermintApplication::Broadcast(const TendermintMessage& message)
{
    if (!m_interceptors.IsEmpty())
    {
        for (const uint32_t peer : m_peers)
        {
            Send(peer, message);
        }
        return;
    }
    const Ptr<Packet> packet = MakePacket(message);
    for (const uint32_t peer : m_peers)
    {
        m_txTrace(m_serverId, peer, message);
        m_transport->Send(peer, packet->Copy());
    }
}

void
TendermintApplication::Send(uint32_t to, const TendermintMessage& message)
{
    TendermintMessage changed = message;
    if (m_interceptors.Pass([&](auto& each) { return each.OnTendermintMessage(changed, to); }))
    {
        SendPastInterceptor(to, std::move(changed));
    }
}

void
TendermintApplication::SendPastInterceptor(uint32_t to, TendermintMessage message)
{
    if (!m_transport)
    {
        return;
    }
    // Whatever became of it on the way here, it is signed.
    if (auto* votes = std::get_if<TendermintVotes>(&message))
    {
        for (Vote& vote : *votes)
        {
            if (vote.validator == m_serverId)
            {
                vote.signature = m_signer->Sign(evidence::DigestOf(vote));
            }
        }
    }
    else if (auto* part = std::get_if<TendermintPart>(&message))
    {
        auto* proposal = std::get_if<Proposal>(&part->purpose);
        if (proposal && proposal->proposer == m_serverId)
        {
            proposal->signature = m_signer->Sign(evidence::DigestOf(*proposal));
        }
    }
    m_txTrace(m_serverId, to, message);
    m_transport->Send(to, MakePacket(message));
}

} // namespace ns3
