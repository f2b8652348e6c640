// SPDX-License-Identifier: MIT
#include "clock-drift.h"

#include <algorithm>
#include <cmath>

namespace ns3::codec
{

using std::chrono::nanoseconds;

nanoseconds
ClockDrift::At(nanoseconds sent) const
{
    return nanoseconds(std::llround(rate * static_cast<double>((sent - origin).count())));
}

double
DelayFloor::SlopeBetween(const Point& first, const Point& second)
{
    const double rise =
        static_cast<double>(second.delay.count()) - static_cast<double>(first.delay.count());
    return rise / static_cast<double>((second.sent - first.sent).count());
}

void
DelayFloor::Add(Nanos sent, Nanos delay)
{
    if (!m_hull.empty() && sent <= m_hull.back().sent)
    {
        return;
    }
    const Point next{sent, delay};
    while (m_hull.size() > 1 &&
           SlopeBetween(m_hull.end()[-2], m_hull.back()) >= SlopeBetween(m_hull.back(), next))
    {
        m_hull.pop_back();
    }
    m_hull.push_back(next);
}

nanoseconds
DelayFloor::Least(const ClockDrift& drift) const
{
    Nanos least = Nanos::max();
    for (const auto& [sent, delay] : m_hull)
    {
        least = std::min(least, delay - drift.At(sent));
    }
    return least;
}

double
DelayFloor::SlopeInTheMiddle() const
{
    const Nanos middle = m_hull.front().sent + (m_hull.back().sent - m_hull.front().sent) / 2;
    const auto after = std::ranges::upper_bound(m_hull, middle, {}, &Point::sent);
    return SlopeBetween(after[-1], *after);
}

std::pair<ClockDrift, ClockDrift>
DelayFloor::DriftsWith(const DelayFloor& back) const
{
    constexpr double FASTEST = 1e-3; // twice of what NTP can correct
    constexpr double TOLERANCE = 0.2;
    constexpr std::chrono::milliseconds LEAST_SUM{1};
    if (m_hull.size() < 2 || back.m_hull.size() < 2)
    {
        return {};
    }
    const double rate = (SlopeInTheMiddle() - back.SlopeInTheMiddle()) / 2;
    const ClockDrift there{rate, m_hull.front().sent};
    if (std::abs(SlopeInTheMiddle() - rate) > TOLERANCE * std::abs(rate) ||
        std::abs(rate) > FASTEST || std::chrono::abs(there.At(m_hull.back().sent)) < LEAST_SUM)
    {
        return {};
    }
    // The same moment by the other clock.
    return {there, {-rate, m_hull.front().sent + m_hull.front().delay}};
}

} // namespace ns3::codec
