// SPDX-License-Identifier: MIT
#include "server-record.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace ns3::leadership
{

namespace
{

/** Failures and silences count e times less after this time. */
constexpr Nanos MEMORY = std::chrono::minutes(5);

/** The classifier goes on reporting a server for about this long after a pause. */
constexpr Nanos AFTERMATH = std::chrono::seconds(15);

/** From this mean Foresight() on, the forecast alone tells what silences will cost. */
constexpr double TRUSTED_FROM = 0.5;

/** The growth of the heap is a fading mean over so many heartbeats. */
constexpr float HEARTBEATS_OF_GROWTH = 15;

/** A young heap that falls below this share of its last reading was collected. */
constexpr float COLLECTED = 0.6F;

} // namespace

ServerRecord::ServerRecord(Nanos period, std::shared_ptr<forecast::ObserverRecord> paths)
    : m_period(period),
      m_paths(paths ? std::move(paths) : std::make_shared<forecast::ObserverRecord>())
{
}

void
ServerRecord::Restart()
{
    m_order = {};
    m_heartbeat.reset();
    m_message.reset();
    fitness.report = report = detection::FailureClass::HEALTHY;
}

Nanos
ServerRecord::Add(const detection::PeerArrival& message, double foreseen)
{
    const Nanos now = message.arrived;
    const Nanos silence = IsSilent(now) ? now - *m_message - m_period : Nanos(0);
    m_first = m_first.value_or(now);
    m_message = now;
    const bool isReply = message.kind == detection::PeerArrival::Kind::REPLY;
    if (!isReply && AddHeartbeat(message))
    {
        AddFailure(now);
        return {};
    }
    if (silence > Nanos(0))
    {
        AddSilence(now, silence, foreseen);
    }
    if (isReply)
    {
        AddRoundTrip(now, message.roundTrip);
    }
    return silence;
}

/** @return whether the host's process has restarted */
bool
ServerRecord::AddHeartbeat(const detection::PeerArrival& heartbeat)
{
    const auto order = m_order.Take(heartbeat);
    if (order == detection::HeartbeatOrder::Verdict::LATE)
    {
        return false;
    }
    const auto before = std::exchange(m_heartbeat, heartbeat);
    const bool hasRestarted = before && order == detection::HeartbeatOrder::Verdict::RESTART;
    m_id = heartbeat.peer;
    m_paths->Add(heartbeat, m_period, hasRestarted || !before);
    if (before && before->heap && heartbeat.heap &&
        heartbeat.heap->young >= COLLECTED * before->heap->young)
    {
        m_heapGrowth +=
            (heartbeat.heap->young - before->heap->young - m_heapGrowth) / HEARTBEATS_OF_GROWTH;
    }
    return hasRestarted;
}

void
ServerRecord::AddSilence(Nanos now, Nanos silence, double foreseen)
{
    const Nanos cost = std::min(silence, FAILOVER);
    m_past = PastAt(now);
    m_pastAt = now;
    m_past.silenceCost += InSeconds(cost);
    m_past.silences += 1;
    m_past.foreseen += foreseen;
    m_downtime += cost;
    m_silenceBegin = now - silence - m_period;
    m_silenceEnd = now;
}

void
ServerRecord::AddFailure(Nanos now)
{
    m_past = PastAt(now);
    m_pastAt = now;
    m_past.failureCost += InSeconds(FAILOVER);
    m_downtime += FAILOVER;
}

void
ServerRecord::AddRoundTrip(Nanos now, Nanos roundTrip)
{
    m_distance = m_replies == 0 ? roundTrip : std::min(m_distance, roundTrip);
    // All heartbeats that waited out a pause are answered late, which counts among the silences.
    const Nanos paused =
        m_silenceEnd ? *m_silenceEnd - std::max(now - roundTrip, m_silenceBegin) : Nanos(0);
    m_roundTrips[m_replies++ % m_roundTrips.size()] =
        std::clamp(roundTrip - paused, m_distance, roundTrip);
}

ServerRecord::Past
ServerRecord::PastAt(Nanos now) const
{
    const double kept =
        std::exp(-InSeconds(std::max(now - m_pastAt, Nanos(0))) / InSeconds(MEMORY));
    return {kept * m_past.failureCost,
            kept * m_past.silenceCost,
            kept * m_past.silences,
            kept * m_past.foreseen};
}

/** @return the time that the sums of Past stand for */
Nanos
ServerRecord::Watched(Nanos now) const
{
    return std::clamp(now - m_first.value_or(now), HORIZON, MEMORY);
}

const std::optional<detection::PeerArrival>&
ServerRecord::LastHeartbeat() const
{
    return m_heartbeat;
}

std::optional<Nanos>
ServerRecord::LastMessage() const
{
    return m_message;
}

bool
ServerRecord::IsAwake(Nanos now) const
{
    return m_heartbeat && Path().LatenessAt(now) * InSeconds(m_period) < InSeconds(NOTICED);
}

bool
ServerRecord::IsSilent(Nanos now) const
{
    return m_message && now - *m_message >= m_period + NOTICED;
}

bool
ServerRecord::WasSilent(Nanos now) const
{
    return m_silenceEnd && now - *m_silenceEnd < AFTERMATH;
}

float
ServerRecord::HeapGrowth() const
{
    return std::max(m_heapGrowth, 0.0F);
}

const forecast::PathRecord&
ServerRecord::Path() const
{
    return m_paths->PathOf(m_id);
}

forecast::Inputs
ServerRecord::Describe() const
{
    return m_paths->Describe(m_id);
}

std::optional<Nanos>
ServerRecord::RoundTrip() const
{
    if (m_replies == 0)
    {
        return std::nullopt;
    }
    auto sorted = m_roundTrips;
    const auto count = static_cast<std::ptrdiff_t>(std::min(m_replies, sorted.size()));
    std::nth_element(sorted.begin(), sorted.begin() + count / 2, sorted.begin() + count);
    return sorted[count / 2];
}

Nanos
ServerRecord::Distance() const
{
    return m_distance;
}

double
ServerRecord::Foresight(Nanos now, double chance) const
{
    const double usual = (PastAt(now).silences + 1) * InSeconds(m_period) / InSeconds(Watched(now));
    return 1 - usual / std::max(chance, usual / 2);
}

double
ServerRecord::Foreseen(double expected) const
{
    const double mean = (m_past.foreseen + expected) / (m_past.silences + 1);
    // The forecast counts only the next silence in the horizon, so the record tells of the others.
    const double inHorizon = m_past.silences * InSeconds(HORIZON) / InSeconds(Watched(m_pastAt));
    return m_silenceEnd ? std::clamp(mean / TRUSTED_FROM, 0.0, 1 / std::max(inHorizon, 1.0)) : 0;
}

double
ServerRecord::RecordedLoss(Nanos now, double foreseen, Nanos forgiven) const
{
    const Past past = PastAt(now);
    const double cost = past.failureCost + (1 - foreseen) * past.silenceCost;
    return std::max(cost - InSeconds(forgiven), 0.0) / InSeconds(Watched(now));
}

Nanos
ServerRecord::Downtime() const
{
    return m_downtime;
}

} // namespace ns3::leadership
