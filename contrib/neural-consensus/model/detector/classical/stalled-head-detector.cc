// SPDX-License-Identifier: MIT
#include "stalled-head-detector.h"

namespace ns3::detection
{

StalledHeadDetector::StalledHeadDetector(Nanos timeout, Nanos interval)
    : m_timeout(timeout),
      m_interval(interval)
{
}

void
StalledHeadDetector::Start(Nanos now)
{
    m_start = now;
    m_last = now;
}

void
StalledHeadDetector::OnArrival(const PeerArrival& arrival)
{
    if (arrival.status.settled > m_settled)
    {
        m_settled = arrival.status.settled;
        m_last = arrival.arrived;
    }
}

double
StalledHeadDetector::Level(Nanos now) const
{
    return m_start ? static_cast<double>((now - m_last).count()) /
                         static_cast<double>(m_timeout.count())
                   : 0;
}

bool
StalledHeadDetector::Suspects(Nanos now) const
{
    const std::optional<Nanos> deadline = Deadline();
    return deadline && now >= *deadline;
}

std::optional<Nanos>
StalledHeadDetector::Deadline() const
{
    if (!m_start)
    {
        return std::nullopt;
    }
    const Nanos tooOld = m_last + m_timeout - *m_start;
    const auto looks = (tooOld.count() + m_interval.count() - 1) / m_interval.count();
    return *m_start + looks * m_interval;
}

} // namespace ns3::detection
