// SPDX-License-Identifier: MIT
#ifndef SESSION_GAPS_H
#define SESSION_GAPS_H

#include "nanoseconds.h"

#include <vector>

namespace ns3::codec
{

/** The times between the sessions of a recording, and a time axis that leaves them out. */
class SessionGaps
{
  public:
    /** A time in which one pair sent heartbeats without a break. */
    struct Session
    {
        Nanos first{};       //!< sending
        Nanos last{};        //!< sending
        Nanos period{};      //!< of the pair
        bool resumes{false}; //!< whether the pair has a later session
        Nanos next{};        //!< first sending of that session
    };

    /** No gaps. */
    SessionGaps() = default;

    /**
     * A gap is a time in which no pair has a session, and after which one of them resumes. So much
     * of it stays that the pair that sent last keeps its period.
     * @param sessions of all pairs
     */
    explicit SessionGaps(std::vector<Session> sessions);

    /** @return a recorded time on the axis without gaps; in a gap, the place of that gap */
    Nanos Joined(Nanos recorded) const;

    /** @return the recorded time of a time on the axis without gaps */
    Nanos Recorded(Nanos joined) const;

    /** @return the length of all gaps */
    Nanos Total() const;

  private:
    struct Gap
    {
        Nanos place; //!< on the axis without gaps
        Nanos end;   //!< as recorded
    };

    std::vector<Gap> m_gaps; //!< in order of time
};

} // namespace ns3::codec

#endif /* SESSION_GAPS_H */
