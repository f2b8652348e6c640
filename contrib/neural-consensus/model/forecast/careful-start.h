// SPDX-License-Identifier: MIT
#ifndef CAREFUL_START_H
#define CAREFUL_START_H

#include "path-record.h"

#include <optional>

namespace ns3::forecast
{

/** After this time, an observer has learned enough of a path. */
constexpr std::chrono::minutes LONGEST_YOUTH{10};

/**
 * Bounds the waits of one observer in its first minutes. A path that was watched for a minute says
 * little about silences that come three times an hour, so the forecast alone is wrong too often.
 * The bounds rest on what can be known early: how much delays vary, what other paths have shown,
 * and what an adapted model knows of its network. They fade as the path gets older.
 *
 * Pure: time comes with the calls, on the observer's clock. Waits are in periods.
 */
class CarefulStart
{
  public:
    /**
     * @param mistakes the false-positive target, an hour and peer
     * @param period of the heartbeats
     * @param knownLateness as Forecaster::KnownLateness()
     */
    CarefulStart(double mistakes, Nanos period, std::optional<Nanos> knownLateness = std::nullopt);

    /** @return a start without bounds */
    static CarefulStart None();

    /** Takes the silence before a heartbeat of any peer, unless it was a failure. */
    void Add(Nanos now, const Silence& silence);

    /** @return the shortest wait for the next heartbeat; 0 once the path is old enough */
    float ShortestWait(Nanos now, const PathRecord& path) const;

    /** @return the longest wait on a path without long silences; nothing once it is old enough */
    std::optional<float> LongestWait(const PathRecord& path) const;

  private:
    CarefulStart() = default;

    float Borrowed(Nanos now) const;

    Nanos m_youth{};              //!< age of a path at which the bounds end
    std::optional<float> m_known; //!< lateness that the model knows
    float m_borrowed{0};          //!< the highest lateness of any path, which then fades
    Nanos m_borrowedAt{};
};

} // namespace ns3::forecast

#endif /* CAREFUL_START_H */
