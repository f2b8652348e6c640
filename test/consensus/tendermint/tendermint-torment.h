#ifndef TENDERMINT_TORMENT_H
#define TENDERMINT_TORMENT_H

#include "tendermint-network.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ns3::tendermint::test
{

/** How a faulty validator is faulty. */
enum class Fault : uint8_t
{
    NONE,
    SILENT, //!< never starts
    TWIN,   //!< runs on two nodes, which know nothing of each other
    LIAR    //!< says whatever comes to its mind, to each something else
};

/** What is drawn from a seed before it begins. */
struct TormentPlan
{
    std::vector<Config> configs; //!< of each node; those of second twins stand at the end
    std::vector<Fault> faults;   //!< of each validator; all of them have less than 1/3 of the power
    World world;
    uint64_t networkSeed{0};
    double clockDrift{0};   //!< of any clock from true time
    bool clocksJump{false}; //!< somebody sets clocks

    /** @return one line */
    std::string Describe() const;
};

/** Draws a plan. */
TormentPlan DrawPlan(Dice& dice);

/** What became of one seed. */
struct TormentResult
{
    std::string failure; //!< one line, "" if all is well
    std::string plan;    //!< one line
    std::vector<std::pair<std::string, uint64_t>> tally;
    std::vector<std::string> transcript; //!< where asked for
};

/**
 * Torments one network: while validators decide, they crash and come back, links are cut one way,
 * messages get lost, clocks run apart and jump, and up to a third of the power is faulty. Then the
 * network calms down, and everybody who is correct has to decide again in few rounds.
 * @param seed any number
 * @param transcript whether to keep one
 * @return what became of it
 */
TormentResult RunTorment(uint64_t seed, bool transcript = false);

} // namespace ns3::tendermint::test

#endif /* TENDERMINT_TORMENT_H */
