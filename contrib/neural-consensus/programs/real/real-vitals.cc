// SPDX-License-Identifier: MIT
#include "real-vitals.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

void
RealVitals::OnTurn(Time waited, std::size_t pieces)
{
    m_longestWait = std::max(m_longestWait, waited);
    m_allWaits += waited * static_cast<int64_t>(pieces);
}

void
RealVitals::OnWriteBegin()
{
    m_writing = Simulator::Now();
}

void
RealVitals::OnWriteEnd(Time took)
{
    m_writing.reset();
    m_allWrites += took;
    ++m_writes;
}

void
RealVitals::Forget()
{
    m_writing.reset();
}

HostReading
RealVitals::Read()
{
    const Time now = Simulator::Now();
    if (m_writes > 0)
    {
        m_meanWrite = std::exchange(m_allWrites, Time(0)) / std::exchange(m_writes, 0);
    }
    const Time span = std::max(now - std::exchange(m_readAt, now), Seconds(1));
    HostReading reading;
    reading.writeTime = std::max(m_meanWrite, now - m_writing.value_or(now));
    reading.lateness = std::exchange(m_longestWait, Time(0));
    reading.queueLength =
        std::exchange(m_allWaits, Time(0)).GetSeconds() / span.GetSeconds(); // Little's law
    reading.left.fill(1);
    return reading;
}

} // namespace ns3
