// minority-crash and cascade: several hosts crash, together or one after the other.
#include "model/faults/active-fault.h"
#include "model/faults/fault-kind.h"

#include "ns3/timer.h"

#include <algorithm>
#include <chrono>
#include <list>

namespace ns3::faults
{

namespace
{

class SeveralCrashes : public ActiveFault
{
  public:
    explicit SeveralCrashes(const FaultScene& scene)
        : ActiveFault(scene)
    {
        m_next.SetFunction(&SeveralCrashes::CrashNext, this);
    }

    void Begin() override
    {
        CrashNext();
    }

    void End() override
    {
        m_next.Cancel();
        while (!m_fallen.empty())
        {
            Restart(m_fallen.front().node);
        }
    }

  private:
    /** A host that it holds down. */
    struct Fallen
    {
        uint32_t node{0};
        std::size_t record{0}; //!< row in the log's faults
        Timer restart{Timer::CANCEL_ON_DESTROY};
    };

    std::size_t Minority() const
    {
        return (m_scene.voters - 1) / 2;
    }

    void CrashNext()
    {
        const FaultParameters& p = Parameters();
        const std::size_t most = p.count > 0 ? p.count : Minority();
        while (m_crashes < most)
        {
            ++m_crashes;
            CrashOne();
            if (m_scene.spec.kind == FaultKind::CASCADE && m_crashes < most)
            {
                m_next.Schedule(DrawSpan(p.gap));
                return;
            }
        }
    }

    void CrashOne()
    {
        const FaultParameters& p = Parameters();
        FaultSite& site = m_scene.site;
        const std::vector<uint32_t> live = site.Live();
        // Drawn in any case, so that the times of later crashes don't depend on who is down.
        const double draw = m_scene.random->GetValue(0, 1);
        if (live.empty() || (p.count == 0 && site.Size() - live.size() >= Minority()))
        {
            return; // a majority would be lost that the plan doesn't ask for
        }
        const auto count = static_cast<double>(live.size());
        const uint32_t node = live[static_cast<std::size_t>(std::min(draw * count, count - 1))];
        m_fallen.emplace_back();
        Fallen& fallen = m_fallen.back();
        fallen.node = node;
        fallen.record = site.OpenRecord({{},
                                         FaultKind::HOST_CRASH,
                                         std::to_string(node),
                                         "cause=" + FaultKindName(m_scene.spec.kind),
                                         node,
                                         {}});
        if (p.down)
        {
            fallen.restart.SetFunction(&SeveralCrashes::Restart, this);
            fallen.restart.SetArguments(node);
            fallen.restart.Schedule(ToTime(*p.down));
        }
        site.Crash(m_scene.key, node, true);
    }

    void Restart(uint32_t node)
    {
        const auto fallen =
            std::ranges::find_if(m_fallen, [&](const auto& each) { return each.node == node; });
        const std::size_t record = fallen->record;
        m_fallen.erase(fallen);
        m_scene.site.Restart(m_scene.key, node);
        m_scene.site.CloseRecord(record);
    }

    uint32_t m_crashes{0}; //!< so far
    Timer m_next{Timer::CANCEL_ON_DESTROY};
    std::list<Fallen> m_fallen; //!< a list, since timers can't move
};

KindDescription
DescribeSeveral()
{
    KindDescription crashes;
    crashes.truth.failureClass = "crashed";
    crashes.isComposite = true;
    crashes.make = &MakeFault<SeveralCrashes>;
    return crashes;
}

const KindRegistration MINORITY_CRASH([] {
    KindDescription crashes = DescribeSeveral();
    crashes.kind = FaultKind::MINORITY_CRASH;
    crashes.name = "minority-crash";
    crashes.keys = {keys::COUNT, keys::EXACT};
    return crashes;
});

const KindRegistration CASCADE([] {
    KindDescription crashes = DescribeSeveral();
    crashes.kind = FaultKind::CASCADE;
    crashes.name = "cascade";
    crashes.keys = {keys::COUNT, keys::GAP, keys::DOWN, keys::EXACT};
    crashes.defaults.gap = std::chrono::seconds(2);
    return crashes;
});

} // namespace

} // namespace ns3::faults
