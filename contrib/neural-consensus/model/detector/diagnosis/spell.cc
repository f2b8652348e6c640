// SPDX-License-Identifier: MIT
#include "spell.h"

#include <algorithm>

namespace ns3::neural
{

void
Spell::Take(Nanos now, std::optional<Nanos> since)
{
    if (!since)
    {
        m_steadySince.reset();
        m_goesOn = m_goesOn && now - m_span.end <= LONGEST_BREAK;
        m_isConfirmed = m_isConfirmed && m_goesOn;
        return;
    }
    m_steadySince = std::min(m_steadySince.value_or(now), *since);
    m_span = {m_goesOn ? m_span.start : std::max(*since, m_span.end), now};
    m_goesOn = true;
    m_isConfirmed = m_isConfirmed || now - *m_steadySince >= SHORTEST_REPORT;
}

bool
Spell::Holds() const
{
    return m_steadySince.has_value();
}

bool
Spell::IsConfirmed() const
{
    return m_isConfirmed;
}

TimeSpan
Spell::Span() const
{
    return m_span;
}

} // namespace ns3::neural
