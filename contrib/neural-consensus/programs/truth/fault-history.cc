#include "fault-history.h"

#include <algorithm>
#include <stdexcept>
#include <string>

namespace ns3::faults
{

namespace
{

void
Check(bool good, const char* expected)
{
    if (!good)
    {
        throw std::invalid_argument(std::string("labels: ") + expected + " was expected");
    }
}

LabelOptions
Checked(const LabelOptions& options)
{
    Check(options.servers >= 1, "at least one server");
    Check(options.heartbeatPeriod > Nanos{} && options.memory > Nanos{} &&
              options.horizon > Nanos{} && options.window > Nanos{},
          "a heartbeat period, memory, horizon and window above 0s");
    Check(options.pathLatency >= Nanos{} && options.delayNoise >= Nanos{},
          "a path latency and a noise of 0s or more");
    return options;
}

std::vector<DeviationOnset>
OnsetsOf(const std::vector<Deviation>& deviations, Nanos memory)
{
    std::vector<DeviationOnset> onsets;
    std::map<std::pair<uint32_t, uint32_t>, Nanos> latest;
    for (const Deviation& deviation : deviations)
    {
        const auto [last, isFirst] = latest.try_emplace({deviation.from, deviation.to});
        if (isFirst || deviation.at - last->second > memory)
        {
            onsets.push_back({deviation.at, deviation.from, deviation.to});
        }
        last->second = deviation.at;
    }
    return onsets;
}

} // namespace

template <typename Item>
SpanIndex<Item>
FaultHistory::IndexWithAftermath(const std::vector<Item>& items) const
{
    return {items, [this](const Item& item) { return WithAftermath(item.span); }};
}

FaultHistory::FaultHistory(const FaultLog& log, const LabelOptions& options)
    : m_log(log),
      m_options(Checked(options)),
      m_delays(log),
      m_onsetList(OnsetsOf(log.deviations, options.memory)),
      m_downs(IndexWithAftermath(log.downs)),
      m_cuts(IndexWithAftermath(log.cuts)),
      m_symptoms(IndexWithAftermath(log.symptoms)),
      m_onsets(m_onsetList,
               [this](const DeviationOnset& onset) { return WithAftermath({onset.at, onset.at}); }),
      m_presentCuts(log.cuts),
      m_pauses(log.pauses),
      m_skews(log.skews),
      m_undurable(IndexWithAftermath(log.undurable)),
      m_degradations(log.degradations,
                     [](const DegradationRecord& each) {
                         return Span{each.start,
                                     std::min(each.start + each.process->End(),
                                              each.cancelled.value_or(Nanos::max()))};
                     }),
      m_symptomsOf(log.degradations.size())
{
    for (const SymptomSpan& symptom : log.symptoms)
    {
        if (symptom.cause)
        {
            m_symptomsOf.at(*symptom.cause).push_back(symptom);
        }
    }
    for (const DownSpan& down : log.downs)
    {
        m_crashes[down.node].push_back(&down);
    }
    for (auto& [node, crashes] : m_crashes)
    {
        std::ranges::stable_sort(crashes, [](const auto* a, const auto* b) {
            return a->span.start < b->span.start;
        });
    }
    for (const Deviation& deviation : log.deviations)
    {
        m_deviations[{deviation.from, deviation.to}].push_back(&deviation);
    }
}

Span
FaultHistory::WithAftermath(const Span& span) const
{
    const Nanos onTheWay =
        2 * m_options.pathLatency + m_options.heartbeatPeriod +
        std::max(m_delays.Bound(span.start), m_delays.Bound(span.end.value_or(span.start)));
    return Prolonged(span, std::max(m_options.window, onTheWay));
}

const FaultLog&
FaultHistory::Log() const
{
    return m_log;
}

const LabelOptions&
FaultHistory::Options() const
{
    return m_options;
}

const LinkDelays&
FaultHistory::Delays() const
{
    return m_delays;
}

const SpanIndex<DownSpan>&
FaultHistory::Downs() const
{
    return m_downs;
}

const SpanIndex<CutSpan>&
FaultHistory::Cuts() const
{
    return m_cuts;
}

const SpanIndex<SymptomSpan>&
FaultHistory::Symptoms() const
{
    return m_symptoms;
}

const SpanIndex<DeviationOnset>&
FaultHistory::Onsets() const
{
    return m_onsets;
}

const FaultHistory::SymptomList&
FaultHistory::SymptomsOf(std::size_t degradation) const
{
    return m_symptomsOf.at(degradation);
}

const DownSpan*
FaultHistory::DownAt(Nanos t, uint32_t node) const
{
    for (const DownSpan& down : m_downs.At(t))
    {
        if (down.node == node && down.span.Contains(t))
        {
            return &down;
        }
    }
    return nullptr;
}

const DownSpan*
FaultHistory::NextCrash(Nanos t, uint32_t node) const
{
    const auto known = m_crashes.find(node);
    if (known == m_crashes.end())
    {
        return nullptr;
    }
    const auto next = std::ranges::partition_point(known->second, [t](const auto* down) {
        return down->span.start <= t;
    });
    return next == known->second.end() ? nullptr : *next;
}

bool
FaultHistory::IsPaused(Nanos t, uint32_t node) const
{
    return m_pauses.Any(t, [node](const PauseSpan& pause) { return pause.node == node; });
}

bool
FaultHistory::IsSkewed(Nanos t, uint32_t node) const
{
    return m_skews.Any(t, [node](const SkewSpan& skew) { return skew.node == node; });
}

bool
FaultHistory::StandsStill(Nanos t, uint32_t node) const
{
    return m_symptoms.Any(t, [&](const SymptomSpan& s) {
        return s.node == node && s.span.Contains(t) && s.subtype == "pause";
    });
}

bool
FaultHistory::IsCut(Nanos t, uint32_t from, uint32_t to) const
{
    return m_presentCuts.Any(t, [&](const CutSpan& cut) { return cut.cut == Cut{from, to}; });
}

bool
FaultHistory::CanReport(Nanos t, uint32_t witness, uint32_t observer) const
{
    return !DownAt(t, witness) && !IsCut(t, witness, observer);
}

bool
FaultHistory::HasWitness(Nanos t, uint32_t observer, uint32_t target) const
{
    for (uint32_t w = 1; w <= m_options.servers; ++w)
    {
        if (w != observer && w != target && CanReport(t, w, observer) && !IsCut(t, target, w))
        {
            return true;
        }
    }
    return false;
}

bool
FaultHistory::WentWithOthers(Nanos t, uint32_t observer, uint32_t target) const
{
    return m_presentCuts.Any(t, [&](const CutSpan& cut) {
        return cut.cut == Cut{target, observer} && m_presentCuts.Any(t, [&](const CutSpan& other) {
            return other.cut.from != target && other.cut.to == observer &&
                   other.span.start == cut.span.start && !DownAt(t, other.cut.from);
        });
    });
}

Deviant
FaultHistory::DeviantAt(Nanos t, uint32_t from, uint32_t to) const
{
    Deviant deviant;
    const auto known = m_deviations.find({from, to});
    if (known == m_deviations.end())
    {
        return deviant;
    }
    const auto& list = known->second;
    auto after = std::upper_bound(list.begin(), list.end(), t, [](Nanos at, const Deviation* d) {
        return at < d->at;
    });
    while (after != list.begin() && t - (*--after)->at <= m_options.memory)
    {
        if (!deviant.any)
        {
            deviant.kind = (*after)->kind;
        }
        deviant.any = true;
        deviant.magnitude = std::max(deviant.magnitude, (*after)->magnitude);
        deviant.withheld += (*after)->withheld;
    }
    return deviant;
}

Nanos
FaultHistory::UndurableTime(Nanos t, uint32_t node) const
{
    Nanos sum{};
    for (const UndurableSpan& each : m_undurable.At(t))
    {
        if (each.node == node && t > each.span.start && *each.span.end > t - m_options.window)
        {
            sum += std::min(*each.span.end, t) - std::max(each.span.start, t - m_options.window);
        }
    }
    return sum;
}

double
FaultHistory::CrashProbability(Nanos t, uint32_t server, Nanos horizon) const
{
    double survival = 1;
    for (const DegradationRecord& degradation : m_degradations.At(t))
    {
        if (degradation.node == server)
        {
            survival *= 1 - degradation.process->HazardProbability(t - degradation.start, horizon);
        }
    }
    return 1 - survival;
}

} // namespace ns3::faults
