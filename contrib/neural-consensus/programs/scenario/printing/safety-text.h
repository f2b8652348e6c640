// SPDX-License-Identifier: MIT
#ifndef SAFETY_TEXT_H
#define SAFETY_TEXT_H

#include "programs/scenario/setup/safety-verdict.h"

#include <string>

namespace ns3
{

/** @return the verdict in sentences, which begin with "UNSAFE:" or with "Safety:" */
std::string TellSafety(const SafetyVerdict& verdict);

} // namespace ns3

#endif /* SAFETY_TEXT_H */
