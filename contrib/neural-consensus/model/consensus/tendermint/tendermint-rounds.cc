// From one round to the next, and from one height to the next (lines 10 to 21, 49 to 56).

#include "tendermint-core.h"

namespace ns3::tendermint
{

void
TendermintCore::EnterHeight(Height height)
{
    m_height = height;
    m_round = NO_ROUND;
    m_lockedValue = m_validValue = NIL; // line 53
    m_lockedRound = m_validRound = NO_ROUND;
    m_messages.clear();
}

void
TendermintCore::Begin(const BeginRound& next, const char* reason)
{
    if (next.height != m_height)
    {
        EnterHeight(next.height);
    }
    m_unwritten.emplace_back(next);
    m_round = next.round;
    m_deadlines.fill(NEVER);
    MoveTo(RoundStep::PROPOSE, reason);
    // An application may be slow to answer, so the timeout of line 21 runs for the proposer, too.
    StartTimeout(RoundStep::PROPOSE, m_config.proposeTimeout);
    m_update.valueWanted.reset();
    m_valueWanted = GetProposer(m_round) == m_config.id && m_validValue == NIL;
    if (m_valueWanted)
    {
        m_update.valueWanted = ValueRequest{m_height, m_round}; // line 18
    }
    else if (GetProposer(m_round) == m_config.id)
    {
        Propose(m_validValue); // line 16
    }
    for (const Incoming& message : m_pending.Take(m_height, m_round))
    {
        std::visit([this](const auto& m) { On(m); }, message);
    }
    SkipRounds();
}

void
TendermintCore::SkipRounds()
{
    if (m_step == RoundStep::DECIDED)
    {
        return; // by what was taken in just now
    }
    const auto powers = m_pending.GetPowers(m_validators, m_height);
    for (auto later = powers.rbegin(); later != powers.rend(); ++later)
    {
        const Power power = later->second;
        if (m_config.skipNeedsQuorum ? m_validators.IsQuorum(power) : m_validators.IsThird(power))
        {
            Begin({m_height, later->first}, "others are in a later round (line 55)");
            return;
        }
    }
}

void
TendermintCore::On(const ProposeValue& answer)
{
    if (!m_valueWanted || answer.height != m_height || answer.round != m_round)
    {
        return; // the round is over
    }
    if (answer.value == NIL)
    {
        Reject(NO_VALIDATOR, "nothing as the value to propose");
        return;
    }
    m_unwritten.emplace_back(answer);
    m_valueWanted = false;
    m_update.valueWanted.reset();
    Propose(answer.value);
}

void
TendermintCore::Propose(ValueId value)
{
    m_update.messages.emplace_back(
        Proposal{m_config.id, m_height, m_round, value, m_validRound, Signature{}}); // line 19
}

void
TendermintCore::Decide(const Commit& commit, Duration pause, const char* reason)
{
    if (commit.height != m_height)
    {
        EnterHeight(commit.height);
    }
    m_unwritten.emplace_back(commit);
    m_update.decision = commit; // line 51
    m_update.valueWanted.reset();
    m_valueWanted = false;
    MoveTo(RoundStep::DECIDED, reason);
    m_deadlines[static_cast<std::size_t>(RoundStep::DECIDED)] = m_now + pause;
}

} // namespace ns3::tendermint
