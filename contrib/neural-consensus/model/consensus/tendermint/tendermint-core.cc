// Construction, events and messages: what is taken in, kept for later or refused.

#include "tendermint-core.h"

#include <algorithm>
#include <stdexcept>
#include <string>
#include <utility>

namespace ns3::tendermint
{

namespace
{

void
Require(bool holds, const char* what)
{
    if (!holds)
    {
        throw std::invalid_argument(std::string("tendermint: stable storage: ") + what);
    }
}

} // namespace

TendermintCore::TendermintCore(Config config, const DurableState& durable)
    : m_config(std::move(config)),
      m_validators(m_config.validators),
      m_schedule(m_validators),
      m_height(durable.chain.size())
{
    CheckConfig(m_config);
    Require(m_height == 0 || durable.chain.back().height == m_height, "a chain with a gap");
    m_deadlines[static_cast<std::size_t>(RoundStep::DECIDED)] = m_now; // the next height at once
    for (const Record& record : durable.records)
    {
        Replay(record);
    }
    m_update.transitions.clear(); // they were reported before the crash
}

void
TendermintCore::Replay(const Record& record)
{
    std::visit([this](const auto& taken) { On(taken); }, record);
    // What is taken in is recorded, now as it was then.
    Require(!m_unwritten.empty() && m_unwritten.front().index() == record.index(),
            "a record that does not follow from those before it");
    m_unwritten.erase(m_unwritten.begin()); // what is left is a decision whose record was torn off
}

const Update&
TendermintCore::Step(const Event& event)
{
    if (m_started)
    {
        m_update.Clear(); // else it has what was said before the crash
    }
    SetClock(event.now);
    std::visit([this](const auto& what) { On(what); }, event.what);
    if (!m_update.messages.empty() || m_update.decision)
    {
        m_update.records.swap(m_unwritten); // cleared above, unless this is the first step
    }
    m_update.deadline = NextDeadline();
    return m_update;
}

void
TendermintCore::On(const BeginRound& next)
{
    const bool follows = m_step == RoundStep::DECIDED
                             ? next.height == m_height + 1 && next.round == 0
                             : next.height == m_height && next.round > m_round;
    if (follows)
    {
        Begin(next, "");
    }
}

void
TendermintCore::On(const Vote& vote)
{
    if (m_validators.Find(vote.validator) == ValidatorSet::NOBODY)
    {
        Reject(vote.validator, "a vote of somebody who is no validator");
    }
    else if (!IsWellFormed(vote))
    {
        Reject(vote.validator, "a vote with fields out of range");
    }
    else if (IsAhead(vote.height, vote.round))
    {
        Keep(vote.validator, vote.height, vote);
    }
    else if (IsOpen(vote.height))
    {
        Take(vote);
    }
}

void
TendermintCore::On(const ReceiveProposal& received)
{
    const Proposal& proposal = received.proposal;
    if (m_validators.Find(proposal.proposer) == ValidatorSet::NOBODY)
    {
        Reject(proposal.proposer, "a proposal of somebody who is no validator");
    }
    else if (!IsWellFormed(proposal))
    {
        Reject(proposal.proposer, "a proposal with fields out of range");
    }
    else if (IsAhead(proposal.height, proposal.round))
    {
        Keep(proposal.proposer, proposal.height, received);
    }
    else if (IsOpen(proposal.height) && proposal.proposer != GetProposer(proposal.round))
    {
        Reject(proposal.proposer, "a proposal out of turn");
    }
    else if (IsOpen(proposal.height))
    {
        Take(received);
    }
}

bool
TendermintCore::IsOpen(Height height) const
{
    return height == m_height && m_step != RoundStep::DECIDED;
}

bool
TendermintCore::IsAhead(Height height, Round round) const
{
    return height > m_height || (IsOpen(height) && round > m_round);
}

void
TendermintCore::Keep(ValidatorId from, Height height, const Incoming& message)
{
    if (!m_pending.Add(message))
    {
        Reject(from, "more messages ahead of this validator than it keeps");
    }
    if (height == m_height)
    {
        SkipRounds();
    }
}

void
TendermintCore::On(const Commit& commit)
{
    if (commit.height <= GetDecidedHeight())
    {
        return; // another peer was faster
    }
    if (const char* fault = WhyNoCommit(commit))
    {
        Reject(NO_VALIDATOR, fault);
        return;
    }
    // The others are ahead, so there is nothing to wait for.
    Decide(commit, Duration::zero(), "a commit of the height (line 49)");
}

const char*
TendermintCore::WhyNoCommit(const Commit& commit) const
{
    if (commit.height != GetDecidedHeight() + 1)
    {
        return "a commit that leaves a gap in the chain";
    }
    if (!IsWellFormed(commit))
    {
        return "a commit with fields out of range";
    }
    VoteSet precommits;
    for (const CommitSignature& signature : commit.signatures)
    {
        if (m_validators.Find(signature.validator) == ValidatorSet::NOBODY ||
            !precommits.Add(m_validators, PrecommitOf(commit, signature)))
        {
            return "a commit with a signature of nobody, or two of one validator";
        }
    }
    return m_validators.IsQuorum(precommits.GetPower()) ? nullptr
                                                        : "a commit with 2/3 of the power or less";
}

void
TendermintCore::Reject(ValidatorId from, const char* reason)
{
    m_update.rejections.push_back({from, reason});
}

const Config&
TendermintCore::GetConfig() const
{
    return m_config;
}

const ValidatorSet&
TendermintCore::GetValidators() const
{
    return m_validators;
}

Height
TendermintCore::GetHeight() const
{
    return m_height;
}

Round
TendermintCore::GetRound() const
{
    return m_round;
}

RoundStep
TendermintCore::GetStep() const
{
    return m_step;
}

Height
TendermintCore::GetDecidedHeight() const
{
    return m_step == RoundStep::DECIDED ? m_height : m_height - 1;
}

ValueId
TendermintCore::GetLockedValue() const
{
    return m_lockedValue;
}

Round
TendermintCore::GetLockedRound() const
{
    return m_lockedRound;
}

ValueId
TendermintCore::GetValidValue() const
{
    return m_validValue;
}

Round
TendermintCore::GetValidRound() const
{
    return m_validRound;
}

ValidatorId
TendermintCore::GetProposer(Round round)
{
    return m_config.proposer ? m_config.proposer(m_height, round) : m_schedule.Get(m_height, round);
}

const std::map<Round, RoundMessages>&
TendermintCore::GetMessages() const
{
    return m_messages;
}

std::size_t
TendermintCore::GetPendingSize() const
{
    return m_pending.GetSize();
}

TimePoint
TendermintCore::GetTimeout(RoundStep step) const
{
    return m_deadlines[static_cast<std::size_t>(step)];
}

} // namespace ns3::tendermint
