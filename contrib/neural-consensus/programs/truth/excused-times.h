#ifndef EXCUSED_TIMES_H
#define EXCUSED_TIMES_H

#include "model/detector/classical/qos-metrics.h"

#include "ns3/fault-log.h"

#include <cstdint>
#include <vector>

/**
 * @file
 * When a suspicion is right and when it is a mistake, by what was really broken
 * (doc/results/method.md). Pure; for the judgement after a run, never for a detector.
 */
namespace ns3::faults
{

/**
 * @return the times in which it is no mistake that an observer suspects a target: either of them is
 *         down, or a direction between them is cut; in order, none touching another
 */
std::vector<detection::FaultInterval> ExcusedTimes(const FaultLog& log,
                                                   uint32_t observer,
                                                   uint32_t target);

/**
 * A paused observer cannot take a suspicion back.
 * @param times that are excused anyway
 * @param pauses of all servers
 * @param observer whose pauses count
 * @param mind of the observer about one target
 * @return the times, with those pauses of the observer that it began with a suspicion
 */
std::vector<detection::FaultInterval> WithFrozenSuspicions(
    std::vector<detection::FaultInterval> times,
    const std::vector<PauseSpan>& pauses,
    uint32_t observer,
    const std::vector<detection::SuspicionChange>& mind);

/**
 * @return those of the times in which nothing that the target sends can reach the observer (it is
 *         down, or that direction is cut) that the observer does not miss being down itself; in
 *         order, none touching another
 */
std::vector<detection::FaultInterval> SilentTimes(const FaultLog& log,
                                                  uint32_t observer,
                                                  uint32_t target);

} // namespace ns3::faults

#endif /* EXCUSED_TIMES_H */
