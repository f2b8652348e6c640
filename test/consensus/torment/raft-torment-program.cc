// Runs the randomised safety test of Raft over many seeds. See doc/design/verification.md.

#include "raft-torment.h"
#include "torment-program.h"

namespace
{

constexpr const char* ABOUT =
    R"(Torments clusters of the Raft core in virtual time, one for each seed: messages are lost, repeated,
delayed and reordered, links are cut one way, servers crash between any two steps and within writes,
disks stall, clocks run apart and jump, servers join and leave, leaders hand over. Meanwhile clients
read and write. Raft's invariants are checked after each step; at the end the clients' history is
checked for linearizability, and the cluster has to work again. Same seed, same run.
)";

nctest::SeedResult
Run(uint64_t seed, bool transcript)
{
    ns3::raft::test::TormentResult result = ns3::raft::test::RunTorment(seed, transcript);
    return {result.failure, result.plan, result.tally.List(), std::move(result.transcript)};
}

} // namespace

int
main(int argc, char* argv[])
{
    return nctest::RunTormentProgram(argc, argv, "raft-torment", ABOUT, Run);
}
