// SPDX-License-Identifier: MIT
#ifndef CONGESTION_TEXT_H
#define CONGESTION_TEXT_H

#include "programs/judge/congestion.h"

#include <ostream>

namespace ns3
{

/**
 * @param congestion of a run, the longest first
 * @return a note that names the busiest place, and what helps; empty without congestion
 */
std::string NoteOnCongestion(const std::vector<judge::Congestion>& congestion);

/** Writes congestion.csv. */
void WriteCongestion(std::ostream& out, const std::vector<judge::Congestion>& congestion);

} // namespace ns3

#endif /* CONGESTION_TEXT_H */
