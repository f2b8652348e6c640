// omission: a share of what a host sends or receives is lost, or of what goes over some links.
#include "model/faults/active-fault.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

#include <algorithm>

namespace ns3::faults
{

namespace
{

class Omission : public ActiveFault
{
  public:
    using ActiveFault::ActiveFault;

    void Begin() override
    {
        const FaultParameters& p = Parameters();
        NetemParameters netem;
        netem.loss = p.loss;
        if (m_scene.node == 0)
        {
            ImpairLinks(netem);
            OpenSymptomsOfLinks("omission", Time(0), p.loss);
            return;
        }
        const bool out = p.direction != CutDirection::IN;
        const bool in = p.direction != CutDirection::OUT;
        if (out)
        {
            Host().Impair(m_scene.key, p.to, netem);
        }
        for (uint32_t peer = 1; in && peer <= m_scene.site.Size(); ++peer)
        {
            if (peer != m_scene.node && (p.to.empty() || std::ranges::binary_search(p.to, peer)))
            {
                m_scene.site.Host(peer).Impair(m_scene.key, {m_scene.node}, netem);
            }
        }
        // What a peer misses, of heartbeats and of answers, which need both ways.
        const double heartbeats = out ? p.loss : 0;
        const double answers = out && in ? 1 - (1 - p.loss) * (1 - p.loss) : p.loss;
        OpenSymptom("omission", Time(0), (heartbeats + answers) / 2).answersOnly = !out;
    }

    void End() override
    {
        m_scene.site.ClearImpair(m_scene.key);
        CloseSymptoms();
    }
};

const KindRegistration OMISSION([] {
    KindDescription omission;
    omission.kind = FaultKind::OMISSION;
    omission.name = "omission";
    omission.truth = {"slow", "link"};
    omission.keys =
        {keys::NODE, keys::TO, keys::DIRECTION, keys::CUT, keys::GROUPS, keys::LOSS, keys::EXACT};
    omission.defaults.loss = 0.3;
    omission.defaults.direction = CutDirection::OUT;
    omission.weight = 2;
    omission.isMild = true;
    omission.make = &MakeFault<Omission>;
    omission.draw = [](const FaultDraw& draw, FaultSpec& fault) {
        fault.parameters.loss = draw.Loss();
        if (!draw.MayHitBackbone(fault.parameters) && draw.Chance(0.5))
        {
            fault.parameters.to = draw.Peers(fault.parameters.node.id);
        }
    };
    return omission;
});

} // namespace

} // namespace ns3::faults
