// SPDX-License-Identifier: MIT
#include "recent-delay-detector.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::detection
{

namespace
{

/** Delays differ by less, whatever the clocks show. */
constexpr Nanos ORIGIN = std::chrono::hours(24);

} // namespace

RecentDelayDetector::RecentDelayDetector(const RecentDelaySettings& settings)
    : m_settings(settings),
      m_quickest(std::chrono::minutes(1)),
      m_slowest(settings.window),
      m_tolerated(settings.timeout)
{
    if (settings.timeout <= Nanos(0) || settings.window < std::chrono::milliseconds(1))
    {
        throw std::invalid_argument(
            "recent-delay: expected a timeout above 0 and a window of 1 ms or more");
    }
}

void
RecentDelayDetector::Start(Nanos now)
{
    m_last = now;
}

void
RecentDelayDetector::OnArrival(const PeerArrival& arrival)
{
    if (arrival.kind != PeerArrival::Kind::HEARTBEAT ||
        m_order.Take(arrival) == HeartbeatOrder::Verdict::LATE)
    {
        return;
    }
    const Nanos delay = arrival.arrived - arrival.peerClock;
    if (!m_begun || delay - m_first >= ORIGIN || m_first - delay >= ORIGIN)
    {
        m_begun = arrival.arrived;
        m_first = delay;
        m_quickest = Quickness(std::chrono::minutes(1));
        m_slowest = Slowness(m_settings.window);
    }
    const Nanos now = arrival.arrived - *m_begun;
    m_quickest.Add(now, ORIGIN + m_first - delay);
    m_slowest.Add(now, delay - m_first + m_quickest.Get(now) - ORIGIN);
    m_last = arrival.arrived;
    m_tolerated = m_settings.timeout + m_slowest.Get(now);
}

double
RecentDelayDetector::Level(Nanos now) const
{
    return m_last ? static_cast<double>((now - *m_last).count()) /
                        static_cast<double>(m_tolerated.count())
                  : 0;
}

bool
RecentDelayDetector::Suspects(Nanos now) const
{
    return m_last && now - *m_last >= m_tolerated;
}

std::optional<Nanos>
RecentDelayDetector::Deadline() const
{
    return m_last ? std::optional<Nanos>(*m_last + m_tolerated) : std::nullopt;
}

} // namespace ns3::detection
