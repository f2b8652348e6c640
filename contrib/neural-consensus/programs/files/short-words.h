// SPDX-License-Identifier: MIT
#ifndef SHORT_WORDS_H
#define SHORT_WORDS_H

#include "ns3/nstime.h"

#include <cstdint>
#include <string>
#include <string_view>

/**
 * @file
 * Counts, times, faults and incidents, in the words that a run's brief form and its report share.
 * Faults and incidents are given as the run's files have them.
 */
namespace ns3
{

/** @return such as "1 election" or "2 elections" */
std::string Counted(uint64_t count, const std::string& one, const std::string& several);

/** @return such as "2 of 3", or "-" of nothing */
std::string OutOf(std::size_t part, std::size_t all);

/** @return such as "right for 2 of 3 faults" or "not right for the only fault" */
std::string RightFor(std::size_t correct, std::size_t faults);

/** @return such as "0.4 ms", "0.09 s", "1.4 s" or "50 s" */
std::string RoundedSeconds(Time time);

/** @return such as "host-crash of server 3" or "partition 1.2|3.4.5" */
std::string WordsOfFault(std::string_view kind, std::string_view target);

/** @return such as "server 3 crashed" or "FALSE: servers 1, 2 cut off from 3, 4, 5" */
std::string WordsOfIncident(std::string_view diagnosis, std::string_view outcome, bool isBaseless);

/** @return what the column "fault" of a table says beside an incident that no fault has caused */
const char* OriginOfIncident(bool isBaseless, bool isCongested);

/**
 * @param truth as in incidents.csv, such as "missed: 5 slow: link (not identifiable)"
 * @return why a fault was missed, or what is true in place of an incident's words, as sentences;
 *         empty for a right diagnosis of an injected fault
 */
std::string ExplainTruth(std::string_view truth);

/** @return whichever outcome of two incidents is the better one for their fault */
std::string BetterOutcome(const std::string& one, const std::string& other);

} // namespace ns3

#endif /* SHORT_WORDS_H */
