// SPDX-License-Identifier: MIT
#include "server-probes.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ns3
{

ServerProbes::ServerProbes(raft::Duration retry)
    : m_retry(retry)
{
}

void
ServerProbes::BeginRound(raft::TimePoint now, uint64_t requests)
{
    m_lateAfter = FindLateAfter();
    m_rounds[++m_number % KEPT] = {now, {}};
    m_newRequests = static_cast<uint32_t>(requests - std::exchange(m_requests, requests));
    m_newLate = std::exchange(m_late, {});
    m_lost.clear();
    const auto earlier = static_cast<int>(std::min(m_number, KEPT)) - 1;
    for (const Round& round : m_rounds)
    {
        for (const auto& [server, roundTrip] : round.roundTrips)
        {
            --m_lost.try_emplace(server, earlier).first->second;
        }
    }
    std::vector<int> counts;
    counts.reserve(m_lost.size());
    for (const auto& [server, lost] : m_lost)
    {
        counts.push_back(lost);
    }
    std::ranges::sort(counts);
    m_medianLost = counts.empty() ? 0 : counts[(counts.size() - 1) / 2];
}

void
ServerProbes::NoteWait(uint32_t leader, raft::TimePoint begunAt, raft::TimePoint now)
{
    for (const int factor : {1, 4, 16})
    {
        const bool wasCounted =
            (m_rounds[m_number % KEPT].sentAt - begunAt) / factor >= m_lateAfter;
        m_late[leader] += (now - begunAt) / factor >= m_lateAfter && !wasCounted ? 1 : 0;
    }
}

raft::Duration
ServerProbes::FindLateAfter() const
{
    constexpr raft::Duration UNNOTICED = std::chrono::milliseconds(50);
    constexpr int ROUND_TRIPS_OF_A_READ = 3; // to the leader, the round under way, and its own
    const auto& echoes = m_rounds[m_number % KEPT].roundTrips;
    raft::Duration farthest{};
    std::vector<raft::Duration> latest;
    for (const auto& [server, distance] : m_distances)
    {
        farthest = std::max(farthest, distance);
        latest.push_back(echoes.contains(server) ? echoes.at(server) : PERIOD);
    }
    if (latest.empty())
    {
        return raft::Duration::max();
    }
    std::ranges::sort(latest);
    return UNNOTICED + ROUND_TRIPS_OF_A_READ * std::max(farthest, latest[(latest.size() - 1) / 2]);
}

LocatorMessage
ServerProbes::ProbeFor(uint32_t server) const
{
    raft::Duration shortest = raft::Duration::max();
    for (uint32_t age = 1; age <= RECENT && age < m_number; ++age)
    {
        const auto& roundTrips = m_rounds[(m_number - age) % KEPT].roundTrips;
        const auto echo = roundTrips.find(server);
        shortest = echo != roundTrips.end() ? std::min(shortest, echo->second) : shortest;
    }
    LocatorMessage probe{LocatorMessage::Type::PROBE, 0, m_number, {}, m_newRequests, m_newLate};
    if (shortest != raft::Duration::max())
    {
        const auto lost = m_lost.find(server);
        const int excess =
            (lost == m_lost.end() ? 0 : lost->second) - 2 * m_medianLost - LOST_BY_CHANCE;
        const raft::Duration retries = m_retry * std::max(excess, 0) / KEPT;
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
        raft::Duration& distance =
            m_distances.try_emplace(server, raft::Duration::max()).first->second;
        distance = std::min(distance, now - round.sentAt);
    }
}

} // namespace ns3
