#ifndef FAULT_HISTORY_H
#define FAULT_HISTORY_H

#include "link-delay.h"
#include "span-index.h"

#include <cstdint>
#include <functional>
#include <map>
#include <utility>
#include <vector>

namespace ns3::faults
{

/** What labels need to know of the cluster; spans are above 0 unless said otherwise. */
struct LabelOptions
{
    uint32_t servers{0};                                   //!< ids 1..servers
    Nanos heartbeatPeriod{std::chrono::milliseconds(100)}; //!< of the monitors
    Nanos pathLatency{std::chrono::milliseconds(1)};       //!< one way, without stalls, 0 or more
    Nanos memory{std::chrono::seconds(5)};                 //!< how long a deviation counts
    Nanos horizon{std::chrono::seconds(5)};                //!< how early a crash is pre-failure
    Nanos window{std::chrono::seconds(2)};                 //!< that a verdict looks at
    /** Delays below pass for healthy: standard deviation of the gaps between arrivals of a pair. */
    Nanos delayNoise{std::chrono::milliseconds(5)};
    uint64_t indexNoise{10};   //!< lies up to this many entries pass for an honest lag
    uint32_t withheldNoise{3}; //!< fewer withheld messages in `memory` pass for loss
};

/** What a server's deviations towards another in the last `memory` amount to. */
struct Deviant
{
    bool any{false};
    FaultKind kind{FaultKind::BYZANTINE_LYING}; //!< of the latest one
    uint64_t magnitude{0};                      //!< largest
    uint32_t withheld{0};                       //!< how many
};

/** The moment at which a server began to deviate towards another, after `memory` without. */
struct DeviationOnset
{
    Nanos at{};
    uint32_t from{0};
    uint32_t to{0};
};

/**
 * What was broken at any moment of a run. An answer takes about as long after thousands of faults
 * as after one. Pure, as all of programs/truth.
 */
class FaultHistory
{
  public:
    /**
     * @param log what was broken, complete; has to live as long as this
     * @param options the cluster
     * @throws std::invalid_argument naming the option that is out of range
     */
    FaultHistory(const FaultLog& log, const LabelOptions& options);
    FaultHistory(const FaultHistory&) = delete;
    FaultHistory& operator=(const FaultHistory&) = delete;

    const FaultLog& Log() const;
    const LabelOptions& Options() const;
    const LinkDelays& Delays() const;

    /// @name Parts of the log, each from its start until no observer can be catching up with its
    /// end
    /// @{
    const SpanIndex<DownSpan>& Downs() const;
    const SpanIndex<CutSpan>& Cuts() const;
    const SpanIndex<SymptomSpan>& Symptoms() const;
    const SpanIndex<DeviationOnset>& Onsets() const;
    /// @}

    using SymptomList = std::vector<std::reference_wrapper<const SymptomSpan>>;

    /** @return the symptoms of a degradation, by its place in the log */
    const SymptomList& SymptomsOf(std::size_t degradation) const;

    /** @return the span of t in which the server is down, or null */
    const DownSpan* DownAt(Nanos t, uint32_t node) const;
    /** @return the next time after t that the server goes down, or null */
    const DownSpan* NextCrash(Nanos t, uint32_t node) const;
    bool IsPaused(Nanos t, uint32_t node) const;
    /** @return whether a fault of that kind makes the server stand still, not a degradation */
    bool StandsStill(Nanos t, uint32_t node) const;
    bool IsCut(Nanos t, uint32_t from, uint32_t to) const;
    /** @return whether the observer can hear what the witness has to tell */
    bool CanReport(Nanos t, uint32_t witness, uint32_t observer) const;
    /** @return whether a third server could tell the observer that it hears the target */
    bool HasWitness(Nanos t, uint32_t observer, uint32_t target) const;
    /**
     * @return whether a cut took another server from the observer at the same moment as the target:
     *         it is rare that several crash at once
     */
    bool WentWithOthers(Nanos t, uint32_t observer, uint32_t target) const;
    Deviant DeviantAt(Nanos t, uint32_t from, uint32_t to) const;
    bool IsSkewed(Nanos t, uint32_t node) const;
    /** @return for how much of the last `window` a server held entries that its disk had not */
    Nanos UndurableTime(Nanos t, uint32_t node) const;
    /** @return the chance that a degradation crashes the server in (t, t + horizon] */
    double CrashProbability(Nanos t, uint32_t server, Nanos horizon) const;

  private:
    using Pair = std::pair<uint32_t, uint32_t>;

    /** @return for how long a fault can show after its end: in a window, or in late messages */
    Span WithAftermath(const Span& span) const;
    template <typename Item>
    SpanIndex<Item> IndexWithAftermath(const std::vector<Item>& items) const;

    const FaultLog& m_log;
    LabelOptions m_options;
    LinkDelays m_delays;
    std::vector<DeviationOnset> m_onsetList;
    SpanIndex<DownSpan> m_downs;
    SpanIndex<CutSpan> m_cuts;
    SpanIndex<SymptomSpan> m_symptoms;
    SpanIndex<DeviationOnset> m_onsets;
    SpanIndex<CutSpan> m_presentCuts; //!< without their aftermath
    SpanIndex<PauseSpan> m_pauses;
    SpanIndex<SkewSpan> m_skews;
    SpanIndex<UndurableSpan> m_undurable;
    SpanIndex<DegradationRecord> m_degradations;
    std::vector<SymptomList> m_symptomsOf;                      //!< by degradation
    std::map<uint32_t, std::vector<const DownSpan*>> m_crashes; //!< by node, by start
    std::map<Pair, std::vector<const Deviation*>> m_deviations; //!< by pair, by time
};

} // namespace ns3::faults

#endif /* FAULT_HISTORY_H */
