// slow-cpu: work costs more and waits for the scheduler.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"
#include "model/faults/fault-ramp.h"

#include <chrono>

namespace ns3::faults
{

namespace
{

class SlowCpu : public ActiveFault
{
  public:
    explicit SlowCpu(const FaultScene& scene)
        : ActiveFault(scene),
          m_ramp(Parameters().ramp, [this](double strength) {
              const FaultParameters& p = Parameters();
              Host().Slow(m_scene.key, 1 + strength * (p.factor - 1), ShareOf(p.delay, strength));
          })
    {
    }

    void Begin() override
    {
        const FaultParameters& p = Parameters();
        OpenSymptom("cpu", Host().CpuLatency(p.factor, ToTime(p.delay)), 0);
        m_ramp.Start();
    }

    void End() override
    {
        m_ramp.Stop();
        Host().ClearSlow(m_scene.key);
        CloseSymptoms();
    }

  private:
    FaultRamp m_ramp;
};

const KindRegistration SLOW_CPU([] {
    KindDescription slow;
    slow.kind = FaultKind::SLOW_CPU;
    slow.name = "slow-cpu";
    slow.truth = {"slow", "processor"};
    slow.keys = {keys::NODE, keys::FACTOR, keys::DELAY, keys::RAMP, keys::EXACT};
    slow.defaults.factor = 10;
    slow.defaults.delay = std::chrono::milliseconds(20);
    slow.weight = 2;
    slow.isMild = true;
    slow.make = &MakeFault<SlowCpu>;
    slow.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.factor = draw.LogBetween(2, 50);
        fault.parameters.delay = draw.Delay();
    };
    slow.contradiction = [](const FaultSpec& fault, const std::set<std::string>&) {
        return fault.parameters.factor == 1 && fault.parameters.delay == Nanos{}
                   ? "a factor above 1 or a delay above 0s"
                   : nullptr;
    };
    return slow;
});

} // namespace

} // namespace ns3::faults
