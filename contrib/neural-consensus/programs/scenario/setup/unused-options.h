// SPDX-License-Identifier: MIT
#ifndef UNUSED_OPTIONS_H
#define UNUSED_OPTIONS_H

#include "scenario-option-table.h"
#include "scenario-options.h"

#include <set>
#include <string>
#include <vector>

/**
 * @file
 * Options and keys that would have no effect. On the command line they are refused. In a file, or
 * with --allow-unused, they get the same line as a warning, so that a stored run still runs.
 */
namespace ns3
{

/** An option, or a part of it, that would have no effect. */
struct UnusedOption
{
    std::string name;    //!< of the option
    std::string reason;  //!< follows the words "has no effect"
    std::string value{}; //!< only of an option that may be given several times
    std::string part{};  //!< such as "the key factor", if the rest of the value has an effect
};

/**
 * @param unused what to refuse or to warn of
 * @param options whose `command` then gets --allow-unused, so that it repeats the run
 * @throws std::invalid_argument if it is refused
 */
void ReportUnused(const UnusedOption& unused, ScenarioOptions& options);

/**
 * Reports the options of which this follows from the other options.
 * @param raw their texts
 * @param changed the names of those that differ from their defaults
 * @param attributes arguments for ns-3, from the command line and from files
 * @param options as they were read
 */
void ReportUnusedOptions(const RawScenarioOptions& raw,
                         const std::set<std::string>& changed,
                         const std::vector<std::string>& attributes,
                         ScenarioOptions& options);

/** @return whether the run may open TCP sockets */
bool MayUseTcp(const ScenarioOptions& options);

/**
 * @return why a fault or an operation has no effect if it begins after the run. Sweeps read the
 *         start from this text (sweep/trials.py).
 */
std::string WhyTooLate(Time start, const ScenarioOptions& options);

} // namespace ns3

#endif /* UNUSED_OPTIONS_H */
