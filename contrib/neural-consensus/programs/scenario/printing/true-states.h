// SPDX-License-Identifier: MIT
#ifndef TRUE_STATES_H
#define TRUE_STATES_H

#include "programs/judge/congestion.h"
#include "programs/judge/true-fact.h"

#include <ostream>

namespace ns3
{

/** Writes states.csv: what was wrong with each server and path, by a fault or by congestion. */
void WriteTrueStates(std::ostream& out,
                     const std::vector<judge::TrueFact>& facts,
                     const std::vector<judge::Congestion>& congestion);

} // namespace ns3

#endif /* TRUE_STATES_H */
