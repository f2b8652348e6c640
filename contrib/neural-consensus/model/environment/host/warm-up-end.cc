// SPDX-License-Identifier: MIT
#include "warm-up-end.h"

#include "ns3/simulator.h"

namespace ns3
{

namespace
{

int64_t g_warmUpSteps = 0; //!< no Time, which would fix ns-3's resolution before main()

} // namespace

Time
WarmUpEnd()
{
    return TimeStep(g_warmUpSteps);
}

void
SetWarmUpEnd(Time end)
{
    g_warmUpSteps = end.GetTimeStep();
    Simulator::ScheduleDestroy([] { g_warmUpSteps = 0; });
}

void
ScheduleAfterWarmUp(const std::function<void()>& action)
{
    Simulator::ScheduleNow([action] {
        if (Simulator::Now() < WarmUpEnd())
        {
            Simulator::Schedule(WarmUpEnd() - Simulator::Now(), [action] { action(); });
        }
        else
        {
            action();
        }
    });
}

} // namespace ns3
