// SPDX-License-Identifier: MIT
#include "server-probes.h"

#include <algorithm>
#include <utility>

namespace ns3
{

ServerProbes::ServerProbes(raft::Duration retry)
    : m_retry(retry)
{
}

void
ServerProbes::BeginRound(raft::TimePoint now, uint64_t requests)
{
    m_rounds[++m_number % KEPT] = {now, {}};
    m_newRequests = static_cast<uint32_t>(requests - std::exchange(m_requests, requests));
}

LocatorMessage
ServerProbes::ProbeFor(uint32_t server) const
{
    raft::Duration shortest = raft::Duration::max();
    int lost = 0;
    for (uint32_t age = 1; age < std::min(m_number, KEPT); ++age)
    {
        const auto& roundTrips = m_rounds[(m_number - age) % KEPT].roundTrips;
        const auto echo = roundTrips.find(server);
        lost += echo == roundTrips.end() ? 1 : 0;
        shortest =
            echo != roundTrips.end() && age <= RECENT ? std::min(shortest, echo->second) : shortest;
    }
    LocatorMessage probe{LocatorMessage::Type::PROBE, 0, m_number, {}, m_newRequests};
    if (shortest != raft::Duration::max())
    {
        const raft::Duration retries = m_retry * std::max(lost - LOST_BY_CHANCE, 0) / KEPT;
        // At least 1 us, since 0 means unknown.
        probe.roundTrip = std::chrono::ceil<std::chrono::microseconds>(
            std::max(shortest + retries, raft::Duration(1)));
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
