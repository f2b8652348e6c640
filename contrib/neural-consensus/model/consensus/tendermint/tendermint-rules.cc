// What a validator does on all that it has received in a height: lines 22 to 51 of the paper. A
// rule that fires may enable another one, so all are looked at until none does.

#include "tendermint-core.h"

#include <algorithm>

namespace ns3::tendermint
{

void
TendermintCore::Take(const Vote& vote)
{
    RoundMessages& messages = m_messages[vote.round];
    VoteSet& votes = vote.type == VoteType::PREVOTE ? messages.prevotes : messages.precommits;
    if (votes.Add(m_validators, vote))
    {
        m_unwritten.emplace_back(vote);
        ApplyRules(vote.round);
    }
}

void
TendermintCore::Take(const ReceiveProposal& received)
{
    RoundMessages& messages = m_messages[received.proposal.round];
    const ValueId value = received.proposal.value;
    auto& proposals = messages.proposals;
    const auto isThis = [&](const ReceiveProposal& p) { return p.proposal == received.proposal; };
    const auto hasValue = [&](const ReceiveProposal& p) { return p.proposal.value == value; };
    // Two are kept in any case, and then only what somebody votes for.
    const bool wanted =
        std::ranges::none_of(proposals, hasValue) &&
        (messages.prevotes.GetPower(value) > 0 || messages.precommits.GetPower(value) > 0);
    if (std::ranges::none_of(proposals, isThis) && (proposals.size() < 2 || wanted))
    {
        proposals.push_back(received);
        m_unwritten.emplace_back(received);
        ApplyRules(received.proposal.round);
    }
}

void
TendermintCore::ApplyRules(Round round)
{
    if (DecideOnPrecommits(round))
    {
        return;
    }
    while (PrevoteOnProposal() || PrecommitOnPrevotes())
    {
    }
    // Lines 34 and 47: a vote may be missing to everybody else, so the round cannot wait for ever.
    const RoundMessages& messages = m_messages[m_round];
    if (m_step == RoundStep::PREVOTE && m_validators.IsQuorum(messages.prevotes.GetPower()))
    {
        StartTimeout(RoundStep::PREVOTE, m_config.prevoteTimeout);
    }
    if (m_validators.IsQuorum(messages.precommits.GetPower()))
    {
        StartTimeout(RoundStep::PRECOMMIT, m_config.precommitTimeout);
    }
}

bool
TendermintCore::PrevoteOnProposal()
{
    if (m_step != RoundStep::PROPOSE)
    {
        return false;
    }
    for (const auto& [proposal, valid] : m_messages[m_round].proposals)
    {
        const ValueId value = proposal.value;
        const Round validRound = proposal.validRound;
        if (validRound == NO_ROUND) // line 22
        {
            const bool free = m_lockedRound == NO_ROUND || m_lockedValue == value;
            Prevote(valid && free ? value : NIL, "a new value (line 22)");
            return true;
        }
        if (m_validators.IsQuorum(m_messages[validRound].prevotes.GetPower(value))) // line 28
        {
            const bool free = m_lockedRound <= validRound || m_lockedValue == value;
            Prevote(valid && free ? value : NIL, "a value with a quorum of prevotes (line 28)");
            return true;
        }
    }
    return false;
}

bool
TendermintCore::PrecommitOnPrevotes()
{
    if (m_step == RoundStep::PROPOSE)
    {
        return false;
    }
    const RoundMessages& messages = m_messages[m_round];
    for (const auto& [proposal, valid] : messages.proposals)
    {
        // Line 36, for the first time in this round.
        if (valid && m_validRound < m_round &&
            m_validators.IsQuorum(messages.prevotes.GetPower(proposal.value)))
        {
            m_validValue = proposal.value;
            m_validRound = m_round;
            if (m_step == RoundStep::PREVOTE)
            {
                m_lockedValue = proposal.value;
                m_lockedRound = m_round;
                Precommit(proposal.value, "a quorum of prevotes for the value (line 36)");
            }
            return true;
        }
    }
    if (m_step == RoundStep::PREVOTE && m_validators.IsQuorum(messages.prevotes.GetPower(NIL)))
    {
        Precommit(NIL, "a quorum of prevotes for nil (line 44)");
        return true;
    }
    return false;
}

bool
TendermintCore::DecideOnPrecommits(Round round)
{
    const RoundMessages& messages = m_messages[round];
    for (const auto& [proposal, valid] : messages.proposals)
    {
        if (!valid || !m_validators.IsQuorum(messages.precommits.GetPower(proposal.value)))
        {
            continue;
        }
        Commit commit{m_height, round, proposal.value, {}};
        for (const Vote& vote : messages.precommits.GetAll())
        {
            if (vote.value == proposal.value)
            {
                commit.signatures.push_back({vote.validator, vote.signature});
            }
        }
        Decide(commit, m_config.commitDelay, "a quorum of precommits for the value (line 49)");
        return true;
    }
    return false;
}

void
TendermintCore::Prevote(ValueId value, const char* reason)
{
    m_update.messages.emplace_back(
        Vote{m_config.id, VoteType::PREVOTE, m_height, m_round, value, Signature{}});
    MoveTo(RoundStep::PREVOTE, reason);
}

void
TendermintCore::Precommit(ValueId value, const char* reason)
{
    m_update.messages.emplace_back(
        Vote{m_config.id, VoteType::PRECOMMIT, m_height, m_round, value, Signature{}});
    MoveTo(RoundStep::PRECOMMIT, reason);
}

void
TendermintCore::MoveTo(RoundStep step, const char* reason)
{
    // The timeouts of earlier steps have nothing left to do.
    std::fill_n(m_deadlines.begin(), static_cast<std::size_t>(step), NEVER);
    m_step = step;
    m_update.transitions.push_back({m_height, m_round, step, reason});
}

} // namespace ns3::tendermint
