// host-crash and process-crash: a server goes down, and restarts at the end.
#include "model/faults/active-fault.h"
#include "model/faults/fault-kind.h"

namespace ns3::faults
{

namespace
{

class Crash : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        const bool host = m_scene.spec.kind == FaultKind::HOST_CRASH;
        m_scene.site.Crash(m_scene.key, m_scene.node, host);
    }

    void End() override
    {
        m_scene.site.Restart(m_scene.key, m_scene.node);
    }
};

KindDescription
DescribeCrash()
{
    KindDescription crash;
    crash.truth.failureClass = "crashed";
    crash.keys = {keys::NODE, keys::EXACT};
    crash.weight = 3;
    crash.isBrief = true;
    crash.isUnreachable = true;
    crash.make = &MakeFault<Crash>;
    return crash;
}

const KindRegistration HOST_CRASH([] {
    KindDescription crash = DescribeCrash();
    crash.kind = FaultKind::HOST_CRASH;
    crash.name = "host-crash";
    return crash;
});

const KindRegistration PROCESS_CRASH([] {
    KindDescription crash = DescribeCrash();
    crash.kind = FaultKind::PROCESS_CRASH;
    crash.name = "process-crash";
    return crash;
});

} // namespace

} // namespace ns3::faults
