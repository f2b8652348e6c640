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

/** A failure counts like this much downtime, since the requests that meet it wait for long. */
constexpr Nanos FAILURE_COST = std::chrono::seconds(10);

/** The jitter is a fading mean. The limit keeps a single step, as at a fault, from raising it. */
constexpr int HEARTBEATS_OF_JITTER = 300;
constexpr Nanos LARGEST_JITTER = std::chrono::milliseconds(20);

/** The growth of the heap is a fading mean over so many heartbeats. */
constexpr float HEARTBEATS_OF_GROWTH = 15;

/** A young heap that falls below this share of its last reading was collected. */
constexpr float COLLECTED = 0.6F;

} // namespace

ServerRecord::ServerRecord(Nanos period, std::shared_ptr<forecast::ObserverRecord> paths)
    : m_period(period),
      m_paths(paths ? std::move(paths) : std::make_shared<forecast::ObserverRecord>()),
      m_failures{MEMORY},
      m_silences{AFTERMATH}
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
ServerRecord::Add(const detection::PeerArrival& message)
{
    const Nanos now = message.arrived;
    const Nanos late = now - m_message.value_or(now) - m_period;
    const Nanos silence = late >= NOTICED ? late : Nanos(0);
    m_first = m_first.value_or(now);
    m_message = now;
    const bool isReply = message.kind == detection::PeerArrival::Kind::REPLY;
    if (!isReply && AddHeartbeat(message))
    {
        AddCrash(now);
        return {};
    }
    if (silence > Nanos(0))
    {
        m_silenceBegin = now - silence - m_period;
        m_silenceEnd = now;
        m_silences.Add(now);
    }
    if (silence >= FAILOVER + m_period)
    {
        m_failures.Add(now);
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
ServerRecord::AddCrash(Nanos now)
{
    m_failures.Add(now);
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

double
ServerRecord::FadingCount::At(Nanos now) const
{
    return count * std::exp(-InSeconds(std::max(now - last, Nanos(0))) / InSeconds(memory));
}

void
ServerRecord::FadingCount::Add(Nanos now)
{
    count = At(now) + 1;
    last = now;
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
ServerRecord::Leads() const
{
    return m_heartbeat && m_heartbeat->status.coordinator;
}

uint64_t
ServerRecord::Term() const
{
    return m_heartbeat ? m_heartbeat->status.attempt : 0;
}

bool
ServerRecord::IsAwake(Nanos now) const
{
    return m_heartbeat && Path().LatenessAt(now) * InSeconds(m_period) < InSeconds(NOTICED);
}

detection::FailureClass
ServerRecord::ReportBesidePauses(Nanos now) const
{
    const bool wasSilent = m_silenceEnd && now - *m_silenceEnd < AFTERMATH;
    return wasSilent ? detection::FailureClass::HEALTHY : report;
}

double
ServerRecord::DelayLoss() const
{
    return LossOfDelay(fitness.commit + fitness.clients);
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

void
ServerRecord::SetFitness(const Fitness& told)
{
    const Nanos change = std::min(std::chrono::abs(told.commit - fitness.commit), LARGEST_JITTER);
    m_jitterSamples = std::min(m_jitterSamples + 1, HEARTBEATS_OF_JITTER);
    m_jitter += (change - m_jitter) / m_jitterSamples;
    fitness = told;
    // The transfer may be over before the first heartbeat that tells of the diagnosis.
    if (std::exchange(m_didLead, Leads()) || Leads())
    {
        m_hasLeftFailing = told.condition == Condition::FAILING;
    }
}

bool
ServerRecord::HasLeftFailing() const
{
    return m_hasLeftFailing;
}

Nanos
ServerRecord::Jitter() const
{
    return m_jitter;
}

std::optional<double>
ServerRecord::SilencesInHorizon(Nanos now) const
{
    return m_silenceEnd
               ? std::optional(m_silences.At(now) * InSeconds(HORIZON) / InSeconds(AFTERMATH))
               : std::nullopt;
}

double
ServerRecord::FailureLoss(Nanos now) const
{
    const Nanos watched = std::clamp(now - m_first.value_or(now), HORIZON, MEMORY);
    return m_failures.At(now) * InSeconds(FAILURE_COST) / InSeconds(watched);
}

} // namespace ns3::leadership
