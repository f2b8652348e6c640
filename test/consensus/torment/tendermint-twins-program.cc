// Runs random scenarios of Twins over many seeds. See doc/real-systems/tendermint.md.

#include "tendermint-twins.h"
#include "torment-program.h"

namespace
{

using ns3::tendermint::Round;
using namespace ns3::tendermint::test;

constexpr const char* ABOUT =
    R"(Runs Tendermint with less than a third of the validators on two nodes each, which know nothing of
each other, and splits the network in another way in each of up to seven rounds. Nobody may decide
differently, and all have to decide once there are no splits. Same seed, same run.
)";

nctest::SeedResult
Run(uint64_t seed, bool /* transcript */)
{
    Dice dice(seed);
    TwinsPlan plan;
    plan.twins = dice.Pick({1U, 2U});
    plan.validators = 3 * plan.twins + 1;
    plan.firstProposer = static_cast<Round>(dice.Below(plan.validators));
    plan.splits.resize(1 + dice.Below(7));
    std::string description = std::to_string(plan.validators) + " validators, " +
                              std::to_string(plan.twins) + " with a twin, first proposer " +
                              std::to_string(plan.firstProposer + 1) + ", splits";
    for (uint32_t& split : plan.splits)
    {
        split = static_cast<uint32_t>(dice.Below(1U << (plan.validators + plan.twins)));
        description += ' ' + std::to_string(split);
    }
    const TwinsResult result = RunTwins(plan);
    return {result.failure,
            description,
            {{"rounds split", plan.splits.size()}, {"twins convicted", result.proven.size()}},
            {}};
}

} // namespace

int
main(int argc, char* argv[])
{
    return nctest::RunTormentProgram(argc, argv, "tendermint-twins", ABOUT, Run);
}
