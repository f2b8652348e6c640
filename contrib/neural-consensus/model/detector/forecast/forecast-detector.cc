// SPDX-License-Identifier: MIT
#include "forecast-detector.h"

#include <utility>

namespace ns3::forecast
{

ForecastDetector::ForecastDetector(std::shared_ptr<SuspicionCore> core)
    : m_core(std::move(core))
{
}

void
ForecastDetector::Start(Nanos now)
{
    m_deadline = m_core->FirstDeadline(now);
}

void
ForecastDetector::OnArrival(const detection::PeerArrival& arrival)
{
    if (arrival.kind != detection::PeerArrival::Kind::HEARTBEAT)
    {
        return;
    }
    if (!std::exchange(m_knowsPeer, true))
    {
        m_core->Watch(arrival.peer, arrival.arrived);
    }
    m_core->OnHeartbeat(arrival);
    m_deadline = m_core->DeadlineOf(arrival.peer);
}

double
ForecastDetector::Level(Nanos now) const
{
    return m_deadline ? static_cast<double>((now - m_deadline->since).count()) /
                            static_cast<double>((m_deadline->at - m_deadline->since).count())
                      : 0;
}

bool
ForecastDetector::Suspects(Nanos now) const
{
    return m_deadline && now >= m_deadline->at;
}

std::optional<Nanos>
ForecastDetector::Deadline() const
{
    return m_deadline ? std::optional(m_deadline->at) : std::nullopt;
}

} // namespace ns3::forecast
