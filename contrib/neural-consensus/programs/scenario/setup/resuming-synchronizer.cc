// SPDX-License-Identifier: MIT
#include "resuming-synchronizer.h"

#include "ns3/realtime-simulator-impl.h"
#include "ns3/simulator.h"

namespace ns3
{

namespace
{

Ptr<Synchronizer>& SynchronizerOf(RealtimeSimulatorImpl& simulator);

/** ns-3 has no setter for this member. An explicit instantiation may name it though it is private.
 */
template <Ptr<Synchronizer> RealtimeSimulatorImpl::* MEMBER>
struct SynchronizerAccess
{
    friend Ptr<Synchronizer>& SynchronizerOf(RealtimeSimulatorImpl& simulator)
    {
        return simulator.*MEMBER;
    }
};

template struct SynchronizerAccess<&RealtimeSimulatorImpl::m_synchronizer>;

} // namespace

void
ResumingSynchronizer::InstallIfRealTime()
{
    if (const auto simulator = DynamicCast<RealtimeSimulatorImpl>(Simulator::GetImplementation()))
    {
        SynchronizerOf(*simulator) = CreateObject<ResumingSynchronizer>();
    }
}

void
ResumingSynchronizer::DoSetOrigin(uint64_t simulatedNanoseconds)
{
    m_realtimeOriginNano = GetRealtime() - simulatedNanoseconds;
}

} // namespace ns3
