// partition and flapping: all between some hosts is lost, for good or again and again.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

#include "ns3/timer.h"

#include <algorithm>
#include <chrono>

namespace ns3::faults
{

namespace
{

class Partition : public ActiveFault
{
  public:
    explicit Partition(const FaultScene& scene)
        : ActiveFault(scene)
    {
        m_next.SetFunction(&Partition::Flap, this);
    }

    void Begin() override
    {
        SetCut(true);
        if (m_scene.spec.kind == FaultKind::FLAPPING)
        {
            Wait();
        }
    }

    void End() override
    {
        m_next.Cancel();
        if (m_cut)
        {
            SetCut(false);
        }
    }

  private:
    void SetCut(bool cut)
    {
        m_cut = cut;
        m_scene.site.SetCut(m_scene.site.Log().faults[m_scene.record].links, cut);
    }

    void Flap()
    {
        SetCut(!m_cut);
        Wait();
    }

    void Wait()
    {
        const FaultParameters& p = Parameters();
        const double share = m_cut ? p.duty : 1 - p.duty;
        const double span = share * static_cast<double>(p.period.count());
        m_next.Schedule(NanoSeconds(std::max<int64_t>(1, static_cast<int64_t>(span))));
    }

    bool m_cut{false}; //!< whether its links are cut now
    Timer m_next{Timer::CANCEL_ON_DESTROY};
};

KindDescription
DescribeCuts()
{
    KindDescription cuts;
    cuts.truth.failureClass = "partitioned";
    cuts.cutsLinks = true;
    cuts.needsPeer = true;
    cuts.make = &MakeFault<Partition>;
    return cuts;
}

const KindRegistration PARTITION([] {
    KindDescription partition = DescribeCuts();
    partition.kind = FaultKind::PARTITION;
    partition.name = "partition";
    partition.keys = {keys::NODE, keys::DIRECTION, keys::CUT, keys::GROUPS, keys::EXACT};
    partition.weight = 4;
    partition.isUnreachable = true;
    partition.draw = [](const FaultDraw& draw, FaultSpec& fault) { draw.Cuts(fault.parameters); };
    return partition;
});

const KindRegistration FLAPPING([] {
    KindDescription flapping = DescribeCuts();
    flapping.kind = FaultKind::FLAPPING;
    flapping.name = "flapping";
    flapping.keys = {keys::NODE,
                     keys::DIRECTION,
                     keys::CUT,
                     keys::GROUPS,
                     keys::PERIOD,
                     keys::DUTY,
                     keys::EXACT};
    flapping.defaults.period = std::chrono::seconds(2);
    flapping.defaults.duty = 0.5;
    flapping.weight = 1;
    flapping.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.period = draw.Length(0.5, 6);
        fault.parameters.duty = draw.Between(0.2, 0.8);
        draw.Cuts(fault.parameters);
    };
    return flapping;
});

} // namespace

} // namespace ns3::faults
