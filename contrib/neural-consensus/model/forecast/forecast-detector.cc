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

/** The longest wait: so many times the longest silence on record, but at least so many periods. */
constexpr float LIMIT_FACTOR = 1.5F;
constexpr float LEAST_LIMIT = 9;
constexpr float LIMIT_OF_NEW_PATH = 45;

/** The same before the first heartbeat, when there is nothing to forecast from. */
constexpr float LIMIT_OF_UNHEARD = 20;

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
    Await(now, {{Span(LIMIT_OF_UNHEARD), Reason::LONGEST_WAIT}});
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
        m_promise =
            &m_shared->promises.try_emplace(arrival.peer, m_shared->fresh.value()).first->second;
    }
    detection::PeerArrival delivered = arrival; // a pause of the observer is none of the peer
    delivered.arrived -= arrival.waited;
    ObserverRecord& record = *m_shared->record;
    const std::optional<Silence> silence = record.Add(delivered, m_period, restarted);
    const PathRecord& path = record.PathOf(arrival.peer);
    m_failed = !silence || silence->isFailure;
    if (!m_failed)
    {
        m_promise->Add(path.Age(), silence->length, m_waits, silence->lateness);
    }
    const Outlook& outlook = m_forecaster->Ask(record.Describe(arrival.peer));
    m_waits = outlook.Find(m_promise->Cost(outlook));
    // The heartbeat has already waited for the observer.
    const auto left = [&](Nanos wait, Reason reason) {
        return Wait{std::max(wait - arrival.waited, m_period / 100), reason};
    };
    WaitClaims claims{left(path.UntilDue() + Span(m_waits.chosen), Reason::FORECAST)};
    // With a fixed cost the forecast alone decides, so that studies can measure it.
    if (!m_promise->IsFixed())
    {
        claims.longest = left(LongestWait(path.LongestSilence()), Reason::LONGEST_WAIT);
    }
    Await(arrival.arrived, claims);
}

Nanos
ForecastDetector::LongestWait(float longestSilence) const
{
    const double youth = m_promise->Youth();
    return Span(std::max<double>(LEAST_LIMIT + youth * (LIMIT_OF_NEW_PATH - LEAST_LIMIT),
                                 LIMIT_FACTOR * longestSilence));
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
