// blackout: a live host reaches nobody, and nobody reaches it, clients included.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

namespace ns3::faults
{

namespace
{

class Blackout : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        Host().Isolate(m_scene.key);
        m_scene.site.SetCut(Links(), true);
    }

    void End() override
    {
        m_scene.site.SetCut(Links(), false);
        Host().ClearIsolate(m_scene.key);
    }

  private:
    const std::vector<Cut>& Links() const
    {
        return m_scene.site.Log().faults[m_scene.record].links;
    }
};

const KindRegistration BLACKOUT([] {
    KindDescription blackout;
    blackout.kind = FaultKind::BLACKOUT;
    blackout.name = "blackout";
    blackout.truth.failureClass = "partitioned";
    blackout.keys = {keys::NODE, keys::EXACT};
    blackout.isUnreachable = true;
    blackout.cutsLinks = true;
    blackout.make = &MakeFault<Blackout>;
    blackout.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.duration = draw.Length(0.5, 10); // a switch or an interface that starts anew
    };
    return blackout;
});

} // namespace

} // namespace ns3::faults
