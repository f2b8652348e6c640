#include "identifiability.h"

#include <algorithm>
#include <iterator>

/**
 * @file
 * When a row of labels.csv is identifiable. A third server is one that runs and has working links
 * to observer and peer. With the profile `witness`:
 *
 * - Healthy peers, crashed processes and stale replays always are.
 * - A crashed host needs a third server.
 * - A cut needs a running peer, and has to last three heartbeat periods. If it silences the peer,
 *   it also needs a third server, or has to take another server from the observer at once.
 * - Lying and equivocating need a lie in the last 5 s that changes a vote, or a number by over 10.
 * - Twins have to differ, or a false term has to arrive. Both need a third server.
 * - Selective servers, withheld votes and pauses never are.
 * - A slow disk needs entries that have waited for it for two heartbeat periods.
 * - Other resources need symptoms that, in 2 s, are expected to delay one message by the noise, or
 *   to lose three.
 * - Other slowness needs a delay that reaches the noise, or three expected losses in 5 s.
 *
 * `core` identifies each crashed host, but only lies to the observer itself, and no twin, false
 * term, slow disk or cut that silences the peer. It identifies nothing while the observer's own
 * host is slow or loses packets, and for 2 s more. `vitals` adds the slow disks and the resources
 * that the peer's host metrics show.
 *
 * The column identifiable_v2, which the oracle uses, has the looser rules of FaultVisibility. They
 * accept a short cut, one expected loss in 2 s, and writes that are late by the noise. They also
 * accept three withheld votes in 5 s, or three withheld messages if a third server gets all.
 */
