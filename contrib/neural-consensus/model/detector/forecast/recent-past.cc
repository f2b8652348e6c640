// SPDX-License-Identifier: MIT
#include "recent-past.h"

namespace ns3::forecast
{

RecentPast::RecentPast(Nanos span)
    : m_length(span / (PIECES - 1)),
      m_end(m_length)
{
}

void
RecentPast::Add(Nanos now, float delay, float lateness)
{
    if (now >= m_end)
    {
        MoveOn(now);
    }
    m_pieces[m_present].Add({delay, lateness, 1});
    m_all.Add({delay, lateness, 1});
}

/** Forgets the pieces that are too old by now. */
void
RecentPast::MoveOn(Nanos now)
{
    for (std::size_t i = 0; i < PIECES && now >= m_end; ++i, m_end += m_length)
    {
        m_present = (m_present + 1) % PIECES;
        m_pieces[m_present] = {};
    }
    if (now >= m_end)
    {
        m_end = (now / m_length + 1) * m_length;
    }
    m_all = {};
    for (const Summary& piece : m_pieces)
    {
        m_all.Add(piece);
    }
}

const RecentPast::Summary&
RecentPast::Get() const
{
    return m_all;
}

Nanos
RecentPast::Since() const
{
    return m_end - static_cast<int>(PIECES) * m_length;
}

} // namespace ns3::forecast
