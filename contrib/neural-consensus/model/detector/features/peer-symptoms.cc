// SPDX-License-Identifier: MIT
#include "peer-symptoms.h"

#include "model/codec/quick-log.h"
#include "neural-features.h"
#include "panel-columns.h"
#include "panel-scales.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

namespace
{

constexpr float DELAY_RESOLUTION = 1e-4F; //!< s
constexpr float SHARE_RESOLUTION = 0.01F;
constexpr float OCTAVE_RESOLUTION = 0.1F;
constexpr float SMOOTH_SECONDS = 1.5F;
constexpr float SMOOTHER_SECONDS = 2.5F;
constexpr float GRADES_PER_UNIT = 6;    //!< of the column delay_beyond_others
constexpr float CONFIRMING_GRADE = 9;   //!< two deviations
constexpr float DELAYED_DEVIATIONS = 3; //!< from which the column delay_age grows

/** Moves a running mean towards a value. */
void
Follow(float& mean, float value, float share)
{
    constexpr float NEGLIGIBLE = 1e-9F; // subnormal numbers are slow
    mean += (value - mean) * std::min(share, 1.0F);
    mean = std::abs(mean) < NEGLIGIBLE ? 0 : mean;
}

} // namespace

void
PeerSymptoms::ShortMedian::Add(double value)
{
    if (m_count == 0)
    {
        m_values.fill(value);
    }
    m_values[m_count++ % m_values.size()] = value;
}

std::optional<double>
PeerSymptoms::ShortMedian::Get() const
{
    auto sorted = m_values;
    std::ranges::sort(sorted);
    return m_count > 0 ? std::optional(sorted[sorted.size() / 2]) : std::nullopt;
}

float
PeerSymptoms::Symptom::Slope() const
{
    return (smooth - smoother) / SMOOTHER_SECONDS;
}

PeerSymptoms::PeerSymptoms(const FeatureSettings& settings)
    : m_tick(static_cast<float>(SecondsIn(settings.tick))),
      m_period(static_cast<float>(SecondsIn(settings.interval))),
      m_symptoms{Symptom(DELAY_RESOLUTION),
                 Symptom(SHARE_RESOLUTION),
                 Symptom(SHARE_RESOLUTION),
                 Symptom(OCTAVE_RESOLUTION),
                 Symptom(OCTAVE_RESOLUTION),
                 Symptom(OCTAVE_RESOLUTION),
                 Symptom(SHARE_RESOLUTION),
                 Symptom(SHARE_RESOLUTION),
                 Symptom(SHARE_RESOLUTION),
                 Symptom(SHARE_RESOLUTION)},
      m_usualInbound(DELAY_RESOLUTION)
{
}

void
PeerSymptoms::TakeArrival(const detection::PeerArrival& arrival)
{
    // The wait for the observer's own processor says nothing about the peer.
    const double waited = SecondsIn(arrival.waited);
    const double delay = SecondsIn(arrival.arrived) - waited - SecondsIn(arrival.peerClock);
    m_firstDelay = m_firstDelay.value_or(delay);
    m_inbound.Add(delay - *m_firstDelay);
    if (arrival.kind == detection::PeerArrival::Kind::REPLY)
    {
        m_roundTrips.Add(SecondsIn(arrival.roundTrip) - waited);
    }
}

void
PeerSymptoms::TakeVitals(const detection::VitalSigns& signs)
{
    // Such readings were not measured. As a baseline, they would make all true ones look bad.
    if (signs.writeSeconds == 0 && signs.latenessSeconds == 0 && signs.left[0] == 1)
    {
        return;
    }
    constexpr double SHORT_QUEUE = 0.1;
    m_symptoms[WRITE].value = std::log2(static_cast<float>(signs.writeSeconds + SMALLEST_SECONDS));
    m_symptoms[LATENESS].value = std::log2(static_cast<float>(signs.latenessSeconds + MILLISECOND));
    m_symptoms[QUEUE].value = std::log2(static_cast<float>(signs.queueLength + SHORT_QUEUE));
    for (std::size_t i = 0; i < signs.left.size(); ++i)
    {
        m_symptoms[MEMORY + i].value = static_cast<float>(1 - signs.left[i]);
    }
}

void
PeerSymptoms::Offer(std::size_t index, const FeatureRow& core, float lostShare, Rankings& all)
{
    m_isHeard = core[MESSAGE_RATE] > 0 && core[TIME_SINCE_LAST] < FRESH_PERIODS * m_period;
    if (!m_isHeard)
    {
        return;
    }
    m_symptoms[ROUND_TRIP].value = m_roundTrips.Get();
    m_symptoms[LOSS].value = lostShare;
    float unanswered = m_symptoms[UNANSWERED].value.value_or(0);
    Follow(unanswered, 1 - core[RESPONSE_RATE], m_tick / SMOOTH_SECONDS);
    m_symptoms[UNANSWERED].value = unanswered;
    for (std::size_t i = 0; i < MEASURES; ++i)
    {
        if (Symptom& symptom = m_symptoms[i]; symptom.value)
        {
            symptom.excess = symptom.baseline.ExcessOf(*symptom.value);
            all[i].Offer(symptom.excess, index);
        }
    }
}

