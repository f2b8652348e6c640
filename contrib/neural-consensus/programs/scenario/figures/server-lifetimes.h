// SPDX-License-Identifier: MIT
#ifndef SERVER_LIFETIMES_H
#define SERVER_LIFETIMES_H

#include "ns3/application-container.h"
#include "ns3/fault-log.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <optional>

/**
 * @file
 * A run's figures begin when its first server starts, and end when its last one is stopped.
 */
namespace ns3
{

/** @return the earliest StartTime of the servers */
Time FirstStart(const ApplicationContainer& servers);

/** @return when the last of so many servers was stopped; nothing while one of them is not */
std::optional<Time> LastStop(const faults::FaultLog& log, uint32_t servers);

/** Logs a server as down until it starts after others, and drops all from the last stop on. */
void FitToLifetimes(faults::FaultLog& log, const ApplicationContainer& servers);

} // namespace ns3

#endif /* SERVER_LIFETIMES_H */
