// SPDX-License-Identifier: MIT
// When a client begins operations, and which ones.

#include "model/codec/format.h"
#include "model/environment/host/warm-up-end.h"
#include "raft-client-application.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{

void
RaftClientApplication::ScheduleArrival()
{
    if (m_rate > 0)
    {
        const double mean = 1.0 / (m_rate * m_load);
        m_arrival = Simulator::Schedule(Seconds(m_gap->GetValue(mean, 0)), [this] {
            StartOperation();
            ScheduleArrival();
        });
    }
}

void
RaftClientApplication::ScheduleShift()
{
    if (m_shiftInterval.IsZero())
    {
        return;
    }
    const double wait = -std::log1p(-m_shift->GetValue(0, 1)) * m_shiftInterval.GetSeconds();
    m_nextShift = Simulator::Schedule(Seconds(wait), [this] {
        m_load = std::pow(m_shiftFactor, m_shift->GetValue(-1, 1));
        m_arrival.Cancel(); // a Poisson process has no memory of how long it has waited
        ScheduleArrival();
        ScheduleShift();
    });
}

void
RaftClientApplication::StartOperation()
{
    if (!m_running)
    {
        return;
    }
    Pending pending;
    ClientOperation& operation = pending.operation;
    operation.put = m_choice->GetValue() < m_writeRatio;
    // Histories leave the warm-up out, so the run must not read what was written there.
    const bool usesOtherKeys = m_writeRatio > 0 && Simulator::Now() < WarmUpEnd();
    operation.key =
        (usesOtherKeys ? "w" : "k") + std::to_string(m_choice->GetInteger(0, m_keys - 1));
    if (operation.put)
    {
        operation.value = Format("c{}-{}", m_clientId, m_lastRequest + 1);
        operation.value.resize(std::max<std::size_t>(operation.value.size(), m_valueSize), '.');
    }
    Begin(std::move(pending));
}

} // namespace ns3
