// SPDX-License-Identifier: MIT
#ifndef LOSS_FREQUENCY_H
#define LOSS_FREQUENCY_H

#include "running-statistics.h"

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

/**
 * How often a stream of numbered messages has had gaps: in the last seconds, and usually. Three
 * gaps in a few seconds are a fault on a path that never loses a packet, and chance on another.
 * A gap counts once, however long it is, so that an outage does not make a path look lossy.
 */
class LossFrequency
{
  public:
    void NoteGap(Nanos now)
    {
        m_gaps.Add(now);
    }

    /** The count enters the mean as 1 at most, so a short fault hardly raises what is usual. */
    void TakeTick(Nanos now)
    {
        constexpr float MEMORY_TICKS = 1500; // of the same mean age as a window of five minutes
        m_ticks = std::min(m_ticks + 1, MEMORY_TICKS);
        m_usual += (std::min(m_gaps.Get(now), 1.0F) - m_usual) / m_ticks;
    }

    /** @return log2(1 + n) for n gaps, fading in 5 s */
    float Recent(Nanos now) const
    {
        return std::log2(1 + m_gaps.Get(now));
    }

    /** @return log2(1 + 100 n) for a mean count of n, 0..6.7 */
    float Usual() const
    {
        constexpr float RARE = 0.01F; // a gap in eight minutes
        return std::log2(1 + m_usual / RARE);
    }

  private:
    FadingCount m_gaps;
    float m_usual{0};
    float m_ticks{0};
};

} // namespace ns3::neural

#endif /* LOSS_FREQUENCY_H */
