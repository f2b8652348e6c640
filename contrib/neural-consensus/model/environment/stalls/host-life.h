// SPDX-License-Identifier: MIT
#ifndef HOST_LIFE_H
#define HOST_LIFE_H

#include "ns3/nanoseconds.h"

#include <cstddef>
#include <optional>
#include <vector>

/**
 * @file
 * When a healthy host stands still, and how full its heap is meanwhile. Pure.
 */
namespace ns3::stalls
{

/** How full the heap of a garbage collector is, in shares from 0 to 1. */
struct HeapReading
{
    float young{0}; //!< of the part that takes new objects
    float old{0};   //!< of the part for objects that have survived
};

/** A time in which no software of a host runs. */
struct Pause
{
    Nanos start{};
    Nanos length{};
    std::optional<float> youngBefore; //!< share of the young heap in use, if the pause empties it
    std::optional<float> oldAfter;    //!< share of the old heap in use afterwards, if it is known
};

/** What a tool read of the heap at one moment. */
struct TimedReading
{
    Nanos time{};
    HeapReading heap;
};

/** The pauses of one host. After its length, the life begins anew. */
class HostLife
{
  public:
    /**
     * @param pauses in the order of their start, from 0 on
     * @param readings in the order of time; without any, HeapAt() goes by the pauses
     * @param length after which all repeats; no pause starts later
     */
    HostLife(std::vector<Pause> pauses, std::vector<TimedReading> readings, Nanos length);

    const std::vector<Pause>& Pauses() const;

    Nanos Length() const;

    /** @return the first pause that starts at `time` or later; nothing if the host never pauses */
    std::optional<Pause> NextPause(Nanos time) const;

    /**
     * A log tells the heap only at collections. Between them, the young heap is taken to fill
     * evenly. That alone would give the next pause away, so such a reading is renewed only once a
     * second and after a collection, and has an error of 5 %.
     *
     * @return the latest reading at a time from 0 on; nothing if the host has no such heap
     */
    std::optional<HeapReading> HeapAt(Nanos time) const;

  private:
    HeapReading Interpolate(Nanos time) const;

    /** A pause that emptied the young heap. */
    struct Collection
    {
        Nanos start{};
        Nanos end{};
        float youngBefore{0};
    };

    std::vector<Pause> m_pauses;
    std::vector<TimedReading> m_readings;
    Nanos m_length;
    std::vector<Collection> m_collections;
    std::vector<TimedReading> m_old; //!< the old heap after each pause that tells it
};

} // namespace ns3::stalls

#endif /* HOST_LIFE_H */
