// What validators send each other besides their own new messages.

#include "tendermint-network.h"

#include <algorithm>

namespace ns3::tendermint::test
{

void
Network::Relay(Node node)
{
    if (m_world.relayInterval == Duration::zero())
    {
        return;
    }
    At(m_now + m_world.relayInterval, node, Due::Kind::RELAY);
    const Node to = m_dice.Below(m_nodes.size());
    if (to != node && m_nodes[to].core)
    {
        RelayTo(node, to);
    }
}

void
Network::RelayTo(Node from, Node to)
{
    const TendermintCore& core = *m_nodes[from].core;
    const TendermintCore& other = *m_nodes[to].core;
    const std::vector<Commit>& chain = m_nodes[from].disk.chain;
    if (chain.size() > other.GetDecidedHeight())
    {
        const Commit& commit = chain[other.GetDecidedHeight()];
        // It is no message of a round; a filter that lets its votes pass lets it pass.
        if (!m_filter || m_filter(from, to, PrecommitOf(commit, commit.signatures.front())))
        {
            ++m_tally.commitsSent;
            Transmit(to, commit);
        }
        return;
    }
    if (core.GetHeight() != other.GetHeight() || other.GetStep() == RoundStep::DECIDED)
    {
        return;
    }
    static const RoundMessages NOTHING;
    for (const auto& [round, messages] : core.GetMessages())
    {
        const auto found = other.GetMessages().find(round);
        const RoundMessages& there = found == other.GetMessages().end() ? NOTHING : found->second;
        for (const ReceiveProposal& received : messages.proposals)
        {
            if (std::find(there.proposals.begin(), there.proposals.end(), received) ==
                there.proposals.end())
            {
                ++m_tally.relayed;
                Send(from, to, received.proposal);
            }
        }
        for (const auto votes : {&RoundMessages::prevotes, &RoundMessages::precommits})
        {
            for (const Vote& vote : (messages.*votes).GetAll())
            {
                if (!(there.*votes).Has(vote))
                {
                    ++m_tally.relayed;
                    Send(from, to, vote);
                }
            }
        }
    }
}

} // namespace ns3::tendermint::test
