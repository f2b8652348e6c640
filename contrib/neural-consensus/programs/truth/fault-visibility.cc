#include "fault-visibility.h"

#include <algorithm>
#include <optional>

namespace ns3::faults
{

FaultVisibility::FaultVisibility(const FaultHistory& history)
    : m_history(history),
      m_log(history.Log()),
      m_options(history.Options())
{
}

bool
FaultVisibility::Feels(const SymptomSpan& symptom, uint32_t observer, uint32_t target)
{
    const auto isPeer = [&](uint32_t id) {
        return symptom.peers.empty() || std::ranges::binary_search(symptom.peers, id);
    };
    return (symptom.node == target && isPeer(observer)) ||
           (symptom.link && symptom.node == observer && isPeer(target));
}

double
FaultVisibility::AffectedShare(const DegradationRecord& degradation, const Symptom& symptom) const
{
    if (symptom.loss > 0)
    {
        // Of a heartbeat and a reply, each direction hits one or both.
        const double once = symptom.loss;
        const double either = 1 - (1 - once) * (1 - once);
        return degradation.direction == CutDirection::OUT  ? once
               : degradation.direction == CutDirection::IN ? once / 2
                                                           : (once + either) / 2;
    }
    const Nanos added = symptom.IsPause()         ? symptom.length
                        : symptom.delay > Nanos{} ? symptom.delay
                                                  : degradation.diskLatency;
    const double times = symptom.diskFactor > 1 ? symptom.diskFactor - 1 : 1;
    return static_cast<double>(added.count()) * times >=
                   static_cast<double>(m_options.delayNoise.count())
               ? 1
               : 0;
}

double
FaultVisibility::AffectedMessages(Nanos t, const DegradationRecord& degradation) const
{
    const std::vector<Symptom>& symptoms = degradation.process->Symptoms();
    const Nanos now = t - degradation.start;
    const Nanos from = now - m_options.window;
    double affected = 0; // in nanoseconds, weighted by the chance that a message then is affected
    auto at =
        std::upper_bound(symptoms.begin(), symptoms.end(), now, [](Nanos n, const Symptom& s) {
            return n < s.at;
        });
    while (at != symptoms.begin())
    {
        --at;
        const Nanos end = at->at + at->length;
        if (end <= from)
        {
            break; // they don't overlap, so all earlier ones ended earlier
        }
        const Nanos inside = std::min(end, now) - std::max(at->at, from);
        affected += static_cast<double>(inside.count()) * AffectedShare(degradation, *at);
    }
    // A heartbeat and a reply per period.
    return 2 * affected / static_cast<double>(m_options.heartbeatPeriod.count());
}

bool
FaultVisibility::IsVisible(Nanos t, const SymptomSpan& symptom) const
{
    if (symptom.cause)
    {
        return AffectedMessages(t, m_log.degradations.at(*symptom.cause)) >= 1;
    }
    const double strength = RampStrength(t - symptom.span.start, symptom.ramp);
    const double delay = strength * static_cast<double>(symptom.delay.count());
    if (delay >= static_cast<double>(m_options.delayNoise.count()) && delay > 0)
    {
        return true;
    }
    const Nanos felt = std::min(t - symptom.span.start, m_options.window);
    return 2 * symptom.loss * static_cast<double>(felt.count()) >=
           static_cast<double>(m_options.heartbeatPeriod.count());
}

bool
FaultVisibility::ShowsDeviations(Nanos t,
                                 uint32_t observer,
                                 uint32_t target,
                                 const Deviant& own) const
{
    const auto isWitnessed = [&](const auto& sees) {
        for (uint32_t w = 1; w <= m_options.servers; ++w)
        {
            if (w != observer && w != target && m_history.CanReport(t, w, observer) &&
                !m_history.IsCut(t, target, w) && sees(m_history.DeviantAt(t, target, w)))
            {
                return true;
            }
        }
        return false;
    };
    const bool isBeyondNoise = own.magnitude > m_options.indexNoise;
    switch (own.kind)
    {
    case FaultKind::BYZANTINE_SELECTIVE:
        return isBeyondNoise || (own.withheld >= m_options.withheldNoise &&
                                 isWitnessed([](const Deviant& w) { return w.withheld == 0; }));
    case FaultKind::BYZANTINE_EQUIVOCATING:
        return isBeyondNoise ||
               isWitnessed([this](const Deviant& w) { return w.magnitude > m_options.indexNoise; });
    case FaultKind::BYZANTINE_TWIN:
        // Each twin is consistent in itself: it takes somebody who hears the other one.
        return isBeyondNoise && isWitnessed([](const Deviant& w) { return !w.any; });
    case FaultKind::BYZANTINE_TERM_INFLATION:
        // A term without anybody who stood for it: candidates ask all.
        return own.magnitude > 0 && isWitnessed([](const Deviant&) { return true; });
    case FaultKind::BYZANTINE_STALE_REPLAY:
        return own.magnitude > 0; // a number that it has had before
    case FaultKind::BYZANTINE_VOTE_WITHHOLDING:
        return own.withheld >= m_options.withheldNoise; // while heartbeats of p arrive
    default:
        return isBeyondNoise;
    }
}

bool
FaultVisibility::JustChanged(Nanos t, Nanos change, uint32_t observer, uint32_t target, int ways)
    const
{
    const Nanos fresh = ways * m_options.pathLatency + m_options.heartbeatPeriod;
    return t >= change && t < change + fresh + m_history.Delays().Between(change, target, observer);
}

bool
FaultVisibility::Grace(Nanos t, uint32_t observer, uint32_t target) const
{
    const auto justChanged = [&](const Span& span, int ways) {
        return JustChanged(t, span.start, observer, target, ways) ||
               (span.end && JustChanged(t, *span.end, observer, target, ways));
    };
    for (const DownSpan& down : m_history.Downs().At(t))
    {
        if ((down.node == target || down.node == observer) && justChanged(down.span, 1))
        {
            return true;
        }
    }
    for (const CutSpan& cut : m_history.Cuts().At(t))
    {
        // A cut on the way out shows by answers that are missing: a round trip later.
        if ((cut.cut == Cut{target, observer} && justChanged(cut.span, 1)) ||
            (cut.cut == Cut{observer, target} && justChanged(cut.span, 2)))
        {
            return true;
        }
    }
    for (const SymptomSpan& symptom : m_history.Symptoms().At(t))
    {
        // What the target doesn't hear shows by answers that are missing, too.
        const bool deaf =
            symptom.answersOnly ||
            (symptom.cause && m_log.degradations.at(*symptom.cause).direction == CutDirection::IN);
        if (Feels(symptom, observer, target) &&
            justChanged(symptom.span, symptom.node == target && !deaf ? 1 : 2))
        {
            return true;
        }
    }
    return m_history.Onsets().Any(t, [&](const DeviationOnset& onset) {
        return onset.from == target && onset.to == observer &&
               JustChanged(t, onset.at, observer, target, 1);
    });
}

} // namespace ns3::faults
