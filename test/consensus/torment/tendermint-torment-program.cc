// Runs the randomised test of Tendermint over many seeds. See doc/real-systems/tendermint.md.

#include "tendermint-torment.h"
#include "torment-program.h"

namespace
{

constexpr const char* ABOUT =
    R"(Torments networks of Tendermint validators in virtual time, one for each seed: messages are lost,
repeated, delayed and reordered, links are cut one way, validators crash between any two steps and
within writes, clocks run apart and jump, and up to a third of the power is silent, lies, or runs on
two nodes. What must hold is checked after each step; at the end the network calms down, and all
correct validators have to decide again. Same seed, same run.
)";

nctest::SeedResult
Run(uint64_t seed, bool transcript)
{
    ns3::tendermint::test::TormentResult result =
        ns3::tendermint::test::RunTorment(seed, transcript);
    return {result.failure, result.plan, result.tally, std::move(result.transcript)};
}

} // namespace

int
main(int argc, char* argv[])
{
    return nctest::RunTormentProgram(argc, argv, "tendermint-torment", ABOUT, Run);
}
