// SPDX-License-Identifier: MIT
#ifndef BUS_LOAD_H
#define BUS_LOAD_H

#include "ns3/consensus-topology.h"
#include "ns3/csma-channel.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <map>
#include <string>

namespace ns3
{

/**
 * Measures how busy the CSMA buses of a cluster's hosts are. ns-3 keeps a bus busy while a frame
 * propagates, so a long one is full at a small part of its data rate.
 */
class BusLoad
{
  public:
    /** Measures from now on, and has to live until the run ends. */
    explicit BusLoad(const ConsensusTopology& topology);

    /**
     * @param heartbeatsPerSecond frames of the servers' heartbeats and replies; 0 without them
     * @return a note on the bus that was full for longest after the warm-up; empty if none was
     */
    std::string Describe(double heartbeatsPerSecond) const;

  private:
    /** By bus, and by the whole seconds of the run. */
    std::map<Ptr<CsmaChannel>, std::map<int64_t, Time>> m_busy;
};

} // namespace ns3

#endif /* BUS_LOAD_H */
