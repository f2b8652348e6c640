// How a validator that lacks something gets it from another one, whoever said it first.

#include "model/environment/host/nanos.h"
#include "tendermint-application.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using namespace tendermint;

namespace
{

/** @return who voted for what, by value */
std::vector<TendermintWant::Held>
Summarise(const VoteSet& votes, TendermintWant::Kind kind, Round round)
{
    std::vector<TendermintWant::Held> summary;
    for (const Vote& vote : votes.GetAll())
    {
        auto at = std::ranges::find_if(summary,
                                       [&](const auto& held) { return held.value == vote.value; });
        if (at == summary.end())
        {
            at = summary.insert(at, {kind, round, vote.value, {}});
        }
        at->members.Add(vote.validator);
    }
    return summary;
}

/** @return what is held of a kind, round and value; nothing by default */
evidence::SignerSet
HeldOf(const TendermintWant& want, TendermintWant::Kind kind, Round round, ValueId value)
{
    for (const TendermintWant::Held& held : want.held)
    {
        if (held.kind == kind && held.round == round && held.value == value)
        {
            return held.members;
        }
    }
    return {};
}

} // namespace

void
TendermintApplication::LookForProgress()
{
    const auto now = std::make_tuple(m_core->GetHeight(), m_core->GetRound(), m_core->GetStep());
    if (!m_peers.empty() && m_lastSeen == now && m_core->GetStep() != RoundStep::DECIDED)
    {
        const Call call(*this); // somebody who watches may make the process die
        Ask(m_peers[m_askNext]);
        m_askNext = (m_askNext + 1) % m_peers.size();
    }
    m_lastSeen = now;
    m_lookout.Arm(m_clock->Monotonic() + ToNanos(m_relayInterval));
}

void
TendermintApplication::Ask(uint32_t peer)
{
    TendermintWant want;
    want.height = m_core->GetDecidedHeight() + 1;
    if (m_relay && m_core->GetStep() != RoundStep::DECIDED)
    {
        evidence::SignerSet all;
        all.words.fill(~uint64_t{0});
        for (const auto& [round, messages] : m_core->GetMessages())
        {
            for (const ReceiveProposal& received : messages.proposals)
            {
                want.held.push_back(
                    {TendermintWant::Kind::PARTS, round, received.proposal.value, all});
            }
            for (const auto& votes :
                 {Summarise(messages.prevotes, TendermintWant::Kind::PREVOTES, round),
                  Summarise(messages.precommits, TendermintWant::Kind::PRECOMMITS, round)})
            {
                want.held.insert(want.held.end(), votes.begin(), votes.end());
            }
        }
    }
    m_blocks.AddHeld(peer, want);
    Send(peer, want);
}

void
TendermintApplication::Receive(uint32_t from, const TendermintWant& want)
{
    const TendermintDurable& durable = m_storage->GetDurable();
    if (want.height >= 1 && want.height <= durable.chain.size())
    {
        const Commit& commit = durable.core.chain[want.height - 1];
        auto held = HeldOf(want, TendermintWant::Kind::PARTS, commit.round, commit.value);
        held.words.front() &= ~uint64_t{1}; // the commit goes with a part, also to who has them all
        for (const TendermintPart& part : CutBlock(*durable.chain[want.height - 1], commit, held))
        {
            Send(from, part);
        }
    }
    else if (m_relay && want.height == m_core->GetHeight())
    {
        SendLacking(from, want);
    }
}

void
TendermintApplication::SendLacking(uint32_t to, const TendermintWant& want)
{
    constexpr std::size_t MOST_VOTES = 1000; // in one message; the next time there are others
    TendermintVotes votes;
    for (const auto& [round, messages] : m_core->GetMessages())
    {
        for (const ReceiveProposal& received : messages.proposals)
        {
            const ValueId value = received.proposal.value;
            const TendermintBlockPtr block = m_blocks.Find(value);
            if (!block)
            {
                continue; // it was decided just now
            }
            const auto held = HeldOf(want, TendermintWant::Kind::PARTS, round, value);
            for (const TendermintPart& part : CutBlock(*block, received.proposal, held))
            {
                Send(to, part);
            }
        }
        for (const VoteSet* set : {&messages.prevotes, &messages.precommits})
        {
            const auto kind = set == &messages.prevotes ? TendermintWant::Kind::PREVOTES
                                                        : TendermintWant::Kind::PRECOMMITS;
            for (const Vote& vote : set->GetAll())
            {
                if (votes.size() < MOST_VOTES &&
                    !HeldOf(want, kind, round, vote.value).Has(vote.validator))
                {
                    votes.push_back(vote);
                }
            }
        }
    }
    if (!votes.empty())
    {
        Send(to, std::move(votes));
    }
}

} // namespace ns3
