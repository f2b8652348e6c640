// SPDX-License-Identifier: MIT
#include "forecast-detector.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::forecast
{

namespace
{

/** How long a peer is waited for while nothing is known of its path. */
constexpr int BLIND_PERIODS = 20;

} // namespace

ForecastDetector::ForecastDetector(std::shared_ptr<Forecaster> forecaster,
                                   std::shared_ptr<SharedForecast> shared,
                                   Nanos period,
                                   std::optional<Nanos> longest)
    : m_forecaster(std::move(forecaster)),
      m_shared(std::move(shared)),
      m_period(period),
      m_longest(longest)
{
}

void
ForecastDetector::Start(Nanos now)
{
    Await(now, now + BLIND_PERIODS * m_period);
}

void
ForecastDetector::OnArrival(const detection::PeerArrival& arrival)
{
    if (arrival.kind != detection::PeerArrival::Kind::HEARTBEAT)
    {
        return;
    }
    const auto order = m_order.Take(arrival);
    if (order == detection::HeartbeatOrder::Verdict::LATE)
    {
        return;
    }
    const bool restarted = !m_path || order == detection::HeartbeatOrder::Verdict::RESTART;
    if (!m_path)
    {
        m_path = &m_shared->paths.try_emplace(arrival.peer, m_period).first->second;
        m_shared->record.paths = m_shared->paths.size();
    }
    const std::optional<Silence> silence = m_path->Add(arrival, restarted, m_shared->record);
    m_failed = !silence || silence->isFailure;
    if (!m_failed)
    {
        m_shared->promise.Add(m_shared->record.Since(arrival.arrived),
                              silence->length,
                              m_waits,
                              silence->lateness);
    }
    m_waits = m_forecaster->Ask(m_path->Describe(m_shared->record)).Find(m_shared->promise.Cost());
    if (m_shared->promise.IsNew())
    {
        Start(arrival.arrived);
        return;
    }
    const Nanos wait = std::max(m_path->UntilDue() + Span(m_waits.chosen), m_period / 100);
    // With a fixed cost the forecast alone decides, so that studies can measure it.
    const Nanos failure =
        m_shared->promise.IsFixed() ? wait : Span(m_path->ShortestFailure(m_shared->record));
    Await(arrival.arrived, arrival.arrived + std::min(wait, failure));
}

Nanos
ForecastDetector::Span(double periods) const
{
    return Nanos(std::llround(periods * static_cast<double>(m_period.count())));
}

void
ForecastDetector::OnRefuted(bool agreed)
{
    if (!m_failed)
    {
        m_shared->promise.OnRefuted(agreed);
    }
}

void
ForecastDetector::Await(Nanos heard, Nanos deadline)
{
    m_heard = heard;
    m_deadline = m_longest ? std::min(deadline, heard + *m_longest) : deadline;
}

double
ForecastDetector::Level(Nanos now) const
{
    return m_heard ? static_cast<double>((now - *m_heard).count()) /
                         static_cast<double>((m_deadline - *m_heard).count())
                   : 0;
}

bool
ForecastDetector::Suspects(Nanos now) const
{
    return m_heard && now >= m_deadline;
}

std::optional<Nanos>
ForecastDetector::Deadline() const
{
    return m_heard ? std::optional<Nanos>(m_deadline) : std::nullopt;
}

} // namespace ns3::forecast
