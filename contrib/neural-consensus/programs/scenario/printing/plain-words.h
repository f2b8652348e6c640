// SPDX-License-Identifier: MIT
#ifndef PLAIN_WORDS_H
#define PLAIN_WORDS_H

#include "programs/files/run-record.h"
#include "programs/files/short-words.h"
#include "programs/scenario/setup/protocol-traits.h"

#include <string>

/**
 * @file
 * Commits and models, in the words that a run prints for people.
 */
namespace ns3
{

/** @return such as "3 entries" or "1 block" */
std::string CountedCommits(const ProtocolTraits& protocol, uint64_t commits);

/**
 * @param model of a detector
 * @param classifies whether that detector reports classes
 * @return a sentence on which neural network classifies, and on what raises suspicions
 */
std::string WordsOfModel(const ModelInUse& model, bool classifies);

/** @return a sentence after a space; empty without any hold */
std::string WordsOfHolds(const neural::Holds& holds);

} // namespace ns3

#endif /* PLAIN_WORDS_H */
