// How a validator signs what it says, and finds out who says two things.

#include "tendermint-application.h"

#include <utility>
#include <variant>

namespace ns3
{

using namespace tendermint;

void
TendermintApplication::Sign(Message& message) const
{
    std::visit([this](auto& said) { said.signature = m_signer->Sign(evidence::DigestOf(said)); },
               message);
}

void
TendermintApplication::TellPeer(uint32_t peer, evidence::Digest& digest)
{
    digest.Clear();
    if (m_proofFinder)
    {
        m_proofFinder->Tell(peer, digest);
    }
}

void
TendermintApplication::ListenToPeer(uint32_t peer, const evidence::Digest& digest)
{
    if (m_proofFinder)
    {
        {
            const Call call(*this);
            Report(m_proofFinder->Listen(peer, digest));
        }
        for (const evidence::Statement& statement : digest.GetStatements())
        {
            if (const auto* votes = std::get_if<evidence::AggregateVote>(&statement))
            {
                CountRelayed(*votes);
            }
        }
    }
}

/** Counts votes that a peer has passed on: so much is known of those who are cut off from here. */
void
TendermintApplication::CountRelayed(const evidence::AggregateVote& votes)
{
    if (!evidence::IsGenuine(*m_keys, evidence::Statement(votes)))
    {
        return;
    }
    for (const Validator& validator : m_validators)
    {
        if (votes.voters.Has(validator.id))
        {
            m_tally.Count({validator.id, votes.type, votes.height, votes.round, votes.value, 0});
        }
    }
}

void
TendermintApplication::Compare(uint32_t from, const Message& message)
{
    if (m_proofFinder)
    {
        Report(m_proofFinder->Receive(from, message));
    }
}

void
TendermintApplication::Report(const std::vector<evidence::Proof>& proofs)
{
    for (const auto& proof : proofs)
    {
        m_proofTrace(m_serverId, proof);
    }
}

} // namespace ns3
