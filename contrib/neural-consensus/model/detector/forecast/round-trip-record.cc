// SPDX-License-Identifier: MIT
#include "round-trip-record.h"

#include "model/codec/quick-exp.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ns3::forecast
{

namespace
{

constexpr Nanos SHORTEST_ROUND_TRIP = std::chrono::microseconds(100);
constexpr float BINS_A_NAT = 8 * 1.44269504F;
constexpr float MOST_REPLIES = 8192; //!< then all counts are halved
constexpr uint64_t OUTAGE = 9;       //!< so many lost replies in a row were a failure

/** Is added to each wait, since a probe may queue behind the news that caused it. */
constexpr Nanos QUEUEING = std::chrono::microseconds(200);

} // namespace

void
RoundTripRecord::Add(uint64_t sequence, Nanos roundTrip)
{
    float lost = 0;
    if (sequence < m_sequence && m_sequence - sequence < OUTAGE)
    {
        lost = -std::min(m_lost, 1.0F); // it was overtaken, and counted as lost
    }
    else if (const uint64_t step = sequence - std::exchange(m_sequence, sequence);
             step > 0 && step <= OUTAGE && m_total > 0)
    {
        lost = static_cast<float>(step - 1);
    }
    const float nats = codec::QuickLog(std::max(1.0F, Ratio(roundTrip, SHORTEST_ROUND_TRIP)));
    m_counts[std::min(BINS - 1, static_cast<std::size_t>(nats * BINS_A_NAT))] += 1;
    m_lost += lost;
    m_total += lost + 1;
    if (m_total >= MOST_REPLIES)
    {
        const auto halve = [](float& count) { count = count < 0.25F ? 0 : count / 2; };
        std::ranges::for_each(m_counts, halve);
        halve(m_lost);
        halve(m_total);
    }
}

int
RoundTripRecord::HighestSurprise() const
{
    return static_cast<int>(codec::QuickLog((m_total + 1) / (m_lost + 1)));
}

Nanos
RoundTripRecord::WaitFor(int surprise) const
{
    // The probe itself counts as one reply that is later than all on record.
    const float mayBeLater = (m_total + 1) * codec::QuickExp(static_cast<float>(-surprise));
    float left = std::max(0.0F, mayBeLater - m_lost - 1);
    std::size_t end = BINS;
    while (end > 0 && m_counts[end - 1] <= left)
    {
        left -= m_counts[--end];
    }
    const double factor = codec::QuickExp(static_cast<float>(end) / BINS_A_NAT);
    return QUEUEING + std::chrono::round<Nanos>(factor * SHORTEST_ROUND_TRIP);
}

} // namespace ns3::forecast
