#ifndef DEPARTURES_H
#define DEPARTURES_H

#include "ns3/data-rate.h"
#include "ns3/nstime.h"

#include <cstdint>

namespace ns3
{

/**
 * Says which of the packets that wait in a host had left it when it fell silent.
 *
 * In a real host a packet waits for the device and then takes its path. Here the delay of the path
 * comes first, in the host's queue disc. So a packet that the device would send at a time t, with a
 * delay d behind it, had left the host at t - d.
 */
class Departures
{
  public:
    /**
     * @param now when the host falls silent
     * @param rate of the device; 0 where sending takes no time
     */
    Departures(Time now, DataRate rate);

    /**
     * Asks for a packet; those that leave first are asked for first.
     * @param due when the delay of its path is over
     * @param delay of its path; 0 if it waits for nothing but the device
     * @param bytes its size
     * @return whether it had left
     */
    bool HasLeft(Time due, Time delay, uint32_t bytes);

  private:
    Time m_now;
    DataRate m_rate;
    Time m_free; //!< when the device will have sent all packets so far
};

} // namespace ns3

#endif /* DEPARTURES_H */
