// SPDX-License-Identifier: MIT
#include "round-trip-meter.h"

#include <algorithm>
#include <utility>

namespace ns3::raft
{

namespace
{

constexpr double HEARTBEATS_IN_THE_LOSS = 64;
constexpr int FEWEST_IN_THE_MEAN = 8;
constexpr int MOST_IN_THE_MEAN = 32;
/// Keeps one pause or stall from counting for much.
constexpr double MOST_STRETCH = 3;

} // namespace

void
RoundTripMeter::Start(const Probe& probe)
{
    m_probe = m_probe.value_or(probe);
}

std::optional<RoundTripMeter::Probe>
RoundTripMeter::Stop(uint64_t round, TimePoint now)
{
    if (!m_probe || round < m_probe->round)
    {
        return std::nullopt;
    }
    m_loss += ((round == m_probe->round ? 0 : 1) - m_loss) / HEARTBEATS_IN_THE_LOSS;
    m_latest = now - m_probe->sentAt;
    m_least = std::min(m_least.value_or(m_latest), m_latest);
    return std::exchange(m_probe, std::nullopt);
}

double
RoundTripMeter::GetLoss() const
{
    return m_loss;
}

Duration
RoundTripMeter::GetLatest() const
{
    return m_latest;
}

Duration
RoundTripMeter::GetCurrent(TimePoint now) const
{
    return m_probe ? std::max(m_latest, now - m_probe->sentAt) : m_latest;
}

std::optional<Duration>
RoundTripMeter::GetLeast() const
{
    return m_least;
}

void
RoundTripMeter::RestartLeast()
{
    m_least = m_latest;
}

void
RoundTripMeter::LearnUsual()
{
    const double latest = m_learned > 0 ? GetStretch() * m_usual : m_latest.count() + 1.0;
    m_learned = std::min(m_learned + 1, MOST_IN_THE_MEAN);
    m_usual += (latest - m_usual) / m_learned;
}

void
RoundTripMeter::ForgetUsual()
{
    m_learned = 0;
}

bool
RoundTripMeter::KnowsUsual() const
{
    return m_learned >= FEWEST_IN_THE_MEAN;
}

double
RoundTripMeter::GetStretch() const
{
    // A server that counts its time in ticks measures round trips of 0.
    return m_learned > 0 ? std::min((m_latest.count() + 1.0) / m_usual, MOST_STRETCH) : 1;
}

} // namespace ns3::raft
