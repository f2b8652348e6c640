// slow-link: what a host sends arrives later, or what goes over some links.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"
#include "model/faults/fault-ramp.h"

#include <chrono>

namespace ns3::faults
{

namespace
{

class SlowLink : public ActiveFault
{
  public:
    explicit SlowLink(const FaultScene& scene)
        : ActiveFault(scene),
          m_ramp(Parameters().ramp, [this](double strength) { Impair(strength); })
    {
    }

    void Begin() override
    {
        const FaultParameters& p = Parameters();
        const Time latency = ToTime(p.delay + p.jitter); // the jitter's mean is its deviation
        if (m_scene.node != 0)
        {
            OpenSymptom("link", latency, 0);
        }
        OpenSymptomsOfLinks("link", latency, 0);
        m_ramp.Start();
    }

    void End() override
    {
        m_ramp.Stop();
        m_scene.site.ClearImpair(m_scene.key);
        CloseSymptoms();
    }

  private:
    void Impair(double strength)
    {
        NetemParameters netem;
        netem.delay = ShareOf(Parameters().delay, strength);
        netem.jitter = ShareOf(Parameters().jitter, strength);
        if (m_scene.node != 0)
        {
            Host().Impair(m_scene.key, {}, netem);
        }
        ImpairLinks(netem);
    }

    FaultRamp m_ramp;
};

const KindRegistration SLOW_LINK([] {
    KindDescription slow;
    slow.kind = FaultKind::SLOW_LINK;
    slow.name = "slow-link";
    slow.truth = {"slow", "link"};
    slow.keys =
        {keys::NODE, keys::CUT, keys::GROUPS, keys::DELAY, keys::JITTER, keys::RAMP, keys::EXACT};
    slow.defaults.delay = std::chrono::milliseconds(50);
    slow.defaults.jitter = std::chrono::milliseconds(10);
    slow.weight = 2;
    slow.isMild = true;
    slow.make = &MakeFault<SlowLink>;
    slow.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.delay = draw.Delay();
        fault.parameters.jitter = draw.Delay() / 3;
        draw.MayHitBackbone(fault.parameters);
    };
    slow.contradiction = [](const FaultSpec& fault, const std::set<std::string>&) {
        return fault.parameters.delay + fault.parameters.jitter == Nanos{}
                   ? "a delay or a jitter above 0s"
                   : nullptr;
    };
    return slow;
});

} // namespace

} // namespace ns3::faults
