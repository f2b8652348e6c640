// degrade: a resource runs out, which ends in a crash or in a recovery.
#include "model/faults/active-fault.h"
#include "model/faults/degradation-process.h"
#include "model/faults/fault-draw.h"
#include "model/faults/fault-kind.h"

#include "ns3/simulator.h"
#include "ns3/timer.h"

#include <algorithm>
#include <array>
#include <optional>

namespace ns3::faults
{

namespace
{

/** @return where a host's own tools show how much is left; a queue is known by its length */
std::optional<HostGauge>
GaugeOf(Resource resource)
{
    switch (resource)
    {
    case Resource::HEAP:
        return HostGauge::HEAP;
    case Resource::CPU:
        return HostGauge::QUOTA;
    case Resource::NIC:
        return HostGauge::LINK;
    case Resource::DISK:
        return HostGauge::DISK;
    case Resource::QUEUE:
        break;
    }
    return std::nullopt;
}

class Degradation : public ActiveFault
{
  public:
    explicit Degradation(const FaultScene& scene)
        : ActiveFault(scene)
    {
        m_next.SetFunction(&Degradation::NextSymptom, this);
        m_symptomEnd.SetFunction(&Degradation::EndSymptom, this);
    }

    void Begin() override
    {
        DegradationOptions options;
        options.resource = Parameters().resource;
        options.outcome = Parameters().outcome;
        options.severity = Parameters().severity;
        options.length = m_scene.spec.duration.value_or(
            DegradationLength(options.resource, m_scene.timeCompression));
        m_process = std::make_shared<const DegradationProcess>(options, [random = m_scene.random] {
            return random->GetValue(0, 1);
        });
        DegradationRecord record;
        record.node = m_scene.node;
        record.start = FaultSite::Now();
        record.process = m_process;
        record.direction =
            options.resource == Resource::NIC ? Parameters().direction : CutDirection::OUT;
        // A factor of 2 adds one median write.
        record.diskLatency = ToNanos(Host().DiskLatency(2));
        m_row = m_scene.site.Log().degradations.size();
        m_scene.site.Log().degradations.push_back(std::move(record));
        if (const auto gauge = GaugeOf(options.resource))
        {
            Host().Consume(m_scene.key, *gauge, [process = m_process, start = FaultSite::Now()] {
                return process->State(FaultSite::Now() - start);
            });
        }
        m_turn.SetFunction(&Degradation::Turn, this);
        m_turn.Schedule(ToTime(m_process->End()));
        if (m_process->Onset())
        {
            m_next.Schedule(ToTime(*m_process->Onset()));
        }
        if (!Host().IsUp())
        {
            OnCrash(m_scene.node); // nothing runs that could wear out
        }
    }

    void End() override
    {
        m_next.Cancel();
        m_turn.Cancel();
        EndSymptom();
        Host().ClearConsume(m_scene.key);
        CloseSymptoms();
    }

    void OnCrash(uint32_t node) override
    {
        if (node == m_scene.node)
        {
            Row().cancelled = FaultSite::Now();
            Finish("other-crash");
        }
    }

  private:
    DegradationRecord& Row() const
    {
        return m_scene.site.Log().degradations[m_row];
    }

    void Finish(const char* how)
    {
        m_scene.site.Log().faults[m_scene.record].detail += std::string(",ended=") + how;
        m_scene.finish();
    }

    void NextSymptom()
    {
        const std::vector<Symptom>& symptoms = m_process->Symptoms();
        const Symptom& symptom = symptoms[m_symptom];
        if (m_symptom == 0)
        {
            OpenSymptom(ResourceName(Parameters().resource), Time(0), 0).cause = m_row;
        }
        if (symptom.IsPause())
        {
            Host().Pause(ToTime(symptom.length));
            const Nanos now = FaultSite::Now();
            m_scene.site.Log().pauses.push_back({{now, now + symptom.length}, m_scene.node});
        }
        else
        {
            Apply(symptom);
            m_symptomEnd.Schedule(ToTime(symptom.length));
        }
        if (++m_symptom < symptoms.size())
        {
            m_next.Schedule(ToTime(symptoms[m_symptom].at + Row().start - FaultSite::Now()));
        }
    }

    void Apply(const Symptom& symptom)
    {
        if (symptom.delay > Nanos{})
        {
            Host().Slow(m_scene.key, 1, ToTime(symptom.delay));
        }
        if (symptom.diskFactor > 1)
        {
            Host().SlowDisk(m_scene.key, symptom.diskFactor);
        }
        if (symptom.loss == 0)
        {
            return;
        }
        NetemParameters netem;
        netem.loss = symptom.loss;
        Host().SpoilFrames(m_scene.key, symptom.loss);
        const CutDirection direction = Row().direction;
        if (direction != CutDirection::IN)
        {
            Host().Impair(m_scene.key, {}, netem);
        }
        for (uint32_t id = 1; direction != CutDirection::OUT && id <= m_scene.site.Size(); ++id)
        {
            if (id != m_scene.node) // lost here, as far as anyone can tell
            {
                m_scene.site.Host(id).Impair(m_scene.key, {m_scene.node}, netem);
            }
        }
    }

