// SPDX-License-Identifier: MIT
#ifndef RECENT_PAST_H
#define RECENT_PAST_H

#include "periods.h"

#include <array>
#include <cstddef>

namespace ns3::forecast
{

/** The highest delay and lateness within a span, and how many heartbeats arrived. */
class RecentPast
{
  public:
    /** What was seen within a time. */
    struct Summary
    {
        float delay{0};    //!< highest one above the usual
        float lateness{0}; //!< highest one
        float count{0};    //!< heartbeats

        void Add(const Summary& more)
        {
            delay = std::max(delay, more.delay);
            lateness = std::max(lateness, more.lateness);
            count += more.count;
        }
    };

    /** @param span to look back on; a heartbeat counts for up to an eighth of it longer */
    explicit RecentPast(Nanos span);

    /** Takes a heartbeat; `now` counts from 0. */
    void Add(Nanos now, float delay, float lateness);

    /** @return what was seen within the span, as of the last heartbeat */
    const Summary& Get() const;

    /** @return when this span begins */
    Nanos Since() const;

  private:
    static constexpr std::size_t PIECES = 9; //!< the span, and the one that has begun

    void MoveOn(Nanos now);

    Nanos m_length;                       //!< of a piece
    Nanos m_end;                          //!< of the present one
    std::size_t m_present{0};             //!< its index
    std::array<Summary, PIECES> m_pieces; //!< a ring
    Summary m_all;                        //!< of them together
};

} // namespace ns3::forecast

#endif /* RECENT_PAST_H */
