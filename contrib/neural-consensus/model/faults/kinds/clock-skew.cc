// clock-skew: the host's clock is off.
//
// A new kind of fault needs:
// - A value of FaultKind in fault-spec.h, and a higher FAULT_KIND_COUNT.
// - A file like this one. The fault must record itself in the FaultLog.
// - Its class and cause in `truth` of its description. Without a class, nothing judges it.
// - A line in test/faults/fault-kinds-packets-test.cc.
// - Its keys in workflow/generator/faults.py, from which training and the search for harm draw.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

#include <chrono>

namespace ns3::faults
{

namespace
{

class ClockSkew : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        Host().Skew(m_scene.key, ToTime(Parameters().offset), Parameters().driftPpm);
        auto& skews = m_scene.site.Log().skews;
        m_skew = skews.size();
        skews.push_back({{FaultSite::Now(), std::nullopt}, m_scene.node});
    }

    void End() override
    {
        Host().ClearSkew(m_scene.key);
        m_scene.site.Log().skews[m_skew].span.end = FaultSite::Now();
    }

  private:
    std::size_t m_skew{0}; //!< row in the log's skews
};

const KindRegistration CLOCK_SKEW([] {
    KindDescription skew;
    skew.kind = FaultKind::CLOCK_SKEW;
    skew.name = "clock-skew";
    skew.keys = {keys::NODE, keys::OFFSET, keys::DRIFT, keys::EXACT};
    skew.defaults.offset = std::chrono::milliseconds(100);
    skew.weight = 0.5;
    skew.isMild = true;
    skew.make = &MakeFault<ClockSkew>;
    skew.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        const int sign = draw.Chance(0.5) ? 1 : -1;
        fault.parameters.offset = draw.Length(0.01, 2) * sign;
        fault.parameters.driftPpm = draw.Between(-200, 200);
    };
    return skew;
});

} // namespace

} // namespace ns3::faults
