#ifndef FORECAST_SUPPORT_H
#define FORECAST_SUPPORT_H

#include "model/detector/forecast/periods.h"

#include "ns3/peer-arrival.h"

namespace ns3::forecast::test
{

constexpr Nanos PERIOD = std::chrono::milliseconds(100);

/** A heartbeat of peer 1, which was on its way for `delay`. */
inline detection::PeerArrival
Heartbeat(uint64_t sequence, Nanos arrived, Nanos delay = std::chrono::milliseconds(10))
{
    detection::PeerArrival heartbeat;
    heartbeat.peer = 1;
    heartbeat.sequence = sequence;
    heartbeat.arrived = arrived;
    heartbeat.peerClock = arrived - delay;
    return heartbeat;
}

} // namespace ns3::forecast::test

#endif /* FORECAST_SUPPORT_H */
