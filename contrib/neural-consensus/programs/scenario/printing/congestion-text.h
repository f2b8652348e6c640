// SPDX-License-Identifier: MIT
#ifndef CONGESTION_TEXT_H
#define CONGESTION_TEXT_H

#include "programs/judge/congestion.h"

#include <ostream>

namespace ns3
{

/**
 * @param congestion of a run, by cause and then the longest first
 * @param explainsIncidents whether it does so for any detector. Otherwise, only queues get a note.
 * @return notes that name the place which each cause has slowed for longest
 */
std::vector<std::string> NotesOnCongestion(const std::vector<judge::Congestion>& congestion,
                                           bool explainsIncidents);

/** Writes congestion.csv. */
void WriteCongestion(std::ostream& out, const std::vector<judge::Congestion>& congestion);

} // namespace ns3

#endif /* CONGESTION_TEXT_H */
