// SPDX-License-Identifier: MIT
#ifndef SIMULATE_WARM_UP_H
#define SIMULATE_WARM_UP_H

#include "ns3/nstime.h"

namespace ns3
{

/**
 * Simulates the healthy cluster for a while, so that all detectors know their network before the
 * first fault. Call it once, after the helpers and before Simulator::Stop():
 *
 *     SimulateWarmUp(Minutes(10));
 *     Simulator::Stop(Seconds(30));
 *     Simulator::Run();
 *
 * The times of faults and clients, and the stop of servers, count from its end. So does all that
 * the program schedules after the call, since ns-3's clock has advanced. ConsensusResultsHelper
 * leaves the warm-up out. Clients read in its last seconds, and classifiers begin shortly before.
 * Other applications keep their times, and a note names those that may end within the warm-up.
 *
 * ConsensusTopology::SetWarmUp() is something else: it says when the network is ready.
 *
 * @param length of the warm-up; nothing happens for 0
 * @param quiet whether a terminal shows no progress
 * @throws std::invalid_argument if the length is negative, or the simulation has already run
 */
void SimulateWarmUp(Time length, bool quiet = false);

} // namespace ns3

#endif /* SIMULATE_WARM_UP_H */
