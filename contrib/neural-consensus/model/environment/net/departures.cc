#include "departures.h"

#include <algorithm>

namespace ns3
{

Departures::Departures(Time now, DataRate rate)
    : m_now(now),
      m_rate(rate),
      m_free(now)
{
}

bool
Departures::HasLeft(Time due, Time delay, uint32_t bytes)
{
    const Time sent = std::max(due, m_free);
    m_free = sent + (m_rate.GetBitRate() > 0 ? m_rate.CalculateBytesTxTime(bytes) : Time(0));
    return delay.IsStrictlyPositive() && sent - delay <= m_now;
}

} // namespace ns3
