// SPDX-License-Identifier: MIT
#ifndef SIMULATE_WARM_UP_H
#define SIMULATE_WARM_UP_H

#include "ns3/nstime.h"

#include <optional>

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
 * Clients run during the warm-up, so that detectors learn the cluster under its load. They use
 * other keys there, so the history of the run can be checked by itself.
 *
 * The times of faults, a client's own start time, and the stop of clients and servers count from
 * its end. So does all that the program schedules after the call, since ns-3's clock has advanced.
 * ConsensusResultsHelper leaves the warm-up out, and classifiers begin shortly before its end.
 * Other applications keep their times, and a note names those that may end within the warm-up.
 *
 * ConsensusTopology::SetWarmUp() is something else: it says when the network is ready.
 *
 * @param length of the warm-up; nothing happens for 0
 * @param quiet whether a terminal shows no progress
 * @param loadStart when the clients without a start time begin, on ns-3's clock. With std::nullopt,
 *        the cluster is idle, and they only read in the last seconds.
 * @throws std::invalid_argument if the length is negative, or the simulation has already run
 */
void SimulateWarmUp(Time length, bool quiet = false, std::optional<Time> loadStart = Time(0));

} // namespace ns3

#endif /* SIMULATE_WARM_UP_H */
