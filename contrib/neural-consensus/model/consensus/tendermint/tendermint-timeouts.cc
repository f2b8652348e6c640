// Timeouts as deadlines, and what happens when they expire (lines 57 to 67). One runs only as long
// as it can do something.

#include "tendermint-core.h"

#include <algorithm>

namespace ns3::tendermint
{

void
TendermintCore::SetClock(TimePoint now)
{
    // A clock that is set back takes the timeouts with it, so that they last no longer. At the
    // start they are counted from 0.
    const Duration by = m_started ? std::min(now - m_now, Duration::zero()) : now;
    for (TimePoint& deadline : m_deadlines)
    {
        deadline += deadline == NEVER ? Duration::zero() : by;
    }
    m_now = now;
    m_started = true;
}

void
TendermintCore::StartTimeout(RoundStep step, Duration inRoundZero)
{
    TimePoint& deadline = m_deadlines[static_cast<std::size_t>(step)];
    if (deadline == NEVER) // "for the first time" (lines 34, 47)
    {
        deadline = m_now + inRoundZero + m_round * m_config.timeoutIncrement;
    }
}

void
TendermintCore::On(const Tick& /* tick */)
{
    // An update has room for one decision.
    while (!m_update.decision && NextDeadline() <= m_now)
    {
        const auto earliest = std::ranges::min_element(m_deadlines);
        const auto step = static_cast<RoundStep>(earliest - m_deadlines.begin());
        On(Timeout{m_height, m_round, step});
    }
}

void
TendermintCore::On(const Timeout& timeout)
{
    if (timeout.height != m_height || timeout.round != m_round)
    {
        return; // overtaken
    }
    if (timeout.step == RoundStep::DECIDED && m_step == RoundStep::DECIDED)
    {
        Begin({m_height + 1, 0}, "the next height (line 54)");
    }
    else if (timeout.step == RoundStep::PRECOMMIT && m_step != RoundStep::DECIDED)
    {
        Begin({m_height, m_round + 1}, "the precommit timeout expired (line 65)");
    }
    else if (timeout.step == RoundStep::PREVOTE && m_step == RoundStep::PREVOTE)
    {
        m_unwritten.emplace_back(timeout);
        Precommit(NIL, "the prevote timeout expired (line 61)");
    }
    else if (timeout.step == RoundStep::PROPOSE && m_step == RoundStep::PROPOSE)
    {
        m_unwritten.emplace_back(timeout);
        Prevote(NIL, "the propose timeout expired (line 57)");
    }
}

TimePoint
TendermintCore::NextDeadline() const
{
    return *std::ranges::min_element(m_deadlines);
}

} // namespace ns3::tendermint
