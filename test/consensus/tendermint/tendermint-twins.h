#ifndef TENDERMINT_TWINS_H
#define TENDERMINT_TWINS_H

#include "tendermint-network.h"

#include <set>
#include <string>
#include <vector>

namespace ns3::tendermint::test
{

/**
 * A scenario of "Twins: BFT Systems Made Robust" (Bano et al., OPODIS 2021): some validators run on
 * two nodes, with the same key and the same code, which is all that it takes to equivocate. In each
 * of the first rounds the nodes are split in two, and what belongs to the round stays on its side.
 */
struct TwinsPlan
{
    ValidatorId validators{4};    //!< of equal power; that many nodes, and one more for each twin
    ValidatorId twins{1};         //!< the first ones have a twin
    Round firstProposer{0};       //!< who proposes in round 0, from 0; then in turn
    std::vector<uint32_t> splits; //!< by round: the nodes on one of the sides, as bits
};

/** What came of it. */
struct TwinsResult
{
    bool forked{false};             //!< two correct validators decided differently
    std::string failure{};          //!< what else does not hold, one line, "" for nothing
    std::set<ValidatorId> proven{}; //!< convicted by what correct validators received
};

/** Runs a scenario, until all correct validators have decided after the last split. */
TwinsResult RunTwins(const TwinsPlan& plan);

} // namespace ns3::tendermint::test

#endif /* TENDERMINT_TWINS_H */
