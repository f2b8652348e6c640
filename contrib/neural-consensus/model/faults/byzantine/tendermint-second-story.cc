#include "tendermint-second-story.h"

#include "ns3/tendermint-assembly.h"

#include <variant>

namespace ns3::faults
{

using namespace tendermint;

TendermintSecondStory::TendermintSecondStory(ValidatorId self)
    : m_self(self)
{
}

bool
TendermintSecondStory::Tell(TendermintMessage& message)
{
    if (auto* votes = std::get_if<TendermintVotes>(&message))
    {
        Tell(*votes);
    }
    auto* part = std::get_if<TendermintPart>(&message);
    return !part || Tell(*part);
}

void
TendermintSecondStory::Tell(TendermintVotes& votes) const
{
    for (Vote& vote : votes)
    {
        if (vote.validator == m_self)
        {
            const auto other = m_others.find(vote.value);
            vote.value = other == m_others.end() ? NIL : other->second;
        }
    }
}

bool
TendermintSecondStory::Tell(TendermintPart& part)
{
    const auto* honest = std::get_if<Proposal>(&part.purpose);
    if (!honest || honest->proposer != m_self)
    {
        return !m_others.contains(part.value); // the other block has but one part
    }
    TendermintBlock block;
    block.height = honest->height;
    block.round = honest->round;
    block.maker = m_self;
    block.commands = {"something else"}; // no command, so that nothing comes of it
    const TendermintBlockBytes bytes(block, 0);
    Proposal proposal = *honest;
    proposal.value = m_others[honest->value] = bytes.GetId();
    part = CutBlock(bytes, proposal).front();
    return true;
}

} // namespace ns3::faults