    void EndSymptom()
    {
        m_symptomEnd.Cancel();
        Host().ClearSlow(m_scene.key);
        Host().ClearSlowDisk(m_scene.key);
        Host().ClearSpoilFrames(m_scene.key);
        m_scene.site.ClearImpair(m_scene.key);
    }

    void Turn()
    {
        const bool crash = m_process->EndsInCrash();
        Finish(crash ? "crash" : "recovery");
        if (!crash)
        {
            return;
        }
        const bool host = m_process->TakesHostDown();
        m_scene.record =
            m_scene.site.OpenRecord({{},
                                     host ? FaultKind::HOST_CRASH : FaultKind::PROCESS_CRASH,
                                     std::to_string(m_scene.node),
                                     "cause=degrade",
                                     m_scene.node,
                                     {}});
        m_scene.site.Crash(m_scene.key, m_scene.node, host, m_row);
        if (const std::optional<Nanos> down = Parameters().down)
        {
            m_turn.SetFunction(&Degradation::Restart, this);
            m_turn.Schedule(ToTime(*down));
        }
    }

    void Restart()
    {
        m_scene.site.Restart(m_scene.key, m_scene.node);
        m_scene.site.CloseRecord(m_scene.record);
    }

    std::shared_ptr<const DegradationProcess> m_process;
    std::size_t m_row{0};                         //!< in the log's degradations
    std::size_t m_symptom{0};                     //!< the next one
    Timer m_next{Timer::CANCEL_ON_DESTROY};       //!< to the next symptom
    Timer m_symptomEnd{Timer::CANCEL_ON_DESTROY}; //!< of one that lasts
    Timer m_turn{Timer::CANCEL_ON_DESTROY};       //!< to the turning point, then to the restart
};

void
Draw(const FaultDraw& draw, FaultSpec& fault)
{
    FaultParameters& p = fault.parameters;
    p.resource = static_cast<Resource>(draw.Pick(RESOURCE_COUNT));
    const auto direction = static_cast<CutDirection>(draw.Pick(3));
    if (p.resource == Resource::NIC)
    {
        p.direction = direction;
    }
    // At noise / 16 ms the first pauses of a heap are as long as the pair's noise.
    const double low = std::clamp(InSeconds(draw.Options().noise) / 0.048, 0.03, 0.3);
    p.severity = draw.LogBetween(low, 1);
    p.outcome = Outcome::RANDOM; // the hidden state decides, not the plan
    p.down = draw.Exponential(draw.Options().meanCrash);
    const Nanos length = DegradationLength(p.resource, draw.Options().timeCompression);
    fault.duration = FaultDraw::Length(draw.LogBetween(0.4, 2) * InSeconds(length));
}

std::optional<Nanos>
LatestEnd(const FaultSpec& fault)
{
    const FaultParameters& p = fault.parameters;
    const Nanos length =
        fault.duration.value_or(DegradationLength(p.resource, DEFAULT_TIME_COMPRESSION));
    if (p.outcome != Outcome::RECOVER && !p.down)
    {
        return std::nullopt;
    }
    // Falling back takes at most 0.4 of the length (DegradationProcess).
    const Nanos recovery = p.outcome == Outcome::CRASH ? Nanos{} : length * 2 / 5;
    const Nanos down = p.outcome == Outcome::RECOVER ? Nanos{} : *p.down;
    return fault.start + length + std::max(recovery, down);
}

/** It has been the run-up to a failure only if it has ended in its own crash. */
FaultTruth
TruthOfDegradation(const FaultRecord& fault)
{
    constexpr std::array<std::pair<Resource, std::string_view>, RESOURCE_COUNT> CAUSES{
        {{Resource::HEAP, "memory"},
         {Resource::CPU, "processor"},
         {Resource::NIC, "link"},
         {Resource::DISK, "disk"},
         {Resource::QUEUE, "processor"}}};
    FaultTruth truth{fault.detail.contains("ended=crash") ? "pre-failure" : "slow", ""};
    for (const auto& [resource, cause] : CAUSES)
    {
        if (fault.detail.contains(std::string("resource=") + ResourceName(resource)))
        {
            truth.cause = cause;
        }
    }
    return truth;
}

const KindRegistration DEGRADE([] {
    KindDescription degrade;
    degrade.kind = FaultKind::DEGRADE;
    degrade.name = "degrade";
    degrade.truthOf = &TruthOfDegradation;
    degrade.keys = {keys::NODE,
                    keys::RESOURCE,
                    keys::NIC_DIRECTION,
                    keys::OUTCOME,
                    keys::SEVERITY,
                    keys::DOWN,
                    keys::EXACT};
    degrade.defaults.severity = 0.5;
    degrade.defaults.direction = CutDirection::OUT;
    degrade.weight = 7;
    degrade.make = &MakeFault<Degradation>;
    degrade.draw = &Draw;
    degrade.latestEnd = &LatestEnd;
    degrade.contradiction = [](const FaultSpec& fault, const std::set<std::string>& given) {
        return given.contains("direction") && fault.parameters.resource != Resource::NIC
                   ? "direction with resource=nic only"
                   : nullptr;
    };
    return degrade;
});

} // namespace

} // namespace ns3::faults
