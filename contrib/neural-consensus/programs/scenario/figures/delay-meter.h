// SPDX-License-Identifier: MIT
#ifndef DELAY_METER_H
#define DELAY_METER_H

#include "programs/files/run-record.h"

#include "ns3/consensus-topology.h"
#include "ns3/fault-injector.h"
#include "ns3/heartbeat-monitor.h"

#include <map>
#include <vector>

namespace ns3
{

/**
 * Measures the latency and jitter of an adopted network, which labels need. It takes half of the
 * first round trips of each pair's heartbeats, from times without an injected fault.
 */
class DelayMeter
{
  public:
    /** Begins to listen. It has to live until the run has ended. */
    DelayMeter(const std::vector<Ptr<HeartbeatMonitor>>& monitors, Ptr<FaultInjector> injector);

    DelayMeter(const DelayMeter&) = delete;
    DelayMeter& operator=(const DelayMeter&) = delete;

    /** Tells a topology the values of the worst pair, unless there were too few round trips. */
    void Describe(ConsensusTopology& topology);

  private:
    void OnArrival(uint32_t observer, const detection::PeerArrival& arrival);

    std::map<ObserverPair, std::vector<Nanos>> m_roundTrips;
    uint32_t m_lasting{0}; //!< faults
    Nanos m_calmSince{};   //!< the end of the last one
};

} // namespace ns3

#endif /* DELAY_METER_H */
