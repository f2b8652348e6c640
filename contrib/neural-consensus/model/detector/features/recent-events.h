// SPDX-License-Identifier: MIT
#ifndef RECENT_EVENTS_H
#define RECENT_EVENTS_H

#include "panel-columns.h"
#include "panel-scales.h"

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <array>
#include <optional>

namespace ns3::neural
{

/** How long ago a peer last lied, lost a heartbeat or came back: the columns recent_... */
class RecentEvents
{
  public:
    /** Notes that the event of a column has happened. */
    void Note(PanelColumn column, Nanos now)
    {
        m_last.at(column - RECENT_CONTRADICTION) = now;
    }

    void Fill(Nanos now, float* row) const
    {
        constexpr double MEMORY_SECONDS = 10;
        float* column = row + RECENT_CONTRADICTION;
        for (const std::optional<Nanos>& last : m_last)
        {
            const double age = last ? SecondsIn(now - *last) : MEMORY_SECONDS;
            *column++ = static_cast<float>(std::clamp(1 - age / MEMORY_SECONDS, 0.0, 1.0));
        }
    }

  private:
    std::array<std::optional<Nanos>, RECENT_RESTART - RECENT_CONTRADICTION + 1> m_last;
};

} // namespace ns3::neural

#endif /* RECENT_EVENTS_H */
