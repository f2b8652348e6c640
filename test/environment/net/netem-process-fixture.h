#ifndef NETEM_PROCESS_FIXTURE_H
#define NETEM_PROCESS_FIXTURE_H

#include "model/environment/net/netem-stalls.h"

#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"

#include <gtest/gtest.h>

namespace nctest
{

using namespace ns3;

class NetemProcesses : public testing::Test
{
  protected:
    void SetUp() override
    {
        RngSeedManager::SetSeed(1);
        RngSeedManager::SetRun(1);
        // Until the first run ns-3 keeps a list of every Time that there is.
        Simulator::Run();
        Simulator::Destroy();
    }
};

inline NetemStallsParameters
StallsExample()
{
    NetemStallsParameters parameters;
    parameters.meanGap = Seconds(20);
    parameters.shortest = MilliSeconds(200);
    parameters.longest = Seconds(10);
    parameters.tail = 1.5;
    parameters.again = 0.5;
    parameters.meanPause = Seconds(3);
    parameters.lost = 0.25;
    parameters.warning = 0.4;
    return parameters;
}

} // namespace nctest

#endif /* NETEM_PROCESS_FIXTURE_H */