void
PeerSymptoms::Compare(std::size_t index, const Rankings& all, std::optional<float> witnessed)
{
    if (!m_isHeard)
    {
        return;
    }
    // A delay that only this observer meets may be a new route.
    const bool isDelayConfirmed = witnessed.value_or(CONFIRMING_GRADE) >= CONFIRMING_GRADE;
    for (std::size_t i = 0; i < MEASURES; ++i)
    {
        Symptom& symptom = m_symptoms[i];
        if (!symptom.value)
        {
            continue;
        }
        const LowRanking others = all[i].Without(index);
        const float shared = std::max(all[i].Count() > 3 ? others.Second() : others.Best(), 0.0F);
        symptom.beyondOthers = symptom.excess - shared;
        const bool standsOut =
            symptom.beyondOthers > 2 * shared && (i != ROUND_TRIP || isDelayConfirmed);
        symptom.baseline.Take(*symptom.value, m_tick, standsOut);
        Follow(symptom.smooth, symptom.excess, m_tick / SMOOTH_SECONDS);
        Follow(symptom.smoother, symptom.smooth, m_tick / SMOOTHER_SECONDS);
    }
    const auto inbound = static_cast<float>(m_inbound.Get().value_or(0));
    m_inboundExcess = m_usualInbound.ExcessOf(inbound);
    m_usualInbound.Take(inbound, m_tick, false);

    constexpr float LONGEST_AGE = 30; // s
    const Symptom& delay = m_symptoms[ROUND_TRIP];
    if (delay.beyondOthers > DELAYED_DEVIATIONS * delay.baseline.Deviation())
    {
        m_delayedSeconds = std::min(m_delayedSeconds + m_tick, LONGEST_AGE);
    }
    else
    {
        Follow(m_delayedSeconds, 0, m_tick);
    }
}

float
PeerSymptoms::InDelayDeviations(float seconds) const
{
    return codec::QuickAsinh(seconds / m_symptoms[ROUND_TRIP].baseline.Deviation());
}

uint8_t
PeerSymptoms::DelayGrade() const
{
    const float grade = GRADES_PER_UNIT * InDelayDeviations(m_symptoms[ROUND_TRIP].beyondOthers);
    return static_cast<uint8_t>(
        std::clamp<float>(std::round(grade), 0, detection::WitnessReport::WORST_DELAY));
}

void
PeerSymptoms::Fill(float* row) const
{
    const Symptom& delay = m_symptoms[ROUND_TRIP];
    row[DELAY_EXCESS] = InDelayDeviations(delay.excess);
    row[DELAY_BEYOND_OTHERS] = InDelayDeviations(delay.beyondOthers);
    row[DELAY_SIZE] = codec::QuickAsinh(delay.beyondOthers / static_cast<float>(MILLISECOND));
    row[DELAY_INBOUND] =
        InDelayDeviations(std::clamp(m_inboundExcess, 0.0F, std::max(delay.excess, 0.0F)));
    row[DELAY_SLOPE] = std::clamp(
        delay.Slope() / (std::abs(delay.smooth) + DELAYED_DEVIATIONS * delay.baseline.Deviation()),
        -1.0F,
        1.0F);
    row[DELAY_AGE] = std::log2(1 + m_delayedSeconds);
    for (std::size_t i = LOSS; i <= QUEUE; ++i)
    {
        row[LOSS_EXCESS + i - LOSS] = m_symptoms[i].beyondOthers;
    }
    row[TIMER_LATENESS_SLOPE] = m_symptoms[LATENESS].Slope();
    for (std::size_t i = WRITE; i < MEASURES; ++i)
    {
        const Symptom& metric = m_symptoms[i];
        row[WRITE_TIME_SCORE + i - WRITE] =
            codec::QuickAsinh(metric.beyondOthers / metric.baseline.Deviation());
    }

    constexpr float LEAST_LEFT = 0.05F;
    constexpr float HORIZON_SECONDS = 10;
    float* columns = row + MEMORY_USED;
    for (std::size_t i = MEMORY; i < MEASURES; ++i)
    {
        const Symptom& gauge = m_symptoms[i];
        const float usuallyLeft = std::max(1 - gauge.baseline.Level(), LEAST_LEFT);
        const float used = std::max(gauge.excess / usuallyLeft, -1.0F);
        const float slope = std::clamp(gauge.Slope() / usuallyLeft, -1.0F, 1.0F);
        const float exhaustionRate = std::max(slope, 0.0F) / std::max(1 - used, LEAST_LEFT);
        *columns++ = used;
        *columns++ = slope;
        *columns++ = std::log2(1 + HORIZON_SECONDS * exhaustionRate);
    }
}

} // namespace ns3::neural
