// pause: a process stands still and then goes on, as under garbage collection, SIGSTOP or a
// suspended virtual machine.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

namespace ns3::faults
{

namespace
{

class Pause : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        if (!Host().IsUp())
        {
            m_scene.finish(); // nothing runs that could stop
            return;
        }
        const Nanos span = m_scene.spec.duration.value_or(FOR_GOOD);
        Host().Pause(ToTime(span));
        const Nanos now = FaultSite::Now();
        m_scene.site.Log().pauses.push_back({{now, now + span}, m_scene.node});
        // Silent while it lasts, as a crashed one: no message tells of it.
        OpenSymptom("pause", Time(0), 0);
    }

    void End() override
    {
        CloseSymptoms(); // the process knows when to go on
    }

    void OnCrash(uint32_t node) override
    {
        if (node == m_scene.node)
        {
            m_scene.finish(); // what restarts is not paused any more
        }
    }
};

const KindRegistration PAUSE([] {
    KindDescription pause;
    pause.kind = FaultKind::PAUSE;
    pause.name = "pause";
    pause.truth.failureClass = "slow";
    pause.keys = {keys::NODE, keys::EXACT};
    pause.make = &MakeFault<Pause>;
    pause.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.duration = draw.Length(0.05, 10); // a collection of garbage, a migration
    };
    return pause;
});

} // namespace

} // namespace ns3::faults
