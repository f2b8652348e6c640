// SPDX-License-Identifier: MIT
#include "server-probes.h"

#include <algorithm>
#include <utility>

namespace ns3
{

void
ServerProbes::BeginRound(raft::TimePoint now, uint64_t requests)
{
    m_rounds[++m_number % KEPT] = {now, {}};
    m_newRequests = static_cast<uint32_t>(requests - std::exchange(m_requests, requests));
}

LocatorMessage
ServerProbes::ProbeFor(uint32_t server) const
{
    LocatorMessage probe{LocatorMessage::Type::PROBE, 0, m_number, {}, m_newRequests};
    for (const Round& round : m_rounds)
    {
        if (const auto echo = round.roundTrips.find(server); echo != round.roundTrips.end())
        {
            const auto took = std::max(std::chrono::ceil<std::chrono::microseconds>(echo->second),
                                       std::chrono::microseconds(1));
            probe.roundTrip = probe.roundTrip.count() == 0 ? took : std::min(probe.roundTrip, took);
        }
    }
    return probe;
}

void
ServerProbes::OnEcho(uint32_t server, uint32_t probe, raft::TimePoint now)
{
    if (probe > 0 && probe <= m_number && m_number - probe < KEPT)
    {
        Round& round = m_rounds[probe % KEPT];
        round.roundTrips.try_emplace(server, now - round.sentAt);
    }
}

} // namespace ns3