namespace ns3::faults
{

namespace
{

constexpr int BRIEF_PERIODS = 3;                   //!< a shorter cut is a few lost heartbeats
constexpr Nanos READING = std::chrono::seconds(1); //!< instruments are read so often
// What a reading has to be off by to stand out from a healthy host's.
constexpr Nanos SLOW_WRITE = std::chrono::microseconds(500); //!< added to one of 200 us
constexpr Nanos LATE = std::chrono::milliseconds(5);         //!< added to 1 ms
constexpr double SPOILT_SECONDS = 0.01;                      //!< of the frames of a second

/** @return whether a reading that has all of the symptom in it shows it */
bool
IsRead(const Symptom& symptom, Nanos diskLatency)
{
    const double seconds = std::chrono::duration<double>(symptom.length).count();
    if (symptom.loss > 0)
    {
        return symptom.loss * seconds >= SPOILT_SECONDS;
    }
    if (symptom.diskFactor > 1)
    {
        const double added = (symptom.diskFactor - 1) * std::min(seconds, 1.0);
        return added * static_cast<double>(diskLatency.count()) >=
               static_cast<double>(SLOW_WRITE.count());
    }
    return (symptom.IsPause() ? symptom.length : symptom.delay) >= LATE;
}

} // namespace

Identifiability::Identifiability(const FaultHistory& history, const FaultVisibility& visibility)
    : m_history(history),
      m_visibility(visibility),
      m_log(history.Log()),
      m_options(history.Options())
{
}

Identifiable
Identifiability::Judge(Nanos t,
                       uint32_t observer,
                       uint32_t target,
                       std::string_view label,
                       std::string_view subtype,
                       bool shows) const
{
    Identifiable seen;
    if (label == "partitioned")
    {
        const bool told = shows || (!m_history.DownAt(t, target) &&
                                    m_history.WentWithOthers(t, observer, target));
        seen.witness = seen.vitals = told && !IsBriefCut(t, observer, target);
        seen.core = seen.witness && subtype == "out";
    }
    else if (label == "crashed")
    {
        seen.witness = seen.vitals = shows;
        seen.core = true; // what silence is if there is nobody to ask
    }
    else if (label == "byzantine")
    {
        seen.witness = seen.vitals = IsByzantineSeen(t, observer, target, Profile::WITNESS);
        seen.core = IsByzantineSeen(t, observer, target, Profile::CORE);
    }
    else if (label == "healthy")
    {
        seen.core = seen.witness = seen.vitals = true;
    }
    else
    {
        const bool fatal = label == "pre-failure";
        seen.witness = IsTroubleSeen(t, observer, target, fatal, Profile::WITNESS);
        seen.vitals = IsTroubleSeen(t, observer, target, fatal, Profile::VITALS);
        seen.core = IsTroubleSeen(t, observer, target, fatal, Profile::CORE);
    }
    // A weak observer sees its own weakness in every peer: it takes a look at the others to know.
    seen.core = seen.core && !IsObserverWeak(t, observer, target);
    return seen;
}

bool
Identifiability::IsByzantineSeen(Nanos t, uint32_t observer, uint32_t target, Profile profile) const
{
    const Deviant own = m_history.DeviantAt(t, target, observer);
    switch (own.kind)
    {
    case FaultKind::BYZANTINE_SELECTIVE:        // loses what an omission or a cut loses
    case FaultKind::BYZANTINE_VOTE_WITHHOLDING: // heartbeats tell nothing of votes
        return false;
    case FaultKind::BYZANTINE_TWIN:
    case FaultKind::BYZANTINE_TERM_INFLATION:
        return profile != Profile::CORE && m_visibility.ShowsDeviations(t, observer, target, own);
    case FaultKind::BYZANTINE_EQUIVOCATING:
        return profile == Profile::CORE ? own.magnitude > m_options.indexNoise
                                        : m_visibility.ShowsDeviations(t, observer, target, own);
    default:
        return m_visibility.ShowsDeviations(t, observer, target, own);
    }
}

bool
Identifiability::IsTroubleSeen(Nanos t,
                               uint32_t observer,
                               uint32_t target,
                               bool fatal,
                               Profile profile) const
{
    if (m_history.StandsStill(t, target))
    {
        return false;
    }
    const auto isSeen = [&](const SymptomSpan& s) {
        const bool concerns = fatal ? s.span.start <= t : s.span.Contains(t);
        return concerns && FaultVisibility::Feels(s, observer, target) && Shows(t, s, profile);
    };
    return fatal ? std::ranges::any_of(m_history.SymptomsOf(*m_history.NextCrash(t, target)->cause),
                                       isSeen)
                 : m_history.Symptoms().Any(t, isSeen);
}

bool
Identifiability::Shows(Nanos t, const SymptomSpan& symptom, Profile profile) const
{
    const DegradationRecord* degradation =
        symptom.cause ? &m_log.degradations.at(*symptom.cause) : nullptr;
    if (profile == Profile::VITALS && degradation && HadSymptom(t, *degradation))
    {
        return true;
    }
    if (symptom.subtype == "disk")
    {
        // Heartbeats that catch the server with entries that are not on its disk.
        return (profile != Profile::CORE &&
                m_history.UndurableTime(t, symptom.node) >= 2 * m_options.heartbeatPeriod) ||
               (profile == Profile::VITALS && !degradation && symptom.delay >= SLOW_WRITE &&
                t - symptom.span.start >= READING);
    }
    // Of losses it takes a few, as networks lose messages by themselves.
    if (degradation)
    {
        return m_visibility.AffectedMessages(t, *degradation) >=
               (symptom.subtype == "nic" ? m_options.withheldNoise : 1);
    }
    const double delay = RampStrength(t - symptom.span.start, symptom.ramp) *
                         static_cast<double>(symptom.delay.count());
    if (delay > 0 && delay >= static_cast<double>(m_options.delayNoise.count()))
    {
        return true;
    }
    const Nanos felt = std::min(t - symptom.span.start, m_options.memory);
    return 2 * symptom.loss * static_cast<double>(felt.count()) >=
           m_options.withheldNoise * static_cast<double>(m_options.heartbeatPeriod.count());
}

bool
Identifiability::HadSymptom(Nanos t, const DegradationRecord& degradation) const
{
    const Nanos now = t - degradation.start;
    // They don't overlap: the last one that a reading can have shown ends last.
    const std::vector<Symptom>& symptoms = degradation.process->Symptoms();
    const auto after = std::upper_bound(symptoms.begin(),
                                        symptoms.end(),
                                        now - READING,
                                        [](Nanos n, const Symptom& s) { return n < s.at; });
    return after != symptoms.begin() &&
           std::prev(after)->at + std::prev(after)->length > now - m_options.window &&
           IsRead(*std::prev(after), degradation.diskLatency);
}

bool
Identifiability::IsBriefCut(Nanos t, uint32_t observer, uint32_t target) const
{
    return !m_history.Cuts().Any(t, [&](const CutSpan& cut) {
        const bool concerns = cut.cut == Cut{observer, target} || cut.cut == Cut{target, observer};
        return concerns && cut.span.Contains(t) &&
               (!cut.span.end ||
                *cut.span.end - cut.span.start >= BRIEF_PERIODS * m_options.heartbeatPeriod);
    });
}

bool
Identifiability::IsObserverWeak(Nanos t, uint32_t observer, uint32_t target) const
{
    return m_history.Symptoms().Any(t, [&](const SymptomSpan& s) {
        const bool lasts = t >= s.span.start && (!s.span.end || t < *s.span.end + m_options.window);
        return s.node == observer && !s.link && s.subtype != "disk" && lasts &&
               FaultVisibility::Feels(s, target, observer) &&
               (s.subtype == "pause" ||
                Shows(s.span.end ? std::min(t, *s.span.end) : t, s, Profile::CORE));
    });
}

} // namespace ns3::faults
