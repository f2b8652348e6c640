// SPDX-License-Identifier: MIT
#ifndef RESUMING_SYNCHRONIZER_H
#define RESUMING_SYNCHRONIZER_H

#include "ns3/wall-clock-synchronizer.h"

namespace ns3
{

/**
 * Lets a second Simulator::Run() in real time go on where the first one has stopped. ns-3's own
 * synchronizer counts from 0 again, and so first waits for as long as has been simulated.
 */
class ResumingSynchronizer : public WallClockSynchronizer
{
  public:
    /** Gives one to the simulator if that runs in real time. Not while it runs. */
    static void InstallIfRealTime();

  private:
    void DoSetOrigin(uint64_t simulatedNanoseconds) override;
};

} // namespace ns3

#endif /* RESUMING_SYNCHRONIZER_H */
