// SPDX-License-Identifier: MIT
#include "client-table.h"

#include "server-probes.h"

#include <algorithm>
#include <chrono>

namespace ns3
{

namespace
{

constexpr raft::Duration REPORT_LASTS = 5 * ServerProbes::PERIOD;
constexpr raft::Duration FRESH_FOR = ServerProbes::PERIOD * 6 / 5;
constexpr raft::Duration HEARD_FOR = FRESH_FOR + 2 * ServerProbes::PERIOD;
constexpr raft::Duration CLIENT_LASTS = std::chrono::minutes(5);

constexpr double PROBES_IN_THE_MEAN = 16;

/** An idle client counts a little, so that a cluster without load has a mean, too. */
constexpr double IDLE_REQUESTS = 0.01;

/** The wait is the lowest mean of the last batches. All that one pause holds up is in one batch. */
constexpr std::size_t BATCHES = 5;
constexpr int LEAST_BATCH_SIZE = 8;
constexpr raft::Duration LEAST_BATCH_TIME = std::chrono::seconds(1);

} // namespace

void
ClientTable::OnProbe(uint32_t client, const LocatorMessage& probe, raft::TimePoint now)
{
    Client& known = m_clients[client];
    known.contactAt = known.heardAt = now;
    for (const auto& [leader, late] : probe.late)
    {
        m_outcomes[leader].requests += probe.requests;
        m_outcomes[leader].late += late;
    }
    known.roundTrip = probe.roundTrip;
    known.requests += (probe.requests - known.requests) / PROBES_IN_THE_MEAN;
}

bool
ClientTable::OnRequest(uint32_t client, raft::TimePoint now)
{
    const auto [known, isNew] = m_clients.try_emplace(client);
    known->second.heardAt = now;
    if (!isNew && now - known->second.contactAt < REPORT_LASTS)
    {
        return false;
    }
    known->second = {now, {}, 0, now};
    return true;
}

void
ClientTable::AddWait(raft::Duration wait, raft::TimePoint now)
{
    const bool arrivedInBatch = now - wait < m_batchSince + LEAST_BATCH_TIME;
    if (m_batchSize >= LEAST_BATCH_SIZE && !arrivedInBatch)
    {
        m_meanWaits.push_back(m_batchSum / m_batchSize);
        if (m_meanWaits.size() > BATCHES)
        {
            m_meanWaits.pop_front();
        }
        m_batchSum = {};
        m_batchSize = 0;
    }
    m_batchSince = m_batchSize++ == 0 ? now : m_batchSince;
    m_batchSum += wait;
}

std::vector<uint32_t>
ClientTable::Clients(raft::TimePoint now) const
{
    std::vector<uint32_t> ids;
    for (const auto& [id, client] : m_clients)
    {
        if (now - client.contactAt < CLIENT_LASTS)
        {
            ids.push_back(id);
        }
    }
    return ids;
}

std::optional<raft::Duration>
ClientTable::RoundTrip(raft::TimePoint now) const
{
    std::chrono::duration<double> sum{0};
    double weights = 0;
    for (const auto& [id, client] : m_clients)
    {
        if (client.roundTrip > raft::Duration::zero() && now - client.contactAt < REPORT_LASTS)
        {
            sum += (client.requests + IDLE_REQUESTS) * client.roundTrip;
            weights += client.requests + IDLE_REQUESTS;
        }
    }
    return weights > 0 ? std::optional(std::chrono::round<raft::Duration>(sum / weights))
                       : std::nullopt;
}

uint16_t
ClientTable::CountFresh(raft::TimePoint now) const
{
    return std::ranges::count_if(m_clients, [now](const auto& each) {
        return each.second.roundTrip > raft::Duration::zero() &&
               now - each.second.contactAt < FRESH_FOR;
    });
}

uint16_t
ClientTable::CountHeard(raft::TimePoint now) const
{
    return std::ranges::count_if(m_clients, [now](const auto& each) {
        return now - each.second.heardAt < HEARD_FOR;
    });
}

const std::map<uint32_t, ClientTable::Outcome>&
ClientTable::GetOutcomes() const
{
    return m_outcomes;
}

raft::Duration
ClientTable::Wait() const
{
    return m_meanWaits.size() < BATCHES ? raft::Duration::zero()
                                        : *std::ranges::min_element(m_meanWaits);
}

} // namespace ns3
