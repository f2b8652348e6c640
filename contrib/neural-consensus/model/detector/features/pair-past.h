// SPDX-License-Identifier: MIT
#ifndef PAIR_PAST_H
#define PAIR_PAST_H

#include "delay-cusum.h"
#include "loss-frequency.h"
#include "neural-peer-history.h"
#include "neural-types.h"
#include "running-statistics.h"

#include "ns3/heartbeat-order.h"

#include <cstdint>
#include <optional>

namespace ns3::neural
{

/** How late and how complete the messages of one peer were in the last minutes. */
class PairPast
{
  public:
    /** How a heartbeat follows the newest one before it. */
    enum class Step : uint8_t
    {
        FIRST,     //!< of a life of the peer
        NEXT,      //!< with the next number
        AFTER_GAP, //!< with a higher one
        LATE,      //!< overtaken
        REPEAT     //!< a copy, or very old
    };

    explicit PairPast(const FeatureSettings& settings);

    Step TakeHeartbeat(const detection::PeerArrival& heartbeat);
    void TakeAnswer(const detection::PeerArrival& answer);

    /** Takes the features of a tick. */
    void TakeRow(Nanos now, const FeatureRow& core);

    /** Fills the columns that compare the features of this moment with the past. */
    void Fill(Nanos now, const FeatureRow& core, float* row) const;

    /** Fills the columns from heartbeat_gaps to response_spread, which only VITALS has. */
    void FillSpreads(Nanos now, float* row) const;

    const LossFrequency& HeartbeatLosses() const
    {
        return m_heartbeatLosses;
    }

    const LossFrequency& AnswerLosses() const
    {
        return m_answerLosses;
    }

    /** @return the column response_spread */
    float ResponseSpread() const;

    /** @return how many of the last 32 heartbeats are missing */
    uint32_t CountLost() const;
    float LostShare() const;

    /** @return the column latency_vs_5_minutes */
    float LatencyAboveUsual(const FeatureRow& core) const;

    /** @return how far round trips are out */
    const DelayCusum& Answers() const
    {
        return m_answers;
    }

    /** @return how far the times between two heartbeats in a row are out */
    const DelayCusum& Intervals() const
    {
        return m_intervals;
    }

  private:
    /** What is usual for a time that each tick measures. */
    struct Usual
    {
        explicit Usual(Nanos tick);
        void Add(float seconds);
        /** @return how many usual deviations a time is off, on a scale that is logarithmic far out
         */
        float Shift(float seconds) const;

        RunningMedian minute;
        RunningMedian fiveMinutes;
        RunningMedian spread; //!< how far times are from the median of five minutes
    };

    /** The largest values of late. */
    struct Worst
    {
        void Add(Nanos now, float value);

        SlidingMaximum of5s{std::chrono::seconds(5)};
        SlidingMaximum of60s{std::chrono::seconds(60)};
    };

    Nanos m_period; //!< of heartbeats
    detection::HeartbeatOrder m_order;
    uint64_t m_newest{0};   //!< sequence number
    Nanos m_newestAt{};     //!< when it came
    uint32_t m_arrived{0};  //!< bit i: number m_newest - i came
    uint32_t m_expected{0}; //!< how many of these numbers there were, at most 32
    FadingCount m_repeats;
    std::optional<uint64_t> m_lastAnswered; //!< sequence number
    LossFrequency m_heartbeatLosses;
    LossFrequency m_answerLosses;
    RecentSurprise m_late;       //!< heartbeats, after the last one
    RecentSurprise m_answerLate; //!< answers, after the fastest
    double m_fastestAnswer{0};   //!< s, of late
    uint32_t m_lateAnswers{0};   //!< in a row, later than 99 % of those before
    DelayCusum m_answers;
    DelayCusum m_intervals;
    Usual m_latency;
    Usual m_response;
    RunningMedian m_deviation; //!< of latencies, in five minutes
    Worst m_silence;
    Worst m_drop;
    float m_meanDrop{0};   //!< of five minutes, or of all ticks so far
    float m_ticks{0};      //!< so far
    float m_unanswered{0}; //!< mean of 5 s
};

} // namespace ns3::neural

#endif /* PAIR_PAST_H */
