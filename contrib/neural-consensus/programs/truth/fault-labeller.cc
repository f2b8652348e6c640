#include "fault-labeller.h"

#include <utility>

namespace ns3::faults
{

namespace
{

/** The kind's name without the class in front. */
std::string
ByzantineSubtype(FaultKind kind)
{
    const std::string& name = FaultKindName(kind);
    return name.substr(name.find('-') + 1);
}

} // namespace

FaultLabeller::FaultLabeller(const FaultLog& log, const LabelOptions& options)
    : m_history(log, options),
      m_visibility(m_history),
      m_identifiability(m_history, m_visibility),
      m_options(m_history.Options())
{
    for (const DegradationRecord& degradation : log.degradations)
    {
        m_predictable.push_back(IsPredictable(degradation));
    }
}

bool
FaultLabeller::IsPredictable(const DegradationRecord& degradation) const
{
    const DegradationProcess& process = *degradation.process;
    if (!process.EndsInCrash() || degradation.cancelled || !process.Onset())
    {
        return false;
    }
    constexpr Nanos step = std::chrono::milliseconds(10);
    for (Nanos t = process.End() - std::chrono::seconds(1);
         t >= *process.Onset() && process.HazardProbability(t, m_options.horizon) >= 0.5;
         t -= step) // the hazard rises all the way
    {
        if (m_visibility.AffectedMessages(degradation.start + t, degradation) >= 1)
        {
            return true;
        }
    }
    return false;
}

FaultLabel
FaultLabeller::At(Nanos t, uint32_t observer, uint32_t target) const
{
    FaultLabel label;
    if (m_history.DownAt(t, observer) || m_history.IsPaused(t, observer))
    {
        return label;
    }
    if (!m_history.DownAt(t, target))
    {
        if (const DownSpan* crash = m_history.NextCrash(t, target))
        {
            label.timeToCrash = crash->span.start - t;
            label.predictable = crash->cause && m_predictable.at(*crash->cause);
        }
    }
    label.grace = m_visibility.Grace(t, observer, target);
    const bool broken =
        LabelPartitioned(t, observer, target, label) || LabelCrashed(t, observer, target, label) ||
        LabelByzantine(t, observer, target, label) || LabelPreFailure(t, observer, target, label) ||
        LabelSlow(t, observer, target, label);
    if (!broken)
    {
        label.label = "healthy";
        label.identifiable = true;
        if (m_history.IsSkewed(t, target))
        {
            label.subtype = "clock-skew";
        }
    }
    label.identifiableV2 = label.identifiable;
    const Identifiable seen = m_identifiability.Judge(t,
                                                      observer,
                                                      target,
                                                      label.label,
                                                      label.subtype,
                                                      label.identifiable);
    label.identifiable = seen.witness;
    label.identifiableCore = seen.core;
    label.identifiableVitals = seen.vitals;
    return label;
}

FaultLabel
FaultLabeller::SlowAt(Nanos t, uint32_t observer, uint32_t target) const
{
    FaultLabel label;
    LabelSlow(t, observer, target, label);
    return label;
}

const FaultHistory&
FaultLabeller::History() const
{
    return m_history;
}

const FaultVisibility&
FaultLabeller::Visibility() const
{
    return m_visibility;
}

bool
FaultLabeller::LabelPartitioned(Nanos t,
                                uint32_t observer,
                                uint32_t target,
                                FaultLabel& label) const
{
    const bool out = m_history.IsCut(t, observer, target);
    const bool in = m_history.IsCut(t, target, observer);
    if (!out && !in)
    {
        return false;
    }
    label.label = "partitioned";
    label.subtype = out && in ? "both" : out ? "out" : "in";
    if (m_history.DownAt(t, target))
    {
        return true; // nobody can tell a dead peer behind a cut from a dead peer
    }
    // Without `in` heartbeats arrive, and answers don't.
    label.identifiable = !in || m_history.HasWitness(t, observer, target);
    return true;
}

bool
FaultLabeller::LabelCrashed(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const
{
    const DownSpan* down = m_history.DownAt(t, target);
    if (!down)
    {
        return false;
    }
    label.label = "crashed";
    label.subtype = down->host ? "host" : "process";
    // Where only the process is gone its host answers in its place.
    label.identifiable = !down->host || m_history.HasWitness(t, observer, target);
    return true;
}

bool
FaultLabeller::LabelByzantine(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const
{
    const Deviant own = m_history.DeviantAt(t, target, observer);
    if (!own.any)
    {
        return false;
    }
    label.label = "byzantine";
    label.subtype = ByzantineSubtype(own.kind);
    label.identifiable = m_visibility.ShowsDeviations(t, observer, target, own);
    return true;
}

bool
FaultLabeller::LabelPreFailure(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const
{
    const DownSpan* crash = m_history.NextCrash(t, target);
    if (!crash || !crash->cause || crash->span.start - t > m_options.horizon)
    {
        return false;
    }
    for (const SymptomSpan& symptom : m_history.SymptomsOf(*crash->cause))
    {
        if (symptom.span.start <= t && FaultVisibility::Feels(symptom, observer, target))
        {
            label.label = "pre-failure";
            label.subtype = symptom.subtype;
            label.identifiable = m_visibility.IsVisible(t, symptom);
            return true;
        }
    }
    return false;
}

bool
FaultLabeller::LabelSlow(Nanos t, uint32_t observer, uint32_t target, FaultLabel& label) const
{
    if (m_history.StandsStill(t, target))
    {
        label.label = "slow"; // and as silent as the dead, whatever else slows it down
        label.subtype = "pause";
        return true;
    }
    bool slow = false;
    for (const SymptomSpan& symptom : m_history.Symptoms().At(t))
    {
        if (!symptom.span.Contains(t) || !FaultVisibility::Feels(symptom, observer, target))
        {
            continue;
        }
        // Of several causes the first visible one gives its name.
        const bool visible = m_visibility.IsVisible(t, symptom);
        if (!slow || (visible && !label.identifiable))
        {
            label.label = "slow";
            label.subtype = symptom.subtype;
            label.identifiable = visible;
        }
        slow = true;
    }
    return slow;
}

TruthColumns
LabelColumns(const FaultLabeller& labels)
{
    return {"label,subtype,seconds_to_crash,predictable,identifiable,grace,identifiable_core,"
            "identifiable_vitals,identifiable_v2",
            [&labels](const LabelKey& key, std::string& line) {
                const FaultLabel label = labels.At(key.at, key.observer, key.target);
                line.append(label.label).append(1, ',').append(label.subtype).append(1, ',');
                if (label.timeToCrash)
                {
                    line += FormatSeconds(*label.timeToCrash);
                }
                for (const bool flag : {label.predictable,
                                        label.identifiable,
                                        label.grace,
                                        label.identifiableCore,
                                        label.identifiableVitals,
                                        label.identifiableV2})
                {
                    line += ',';
                    line += flag ? '1' : '0';
                }
            }};
}

void
WriteLabels(std::ostream& out, const FaultLabeller& labels, std::vector<LabelKey> rows)
{
    TruthTable(out, LabelColumns(labels)).AddAll(std::move(rows));
}

} // namespace ns3::faults
