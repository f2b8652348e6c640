// SPDX-License-Identifier: MIT
#include "forecast-detector.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::forecast
{

namespace
{

using detection::Reason;

/** How long a peer is waited for while nothing is known of its path. */
constexpr int BLIND_PERIODS = 20;

/** The longest wait: so many times the longest silence on record, but at least so many periods. */
constexpr float LIMIT_FACTOR = 1.5F;
constexpr float LEAST_LIMIT = 9;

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
    Await(now, {{BLIND_PERIODS * m_period, Reason::CAREFUL_START}});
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
    const bool restarted = !m_promise || order == detection::HeartbeatOrder::Verdict::RESTART;
    if (!m_promise)
    {
        m_promise = &m_shared->promises.try_emplace(arrival.peer, m_shared->fresh).first->second;
    }
    detection::PeerArrival delivered = arrival; // a pause of the observer is none of the peer
    delivered.arrived -= arrival.waited;
    ObserverRecord& record = m_shared->record;
    const std::optional<Silence> silence = record.Add(delivered, m_period, restarted);
    const PathRecord& path = record.PathOf(arrival.peer);
    m_failed = !silence || silence->isFailure;
    if (!m_failed)
    {
        m_promise->Add(path.Age(), silence->length, m_waits, silence->lateness);
        m_shared->start.Add(delivered.arrived, *silence);
    }
    m_waits = m_forecaster->Ask(record.Describe(arrival.peer)).Find(m_promise->Cost());
    if (m_promise->IsNew())
    {
        Start(arrival.arrived);
        return;
    }
    // The heartbeat has already waited for the observer.
    const auto left = [&](Nanos wait, Reason reason) {
        return Wait{std::max(wait - arrival.waited, m_period / 100), reason};
    };
    WaitClaims claims{left(path.UntilDue() + Span(m_waits.chosen), Reason::FORECAST)};
    // With a fixed cost the forecast alone decides, so that studies can measure it.
    if (!m_promise->IsFixed())
    {
        const CarefulStart& start = m_shared->start;
        const std::optional<float> young = start.LongestWait(path);
        const float limit =
            std::max(young.value_or(LEAST_LIMIT), LIMIT_FACTOR * path.LongestSilence());
        claims.longest =
            left(Span(limit), young == limit ? Reason::CAREFUL_START : Reason::LONGEST_WAIT);
        claims.shortest =
            left(Span(start.ShortestWait(delivered.arrived, path)), Reason::CAREFUL_START);
    }
    Await(arrival.arrived, claims);
}

Nanos
ForecastDetector::Span(double periods) const
{
    return Nanos(std::llround(periods * static_cast<double>(m_period.count())));
}

void
ForecastDetector::OnRefuted(bool agreed)
{
    if (m_promise && !m_failed)
    {
        m_promise->OnRefuted(agreed);
    }
}

void
ForecastDetector::Await(Nanos heard, WaitClaims claims)
{
    claims.timeout = m_longest;
    m_heard = heard;
    m_wait = ChooseWait(claims);
}

double
ForecastDetector::Level(Nanos now) const
{
    return m_heard ? static_cast<double>((now - *m_heard).count()) /
                         static_cast<double>(m_wait.length.count())
                   : 0;
}

bool
ForecastDetector::Suspects(Nanos now) const
{
    return m_heard && now >= *m_heard + m_wait.length;
}

std::optional<Nanos>
ForecastDetector::Deadline() const
{
    return m_heard ? std::optional<Nanos>(*m_heard + m_wait.length) : std::nullopt;
}

Reason
ForecastDetector::DeadlineReason() const
{
    return m_wait.reason;
}

} // namespace ns3::forecast
