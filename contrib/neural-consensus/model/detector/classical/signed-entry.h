// SPDX-License-Identifier: MIT
#ifndef SIGNED_ENTRY_H
#define SIGNED_ENTRY_H

#include "peer-arrival.h"

#include <cstdint>

namespace ns3::detection
{

/**
 * An entry that was agreed on, as the observer's own server learnt it, seen for one peer: for
 * monitors that count the votes in the blocks of a chain.
 */
struct SignedEntry
{
    Nanos learnt{};          //!< observer's clock
    uint64_t entry{0};       //!< its number: in Tendermint the height
    bool isSigned{false};    //!< whether a vote of the peer for it is known
    uint32_t missedTurns{0}; //!< times that the peer was to propose it and nothing came of that
};

} // namespace ns3::detection

#endif /* SIGNED_ENTRY_H */
