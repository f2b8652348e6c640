// SPDX-License-Identifier: MIT
#ifndef ROUND_TRIP_METER_H
#define ROUND_TRIP_METER_H

#include "raft-types.h"

#include <cstdint>
#include <optional>

namespace ns3::raft
{

/**
 * Times the heartbeats to one follower, one at a time. They are small and wait for no disk, so
 * their round trip rises only with the queues on the path.
 */
class RoundTripMeter
{
  public:
    /** A heartbeat that is timed. */
    struct Probe
    {
        uint64_t round{0};
        TimePoint sentAt{};
        uint64_t inFlight{0}; //!< bytes that were ahead of it
        uint64_t window{0};   //!< bytes that could have been
    };

    /** Times a heartbeat, unless an earlier one is unanswered. */
    void Start(const Probe& probe);

    /**
     * Takes note of an answer.
     * @return the timed heartbeat, if this answers it or a later message
     */
    std::optional<Probe> Stop(uint64_t round, TimePoint now);

    /** @return a moving average of the share of timed heartbeats that got no answer */
    double GetLoss() const;

    /** @return the time from the last timed heartbeat to the answer that ended it */
    Duration GetLatest() const;
    /** @return the latest round trip, or the age of the unanswered heartbeat if that is more */
    Duration GetCurrent(TimePoint now) const;
    /** @return the shortest round trip, which stands for empty queues */
    std::optional<Duration> GetLeast() const;
    /** Takes the latest round trip for the shortest, since the path has changed. */
    void RestartLeast();

    /** Adds the latest round trip to the usual ones. */
    void LearnUsual();
    /** Forgets the usual round trips. */
    void ForgetUsual();
    /** @return whether it has learned a few round trips */
    bool KnowsUsual() const;
    /** @return the latest round trip over the usual one, at most 3, and 1 if that is unknown */
    double GetStretch() const;

  private:
    std::optional<Probe> m_probe;
    double m_loss{0};
    Duration m_latest{};
    std::optional<Duration> m_least;
    double m_usual{0}; //!< a moving average, in nanoseconds
    int m_learned{0};  //!< round trips in it
};

} // namespace ns3::raft

#endif /* ROUND_TRIP_METER_H */
