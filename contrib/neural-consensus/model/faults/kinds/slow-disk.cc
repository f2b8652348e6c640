// slow-disk: each write takes a multiple of its time, always or in bouts.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

#include "ns3/timer.h"

namespace ns3::faults
{

namespace
{

class SlowDisk : public ActiveFault
{
  public:
    explicit SlowDisk(const FaultScene& scene)
        : ActiveFault(scene)
    {
    }

    void Begin() override
    {
        const FaultParameters& p = Parameters();
        Host().SlowDisk(m_scene.key, p.factor);
        OpenSymptom("disk", Host().DiskLatency(p.factor), 0);
        if (p.bout > Nanos{})
        {
            Next(&SlowDisk::Pause, p.bout);
        }
    }

    void End() override
    {
        m_next.Cancel();
        Recover();
    }

  private:
    void Recover()
    {
        Host().ClearSlowDisk(m_scene.key);
        CloseSymptoms();
    }

    void Pause()
    {
        Recover();
        Next(&SlowDisk::Begin, Parameters().gap);
    }

    void Next(void (SlowDisk::*step)(), Nanos mean)
    {
        m_next.SetFunction(step, this);
        m_next.Schedule(DrawSpan(mean));
    }

    Timer m_next{Timer::CANCEL_ON_DESTROY};
};

const KindRegistration SLOW_DISK([] {
    KindDescription slow;
    slow.kind = FaultKind::SLOW_DISK;
    slow.name = "slow-disk";
    slow.truth = {"slow", "disk"};
    slow.keys = {keys::NODE, keys::FACTOR, keys::BOUT, keys::GAP, keys::EXACT};
    slow.defaults.factor = 50;
    slow.weight = 1;
    slow.isMild = true;
    slow.make = &MakeFault<SlowDisk>;
    slow.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        FaultParameters& p = fault.parameters;
        p.factor = draw.LogBetween(10, 1000);
        if (draw.Chance(0.5))
        {
            p.bout = draw.Length(0.2, 3);
            p.gap = draw.Length(0.5, 5);
        }
    };
    slow.contradiction = [](const FaultSpec& fault, const std::set<std::string>&) {
        const FaultParameters& p = fault.parameters;
        return (p.bout == Nanos{}) != (p.gap == Nanos{}) ? "bout and gap, both or neither,"
                                                         : nullptr;
    };
    return slow;
});

} // namespace

} // namespace ns3::faults
