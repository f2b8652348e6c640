// SPDX-License-Identifier: MIT
#ifndef PLAIN_WORDS_H
#define PLAIN_WORDS_H

#include "programs/files/run-record.h"
#include "programs/scenario/setup/protocol-traits.h"

#include "ns3/fault-log.h"
#include "ns3/incident.h"

#include <string>

/**
 * @file
 * Counts, times, faults, incidents and models, in the words that a run prints for people.
 */
namespace ns3
{

/** @return such as "1 election" or "2 elections" */
std::string Counted(uint64_t count, const std::string& one, const std::string& several);

/** @return such as "3 entries" or "1 block" */
std::string CountedCommits(const ProtocolTraits& protocol, uint64_t commits);

/** @return such as "2 of 3", or "-" of nothing */
std::string OutOf(std::size_t part, std::size_t all);

/** @return such as "0.4 ms", "0.09 s", "1.4 s" or "50 s" */
std::string RoundedSeconds(Time time);

/** @return such as "host-crash of server 3" or "partition 1.2|3.4.5" */
std::string WordsOfFault(const faults::FaultRecord& fault);

/** @return such as "server 3 crashed" or "servers 1, 2 cut off from 3, 4, 5" */
std::string WordsOfIncident(const neural::Incident& incident);

/**
 * @param detector with its model
 * @param classifies whether it reports classes
 * @return a sentence on which neural network classifies, and on what raises suspicions
 */
std::string WordsOfModel(const ModelInUse& model, bool classifies);

/** @return a sentence after a space; empty without any hold */
std::string WordsOfHolds(const neural::Holds& holds);

} // namespace ns3

#endif /* PLAIN_WORDS_H */
