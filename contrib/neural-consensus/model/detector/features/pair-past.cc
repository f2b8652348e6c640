// SPDX-License-Identifier: MIT
#include "pair-past.h"

#include "model/codec/quick-log.h"
#include "neural-features.h"
#include "panel-columns.h"
#include "panel-scales.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace ns3::neural
{

namespace
{

constexpr double VALUES_MINUTE = 600;     //!< heartbeats, answers or ticks
constexpr double VALUES_5_MINUTES = 1500; //!< of the same mean age as a window of 5 minutes
constexpr float VALUES_5S = 50;
constexpr double IN_A_HUNDRED = 4.6; //!< surprise of the latest one in a hundred

} // namespace

// Windows of a minute and of five have the mean ages 30 s and 150 s.
PairPast::Usual::Usual(Nanos tick)
    : minute(30 / SecondsIn(tick)),
      fiveMinutes(150 / SecondsIn(tick)),
      spread(fiveMinutes)
{
}

void
PairPast::Usual::Add(float seconds)
{
    minute.Add(seconds);
    fiveMinutes.Add(seconds);
    spread.Add(std::abs(seconds - fiveMinutes.Get()));
}

float
PairPast::Usual::Shift(float seconds) const
{
    return static_cast<float>(
        std::asinh((seconds - fiveMinutes.Get()) / (spread.Get() + SMALLEST_SECONDS / 10)));
}

void
PairPast::Worst::Add(Nanos now, float value)
{
    of5s.Add(now, value);
    of60s.Add(now, value);
}

PairPast::PairPast(const FeatureSettings& settings)
    : m_period(settings.interval),
      m_late(VALUES_5_MINUTES),
      m_answerLate(VALUES_5_MINUTES),
      m_latency(settings.tick),
      m_response(settings.tick),
      m_deviation(m_latency.fiveMinutes)
{
}

PairPast::Step
PairPast::TakeHeartbeat(const detection::PeerArrival& heartbeat)
{
    const detection::HeartbeatOrder::Verdict verdict = m_order.Take(heartbeat);
    if (verdict == detection::HeartbeatOrder::Verdict::LATE)
    {
        const uint64_t back = m_newest - std::min(m_newest, heartbeat.sequence);
        const uint32_t bit = back < LOSS_WINDOW ? 1U << back : 0;
        const bool isRepeat = bit == 0 || (m_arrived & bit) != 0;
        if (isRepeat)
        {
            m_repeats.Add(heartbeat.arrived);
        }
        m_arrived |= bit;
        return isRepeat ? Step::REPEAT : Step::LATE;
    }
    const uint64_t numbers = heartbeat.sequence - m_newest;
    const Nanos gap = heartbeat.arrived - m_newestAt;
    m_newest = heartbeat.sequence;
    m_newestAt = heartbeat.arrived;
    if (verdict == detection::HeartbeatOrder::Verdict::RESTART || m_expected == 0)
    {
        m_arrived = 1;
        m_expected = 1;
        return Step::FIRST;
    }
    m_arrived = (numbers < LOSS_WINDOW ? m_arrived << numbers : 0) | 1U;
    m_expected = static_cast<uint32_t>(std::min<uint64_t>(LOSS_WINDOW, m_expected + numbers));
    m_late.Add(heartbeat.arrived, SecondsIn(gap - m_period));
    if (numbers != 1)
    {
        m_heartbeatLosses.NoteGap(heartbeat.arrived);
        return Step::AFTER_GAP;
    }
    m_intervals.Add(SecondsIn(gap));
    return Step::NEXT;
}

void
PairPast::TakeAnswer(const detection::PeerArrival& answer)
{
    // The fastest one is forgotten slowly, as paths change.
    const double time = SecondsIn(answer.roundTrip);
    const double slower = std::max(time - m_fastestAnswer, 0.0);
    m_fastestAnswer =
        slower > 0 && m_fastestAnswer > 0 ? m_fastestAnswer + slower / VALUES_MINUTE : time;
    const bool isLate = m_answerLate.Add(answer.arrived, slower) > IN_A_HUNDRED;
    m_lateAnswers = isLate ? m_lateAnswers + 1 : 0;
    m_answers.Add(time);
    if (m_lastAnswered && answer.sequence > *m_lastAnswered + 1)
    {
        m_answerLosses.NoteGap(answer.arrived);
    }
    m_lastAnswered = answer.sequence;
}

void
PairPast::TakeRow(Nanos now, const FeatureRow& core)
{
    m_silence.Add(now, InPeriods(SpanOf(core[TIME_SINCE_LAST]), m_period));
    m_drop.Add(now, core[DROP_RATE]);
    if (core[MESSAGE_RATE] > 0)
    {
        m_latency.Add(core[LATENCY_MEAN]);
        m_deviation.Add(core[LATENCY_STD]);
    }
    if (core[RESPONSE_TIME] > 0)
    {
        m_response.Add(core[RESPONSE_TIME]);
    }
    m_unanswered += (1 - core[RESPONSE_RATE] - m_unanswered) / VALUES_5S;
    m_ticks = std::min(m_ticks + 1, static_cast<float>(VALUES_5_MINUTES));
    m_meanDrop += (LostShare() - m_meanDrop) / m_ticks;
    m_heartbeatLosses.TakeTick(now);
    m_answerLosses.TakeTick(now);
}

void
PairPast::Fill(Nanos now, const FeatureRow& core, float* row) const
{
    const bool isHeard = core[MESSAGE_RATE] > 0;
    row[LATENCY_VS_MINUTE] = isHeard ? AboveUsual(core[LATENCY_MEAN], m_latency.minute) : 0;
    row[LATENCY_VS_5_MINUTES] = isHeard ? LatencyAboveUsual(core) : 0;
    row[LATENCY_SHIFT] = isHeard ? m_latency.Shift(core[LATENCY_MEAN]) : 0;
    row[DEVIATION_VS_5_MINUTES] = isHeard ? AboveUsual(core[LATENCY_STD], m_deviation) : 0;
    const float response = core[RESPONSE_TIME];
    row[RESPONSE_VS_MINUTE] = response > 0 ? AboveUsual(response, m_response.minute) : 0;
    row[RESPONSE_VS_5_MINUTES] = response > 0 ? AboveUsual(response, m_response.fiveMinutes) : 0;
    row[RESPONSE_SHIFT] = response > 0 ? m_response.Shift(response) : 0;
    row[LATE_MEAN] = m_late.Mean();
    row[LATE_WORST] = m_late.Worst(now);
    row[ANSWER_LATE_MEAN] = m_answerLate.Mean();
    row[ANSWER_LATE_WORST] = m_answerLate.Worst(now);
    row[SILENCE_WORST_5S] = m_silence.of5s.Get(now);
    row[SILENCE_WORST_60S] = m_silence.of60s.Get(now);
    row[DROP_WORST_5S] = m_drop.of5s.Get(now);
    row[DROP_WORST_60S] = m_drop.of60s.Get(now);
    row[DROP_32] = LostShare();
    row[DROP_VS_5_MINUTES] = row[DROP_32] - m_meanDrop;
    row[UNANSWERED_5S] = m_unanswered;
    row[REPEATS] = Saturate(m_repeats.Get(now), 1);
    row[ANSWER_EXCESS] = m_answers.Octaves();
    row[ANSWER_CUSUM] = static_cast<float>(m_answers.Sum());
    row[HEARTBEAT_EXCESS] = m_intervals.Octaves();
    row[ANSWERS_LATE_IN_A_ROW] = std::log2(1 + static_cast<float>(m_lateAnswers));
}

void
PairPast::FillSpreads(Nanos now, float* row) const
{
    row[HEARTBEAT_GAPS] = m_heartbeatLosses.Recent(now);
    row[USUAL_HEARTBEAT_GAPS] = m_heartbeatLosses.Usual();
    row[ANSWER_GAPS] = m_answerLosses.Recent(now);
    row[USUAL_ANSWER_GAPS] = m_answerLosses.Usual();
    row[RESPONSE_SPREAD] = ResponseSpread();
}

float
PairPast::ResponseSpread() const
{
    return codec::QuickAsinh(static_cast<float>(m_response.spread.Get() / MILLISECOND));
}

uint32_t
PairPast::CountLost() const
{
    const uint32_t asked = m_expected < LOSS_WINDOW ? (1U << m_expected) - 1 : ~0U;
    return m_expected - static_cast<uint32_t>(std::popcount(m_arrived & asked));
}

float
PairPast::LostShare() const
{
    return static_cast<float>(CountLost()) / LOSS_WINDOW;
}

float
PairPast::LatencyAboveUsual(const FeatureRow& core) const
{
    return AboveUsual(core[LATENCY_MEAN], m_latency.fiveMinutes);
}

} // namespace ns3::neural
