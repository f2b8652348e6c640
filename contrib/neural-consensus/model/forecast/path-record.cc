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

/** A failure is a silence of so many periods, and so many times the longest one on record. */
constexpr float SHORTEST_FAILURE = 9;
constexpr float FAILURE_FACTOR = 3;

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
      m_trend(period)
{
}

std::optional<Silence>
PathRecord::Add(const detection::PeerArrival& heartbeat, bool restarted, ObserverRecord& observer)
{
    const Nanos now = observer.Since(heartbeat.arrived);
    const Nanos delay = heartbeat.arrived - heartbeat.peerClock;
    const auto silence =
        m_any && !restarted ? std::optional(SilenceUntil(now, observer)) : std::nullopt;
    const bool teaches = silence && !silence->isFailure;
    // Delays cannot rise faster than time goes on: otherwise the peer's clock was set back.
    if (!teaches || delay - m_lastDelay > now - m_arrived + m_period)
    {
        m_quickest = {};
    }
    m_begun = teaches ? m_begun : now;
    m_any = true;
    Remember(now, delay, teaches ? *silence : Silence{}, observer);
    return silence;
}

Silence
PathRecord::SilenceUntil(Nanos now, const ObserverRecord& observer) const
{
    Silence silence{Ratio(now - m_arrived, m_period),
                    Ratio(std::max(now - m_due, Nanos(0)), m_period)};
    silence.isFailure = silence.length >= ShortestFailure(observer);
    return silence;
}

float
PathRecord::ShortestFailure(const ObserverRecord& observer) const
{
    const float latest =
        std::max(m_record.GetTail().lateness[0], observer.lateness.GetTail().lateness[0]);
    return std::max(SHORTEST_FAILURE, FAILURE_FACTOR * (1 + codec::QuickExp(latest)));
}

void
PathRecord::Remember(Nanos now, Nanos delay, const Silence& silence, ObserverRecord& observer)
{
    m_lateness = silence.lateness;
    m_delay = Ratio(ExcessOf(now, delay), m_period);
    for (RecentPast& past : m_past)
    {
        past.Add(now, m_delay, m_lateness);
    }
    observer.second.Add(now, m_delay, m_lateness);
    observer.moment.Add(now, m_delay, m_lateness);
    const float unrest = m_trend.Unrest();
    m_record.Add(now, m_lateness, unrest, 1);
    observer.lateness.Add(now, m_lateness, unrest, observer.paths);
    if (m_lateness > MISSED && silence.length > 1 + MISSED)
    {
        observer.rhythm.Add(m_due);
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

Inputs
PathRecord::Describe(const ObserverRecord& observer) const
{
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
    const LatenessRecord::Tail& tail = observer.lateness.GetTail();
    append(m_record.GetTail().lateness, 0, 4);
    append(tail.lateness, 0, 4);
    for (const RecentPast* past : {&observer.second, &observer.moment})
    {
        *next++ = Log(past->Get().delay);
        *next++ = Log(past->Get().lateness);
    }
    const float tenSeconds = Ratio(std::chrono::seconds(10), m_period);
    *next++ = Log(m_record.Count() / tenSeconds);
    *next++ = Log(observer.lateness.Count() / static_cast<float>(observer.paths) / tenSeconds);
    append(m_trend.Describe(), 0, PathTrend::INPUTS);
    append(observer.rhythm.Describe(m_due), 0, 4);
    append(tail.lateness, 4, 2);
    for (std::size_t rank = 0; rank < 3; ++rank)
    {
        *next++ = Log(0.03F + tail.lateness[rank] - tail.lateness[rank + 1]);
    }
    *next++ = tail.warning[1];
    *next++ = tail.warning[3];
    *next++ = m_trend.Unrest() - observer.lateness.UsualUnrest();
    *next++ = Log(Ratio(m_period, std::chrono::seconds(1)));
    return inputs;
}

} // namespace ns3::forecast
