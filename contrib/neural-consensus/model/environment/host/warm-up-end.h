// SPDX-License-Identifier: MIT
#ifndef WARM_UP_END_H
#define WARM_UP_END_H

#include "ns3/nstime.h"

#include <functional>

/**
 * @file
 * When the warm-up of this simulation ends (SimulateWarmUp()). Faults count from then, and files
 * begin then. It is set just before the simulation starts, so ask for it only in events.
 */
namespace ns3
{

/** @return 0 without a warm-up */
Time WarmUpEnd();

/** It holds until Simulator::Destroy(). */
void SetWarmUpEnd(Time end);

/** Schedules an action for the end of the warm-up, or for the start without one. */
void ScheduleAfterWarmUp(const std::function<void()>& action);

} // namespace ns3

#endif /* WARM_UP_END_H */
