#ifndef RAFT_TORMENT_PLAN_H
#define RAFT_TORMENT_PLAN_H

#include "raft-cluster.h"
#include "raft-torment-clients.h"
#include "support/dice.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3::raft::test
{

using nctest::Dice;

/** All that can be thought of a server but that it is healthy. */
constexpr Health UNHEALTHY[] = {Health::PRE_FAILURE,
                                Health::CRASHED,
                                Health::BYZANTINE,
                                Health::PARTITIONED,
                                Health::SLOW};

/** What is drawn from a seed before it begins. */
struct TormentPlan
{
    std::vector<Config> configs; //!< those of servers that join later name no servers
    World world;
    ClientPlan clients;
    uint64_t clusterSeed{0};
    uint64_t clientSeed{0};
    double clockDrift{0};      //!< of any clock from true time
    bool clocksJump{false};    //!< somebody sets clocks; never together with leases
    bool membership{false};    //!< servers join and leave
    bool removedStayUp{false}; //!< a server that was removed goes on running
    bool slander{false};       //!< detectors say of servers whatever does most harm
    bool mixed{false};         //!< each server has its own policy, or none, and its own timeouts

    /** @return one line */
    std::string Describe() const;
};

/** Draws a plan. Every combination of switches that the settings allow comes up. */
TormentPlan DrawPlan(Dice& dice);

} // namespace ns3::raft::test

#endif /* RAFT_TORMENT_PLAN_H */
