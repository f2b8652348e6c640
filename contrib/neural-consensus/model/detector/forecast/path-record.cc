// SPDX-License-Identifier: MIT
#include "path-record.h"

#include "model/codec/quick-exp.h"

#include <algorithm>
#include <chrono>

namespace ns3::forecast
{

namespace
{

constexpr Nanos QUICKEST_PIECE = std::chrono::seconds(15);

/** A rare silence lasts so many periods, and so many times the longest one on record. */
constexpr float SHORTEST_RARE = 9;
constexpr float RARE_FACTOR = 3;

/** A stall is a lateness of so many periods. A long one has this share of the fourth highest. */
constexpr float LEAST_STALL = 0.3F;
constexpr float LONG_STALL = 0.5F;

/** From this lateness on, in periods, a heartbeat was missed. */
constexpr float MISSED = 0.7F;

} // namespace

PathRecord::PathRecord(Nanos period)
    : m_period(period),
      m_past{RecentPast(std::chrono::seconds(1)),
             RecentPast(std::chrono::seconds(5)),
             RecentPast(std::chrono::seconds(20)),
             RecentPast(std::chrono::seconds(60)),
             RecentPast(std::chrono::seconds(600))},
      m_trend(period),
      m_stalls(period),
      m_longStalls(period)
{
}

std::optional<Silence>
PathRecord::Add(const detection::PeerArrival& heartbeat, bool restarted, const Trouble& common)
{
    m_origin = m_any ? m_origin : heartbeat.arrived;
    const Nanos now = heartbeat.arrived - m_origin;
    const Nanos delay = heartbeat.arrived - heartbeat.peerClock;
    const bool losesHeartbeats = heartbeat.sequence > m_sequence + 2;
    const auto silence =
        m_any && !restarted ? std::optional(Judge(now, losesHeartbeats, common)) : std::nullopt;
    const bool teaches = silence && !silence->isFailure;
    // Delays cannot rise faster than time goes on: otherwise the peer's clock was set back.
    if (!teaches || delay - m_lastDelay > now - m_arrived + m_period)
    {
        m_quickest = {};
    }
    m_begun = teaches ? m_begun : now;
    m_any = true;
    m_sequence = heartbeat.sequence;
    Remember(now, delay, teaches ? *silence : Silence{});
    if (!silence)
    {
        m_heap.Add(std::nullopt, 0, 0); // the empty heap of a new process is no collection
    }
    if (m_heap.Add(heartbeat.heap, silence ? silence->length : 0, m_past[0].Get().lateness))
    {
        m_stalls.OnCollection(now);
        m_longStalls.OnCollection(now);
    }
    return silence;
}

/** @return the silence until now. If it shows that earlier ones were no failures, learns these. */
Silence
PathRecord::Judge(Nanos now, bool losesHeartbeats, const Trouble& common)
{
    Silence silence{Ratio(now - m_arrived, m_period), LatenessAt(m_origin + now)};
    if (silence.length < SHORTEST_RARE ||
        silence.length < RARE_FACTOR * std::max(LongestSilence(), 1 + codec::QuickExp(common[0])))
    {
        return silence;
    }
    const auto earlier =
        m_rare.Recall({m_due, silence.lateness, m_heap.Estimate()}, losesHeartbeats);
    for (const StallRecord::Stall& stall : earlier)
    {
        m_record.Add(now, stall.lateness, m_record.UsualUnrest());
        RememberStall(stall);
    }
    silence.isFailure = earlier.empty();
    return silence;
}

void
PathRecord::RememberStall(const StallRecord::Stall& stall)
{
    m_stalls.Add(stall, LEAST_STALL);
    m_longStalls.Add(stall, LONG_STALL * codec::QuickExp(m_record.GetTail().lateness[1]));
}

void
PathRecord::Remember(Nanos now, Nanos delay, const Silence& silence)
{
    m_lateness = silence.lateness;
    m_delay = Ratio(ExcessOf(now, delay), m_period);
    for (RecentPast& past : m_past)
    {
        past.Add(now, m_delay, m_lateness);
    }
    m_record.Add(now, m_lateness, m_trend.Unrest());
    if (m_lateness >= LEAST_STALL)
    {
        RememberStall({m_due, m_lateness, m_heap.Estimate()});
    }
    if (m_lateness > MISSED && silence.length > 1 + MISSED)
    {
        m_rhythm.Add(m_due);
    }
    m_trend.Add(m_delay, silence.length);
    const double early = std::min(m_delay - m_trend.LastingDelay(), 1.0F);
    m_due = now + std::chrono::round<Nanos>((1 - early) * m_period);
    m_arrived = now;
    m_lastDelay = delay;
}

/** @return how much longer a heartbeat took than the quickest one of the last minute */
Nanos
PathRecord::ExcessOf(Nanos now, Nanos delay)
{
    const int64_t number = now / QUICKEST_PIECE;
    Quickest& present = m_quickest[static_cast<std::size_t>(number) % m_quickest.size()];
    if (present.number != number)
    {
        present = {number, delay};
    }
    present.delay = std::min(present.delay, delay);
    Nanos usual = delay;
    for (const Quickest& quickest : m_quickest)
    {
        if (quickest.number > number - static_cast<int64_t>(m_quickest.size()))
        {
            usual = std::min(usual, quickest.delay);
        }
    }
    return delay - usual;
}

Nanos
PathRecord::UntilDue() const
{
    return m_due - m_arrived;
}

float
PathRecord::LatenessAt(Nanos arrival) const
{
    return Ratio(std::max(arrival - m_origin - m_due, Nanos(0)), m_period);
}

Nanos
PathRecord::Age() const
{
    return m_arrived;
}

float
PathRecord::LongestSilence() const
{
    return 1 + codec::QuickExp(m_record.GetTail().lateness[0]);
}

float
PathRecord::HighestDelay() const
{
    return m_past.back().Get().delay;
}

Trouble
PathRecord::TroubleAt(Nanos now) const
{
    const Nanos silence = now - m_origin - m_arrived;
    Trouble trouble = NO_TROUBLE;
    if (m_any && silence < std::chrono::minutes(10))
    {
        const auto& tail = m_record.GetTail().lateness;
        std::ranges::copy(tail, trouble.begin());
    }
    for (std::size_t i = 0; m_any && i < 2; ++i)
    {
        if (silence <= std::chrono::seconds(i == 0 ? 1 : 5))
        {
            trouble[LatenessRecord::RANKS + 2 * i] = Log(m_past[i].Get().delay);
            trouble[LatenessRecord::RANKS + 2 * i + 1] = Log(m_past[i].Get().lateness);
        }
    }
    return trouble;
}

Inputs
PathRecord::Describe(const Trouble& common) const
{
    Trouble worst = TroubleAt(m_origin + m_arrived);
    for (std::size_t i = 0; i < worst.size(); ++i)
    {
        worst[i] = std::max(worst[i], common[i]);
    }
    Inputs inputs{};
    auto next = inputs.begin();
    const auto append = [&next](const auto& values, std::size_t from, std::size_t count) {
        next = std::copy_n(values.begin() + from, count, next);
    };
    *next++ = Log(m_delay);
    *next++ = Log(m_lateness);
    for (const RecentPast& past : m_past)
    {
        const RecentPast::Summary& seen = past.Get();
        const float sent = Ratio(m_arrived - std::max(past.Since(), m_begun) + m_period, m_period);
        *next++ = Log(seen.delay);
        *next++ = Log(seen.lateness);
        *next++ = Log(1.05F - std::min(1.0F, seen.count / sent));
    }
    const LatenessRecord::Tail& tail = m_record.GetTail();
    append(tail.lateness, 0, 4);
    append(worst, 0, 4);
    append(worst, LatenessRecord::RANKS, 4);
    next = std::fill_n(next, 2, Log(m_record.Count() / Ratio(std::chrono::seconds(10), m_period)));
    append(m_trend.Describe(), 0, PathTrend::INPUTS);
    append(m_rhythm.Describe(m_due), 0, 4);
    append(worst, 4, 2);
    for (std::size_t rank = 0; rank < 3; ++rank)
    {
        *next++ = Log(0.03F + worst[rank] - worst[rank + 1]);
    }
    *next++ = tail.warning[1];
    *next++ = tail.warning[3];
    *next++ = m_trend.Unrest() - m_record.UsualUnrest();
    *next++ = Log(Ratio(m_period, std::chrono::seconds(1)));
    const auto heap = m_heap.Estimate();
    append(m_stalls.Describe(m_due, heap), 0, StallRecord::INPUTS);
    append(m_longStalls.Describe(m_due, heap), 0, StallRecord::INPUTS);
    append(m_heap.Describe(), 0, HeapRecord::INPUTS);
    append(tail.between, 0, 4);
    for (std::size_t rank = 1; rank < 3; ++rank)
    {
        *next++ = Log(0.03F + tail.lateness[rank] - tail.between[rank]);
        *next++ = Log(0.03F + tail.between[rank] - tail.lateness[rank + 1]);
    }
    return inputs;
}

} // namespace ns3::forecast
