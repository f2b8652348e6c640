// SPDX-License-Identifier: MIT
#ifndef LATENESS_WATCH_H
#define LATENESS_WATCH_H

#include "ns3/event-id.h"
#include "ns3/node-container.h"
#include "ns3/nstime.h"

#include <chrono>
#include <vector>

namespace ns3
{

/**
 * Measures how far a simulation in real time lags behind the clock, 200 times a second, and how
 * long its hosts wait for a processor.
 */
class LatenessWatch
{
  public:
    /** @param hosts whose processors have a trace source Turn, where they are real */
    explicit LatenessWatch(const NodeContainer& hosts);
    ~LatenessWatch();
    LatenessWatch(const LatenessWatch&) = delete;
    LatenessWatch& operator=(const LatenessWatch&) = delete;

    /** @return all that was measured of the simulator, sorted */
    std::vector<Time> OfSimulator() const;

    /** @return the same of the hosts */
    std::vector<Time> OfHosts() const;

    /** @return the date when the simulation began */
    std::chrono::system_clock::time_point Began() const;

  private:
    void Measure();
    void OnTurn(Time took);

    std::vector<Time> m_measured;
    std::vector<Time> m_turns;
    std::chrono::system_clock::time_point m_began;
    EventId m_next;
};

} // namespace ns3

#endif /* LATENESS_WATCH_H */
