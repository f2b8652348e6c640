// SPDX-License-Identifier: MIT
#ifndef HOLDS_H
#define HOLDS_H

#include "ns3/neural-types.h"

#include <array>
#include <chrono>
#include <optional>
#include <string>

namespace ns3::neural
{

/** By FailureCause, how long slowness has to last until it becomes an incident. */
using Holds = std::array<std::chrono::nanoseconds, CAUSE_COUNT + 1>;

/** The names of the causes in Holds. `other` is slowness of a server without a cause. */
constexpr std::array<const char*, CAUSE_COUNT + 1> HOLD_CAUSES{"other",
                                                               "processor",
                                                               "memory",
                                                               "disk",
                                                               "link"};

constexpr std::chrono::hours LONGEST_HOLD{24};

/**
 * @param holds to change
 * @param cause one of HOLD_CAUSES, or empty for all of them
 * @param time such as 4s; a bare number is seconds
 * @throws std::invalid_argument naming the wrong cause or time
 */
void SetHold(Holds& holds, const std::string& cause, const std::string& time);

/** @return `link` for the key `link-hold`, an empty text for `hold`, and nothing for other keys */
std::optional<std::string> CauseOfHoldKey(const std::string& key);

} // namespace ns3::neural

#endif /* HOLDS_H */
