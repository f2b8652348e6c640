// SPDX-License-Identifier: MIT
#include "scoreboard.h"

#include <algorithm>

namespace ns3::raft
{

namespace
{

/// A reorder window that is too long costs time only after a loss, so losses shorten it.
constexpr int LOSSES_TO_FORGET = 16;

} // namespace

void
Scoreboard::Clear()
{
    m_sent.clear();
    m_inFlight = m_outstanding = {};
    m_troubled = 0;
}

void
Scoreboard::Add(Range range, uint64_t bytes, uint64_t round, TimePoint now)
{
    Count(m_sent.emplace_back(range, bytes, round, now), +1);
}

void
Scoreboard::NoteArrival(uint64_t round, uint64_t reached, TimePoint now)
{
    m_answeredRound = std::max(m_answeredRound, round);
    const auto learnLateness = [&](const Sent& sent) {
        if (sent.round == round)
        {
            m_reorderWindow = std::max(m_reorderWindow, 2 * (now - sent.missingSince));
        }
    };
    if (m_replaced)
    {
        learnLateness(*m_replaced);
    }
    for (auto sent = m_sent.begin(); m_troubled > 0 && sent != m_sent.end(); ++sent)
    {
        const bool isTroubled = sent->state == State::MISSING || sent->state == State::LOST;
        if (isTroubled && (sent->round == round || sent->range.end <= reached))
        {
            learnLateness(*sent);
            SetState(*sent, State::IN_FLIGHT);
        }
    }
}

void
Scoreboard::NoteGap(uint64_t round, uint64_t reached, TimePoint now)
{
    const bool isCurrent = round >= m_answeredRound;
    NoteArrival(round, reached, now);
    const auto first =
        std::ranges::find_if(m_sent, [&](const Sent& sent) { return sent.range.end > reached; });
    // A follower that lacks an early message has not kept any, for example because it restarted.
    const bool hasForgotten = first != m_sent.end() && first->state == State::EARLY;
    for (Sent& sent : std::ranges::subrange(first, m_sent.end()))
    {
        const bool isOpen = sent.state == State::IN_FLIGHT;
        if (sent.round == round)
        {
            SetState(sent, State::EARLY);
        }
        else if (isCurrent && sent.round < round &&
                 (isOpen || (hasForgotten && sent.state == State::EARLY)))
        {
            SetState(sent, State::MISSING);
            sent.missingSince = now;
        }
    }
}

uint64_t
Scoreboard::DeclareLosses(TimePoint now, Duration longest)
{
    uint64_t bytes = 0;
    m_reorderWindow = std::min(m_reorderWindow, longest);
    for (auto sent = m_sent.begin(); m_troubled > 0 && sent != m_sent.end(); ++sent)
    {
        if (sent->state == State::MISSING && now - sent->missingSince >= m_reorderWindow)
        {
            SetState(*sent, State::LOST);
            bytes += sent->bytes;
            m_reorderWindow -= m_reorderWindow / LOSSES_TO_FORGET;
        }
    }
    return bytes;
}

std::optional<Range>
Scoreboard::FindLost() const
{
    const auto lost =
        m_troubled > 0 ? std::ranges::find(m_sent, State::LOST, &Sent::state) : m_sent.end();
    return lost == m_sent.end() ? std::nullopt : std::optional(lost->range);
}

void
Scoreboard::Resend(uint64_t round)
{
    Sent& sent = *std::ranges::find(m_sent, State::LOST, &Sent::state);
    m_replaced = sent;
    sent.round = round;
    SetState(sent, State::IN_FLIGHT);
}

uint64_t
Scoreboard::Acknowledge(uint64_t position)
{
    const uint64_t before = m_outstanding.bytes;
    auto open = m_sent.begin();
    for (; open != m_sent.end() && open->range.end <= position; ++open)
    {
        Count(*open, -1);
    }
    if (open != m_sent.end())
    {
        open->range.begin = std::max(open->range.begin, position);
    }
    m_sent.erase(m_sent.begin(), open);
    return before - m_outstanding.bytes;
}

bool
Scoreboard::Covers(uint64_t position) const
{
    return !m_sent.empty() && m_sent.front().range.begin <= position;
}

std::optional<TimePoint>
Scoreboard::GetOldest() const
{
    return m_sent.empty() ? std::nullopt : std::optional(m_sent.front().firstSentAt);
}

Scoreboard::Amount
Scoreboard::GetInFlight() const
{
    return m_inFlight;
}

Scoreboard::Amount
Scoreboard::GetOutstanding() const
{
    return m_outstanding;
}

/** Adds a message to the sums for a `sign` of +1, and takes it out of them for -1. */
void
Scoreboard::Count(const Sent& sent, int sign)
{
    const auto add = [&](Amount& amount) {
        amount.messages += sign;
        amount.bytes += sign * sent.bytes;
    };
    add(m_outstanding);
    if (sent.state == State::IN_FLIGHT || sent.state == State::MISSING)
    {
        add(m_inFlight);
    }
    if (sent.state == State::MISSING || sent.state == State::LOST)
    {
        m_troubled += sign;
    }
}

void
Scoreboard::SetState(Sent& sent, State state)
{
    Count(sent, -1);
    sent.state = state;
    Count(sent, +1);
}

} // namespace ns3::raft
