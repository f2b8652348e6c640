// SPDX-License-Identifier: MIT
#include "measurements.h"

#include "neural-features.h"
#include "panel-columns.h"
#include "panel-scales.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::neural
{

namespace
{

using Columns = std::vector<std::size_t>;

// clang-format off
const Columns OF_ROUND_TRIP{
    LATENCY_MEAN, LATENCY_STD, LATENCY_TREND, LATENCY_JITTER, RESPONSE_TIME, LATENCY_VS_MINUTE,
    LATENCY_VS_5_MINUTES, RESPONSE_VS_MINUTE, RESPONSE_VS_5_MINUTES, DEVIATION_VS_5_MINUTES,
    LATENCY_SHIFT, RESPONSE_SHIFT, ANSWER_LATE_MEAN, ANSWER_LATE_WORST, COMMON_LATENCY,
    ANSWER_EXCESS, ANSWER_CUSUM, ANSWERS_LATE_IN_A_ROW, HEARTBEAT_EXCESS, DELAY_EXCESS,
    DELAY_BEYOND_OTHERS, DELAY_SIZE, DELAY_INBOUND, DELAY_SLOPE, DELAY_AGE, WITNESS_DELAY,
    OWN_DELAY};
const Columns OF_PACKET_LOSS{
    MESSAGE_RATE, DROP_RATE, RESPONSE_RATE, HEALTH_SCORE, DROP_WORST_5S, DROP_WORST_60S, DROP_32,
    DROP_VS_5_MINUTES, UNANSWERED_5S, COMMON_DROP, COMMON_UNANSWERED, OWN_DROP, WITNESS_DROP_LOW,
    WITNESS_DROP_HIGH, LOSS_EXCESS, UNANSWERED_EXCESS, WITNESS_DROP_LEAST, DROPS_MINE, RECENT_LOSS,
    HEARTBEAT_GAPS, ANSWER_GAPS, OTHERS_HEARTBEAT_GAPS, OTHERS_ANSWER_GAPS};
const Columns OF_SILENCE{
    HEARTBEAT_REGULARITY, MISSED_HEARTBEATS, TIME_SINCE_LAST, LATE_MEAN, LATE_WORST,
    SILENCE_WORST_5S, SILENCE_WORST_60S, COMMON_SILENCE, OWN_SILENCE, WITNESS_SHARE,
    WITNESS_SILENCE_LOW, WITNESS_SILENCE_HIGH, HEARD_LATER, HEARS_ME, SILENCE_VS_LONGEST,
    SILENCE_VS_PAIR_LONGEST, SILENCE_VS_TOLD_LONGEST, WITNESS_SILENCE_VS_LONGEST, SILENT_TOGETHER,
    ANSWER_SILENCE, RECENT_SILENCE};
const Columns OF_TIMER_LATENESS{
    OWN_LATENESS, TIMER_LATENESS, TIMER_LATENESS_10S, TIMER_LATENESS_EXCESS, TIMER_LATENESS_SLOPE,
    TIMER_LATENESS_SCORE};
const Columns OF_CLAIM_GAP{
    CLAIM_TERM_GAP, CLAIM_LOG_GAP, CLAIM_LOG_SHARE, CLAIM_COMMIT_GAP, CLAIM_WORST_5S,
    RECENT_CONTRADICTION};
// clang-format on

/** Undoes Saturate(), for either sign. */
float
Unsaturated(float value, float scale)
{
    constexpr float SMALLEST_REST = 1e-6F;
    return scale * std::abs(value) / std::max(1 - std::abs(value), SMALLEST_REST);
}

} // namespace

std::string
Measurement::Column() const
{
    std::string column = name;
    std::ranges::replace(column, ' ', '_');
    return column;
}

double
Measurement::ExcessOf(double value, double highestUsual) const
{
    return std::fmax((value + resolution) / (highestUsual + resolution), 0);
}

// The other features say what is usual, or how many witnesses there are.
const std::array<Measurement, MEASUREMENT_COUNT>&
Measurements()
{
    using enum FailureCause;
    // clang-format off
    static const std::array<Measurement, MEASUREMENT_COUNT> all{{
        {"round trip", "ms", 0.01F, {LINK, PROCESSOR}, OF_ROUND_TRIP},
        {"packet loss", "%", 1, {LINK}, OF_PACKET_LOSS},
        {"silence", "ms", 50, {}, OF_SILENCE},
        {"write time", "ms", 0.2F, {DISK},
         {WRITE_TIME, WRITE_TIME_10S, WRITE_TIME_EXCESS, WRITE_TIME_SCORE}},
        {"wait for the disk", "ms", 50, {DISK}, {UNDURABLE_ENTRIES, UNDURABLE_TIME}},
        {"timer lateness", "ms", 0.5F, {PROCESSOR, MEMORY}, OF_TIMER_LATENESS},
        {"processor queue", "jobs", 0.05F, {PROCESSOR},
         {QUEUE_LENGTH, QUEUE_LENGTH_10S, QUEUE_LENGTH_EXCESS, QUEUE_LENGTH_SCORE}},
        {"frame errors", "%", 0.1F, {LINK}, {FRAME_ERRORS, FRAME_ERRORS_30S}},
        {"memory used", "%", 2, {MEMORY},
         {MEMORY_LEFT, MEMORY_LEFT_CHANGE, MEMORY_USED, MEMORY_SLOPE, MEMORY_URGENCY,
          MEMORY_SCORE}},
        {"processor quota used", "%", 2, {PROCESSOR},
         {QUOTA_LEFT, QUOTA_LEFT_CHANGE, QUOTA_USED, QUOTA_SLOPE, QUOTA_URGENCY, QUOTA_SCORE}},
        {"link margin used", "%", 2, {LINK},
         {LINK_LEFT, LINK_LEFT_CHANGE, LINK_USED, LINK_SLOPE, LINK_URGENCY, LINK_SCORE}},
        {"disk used", "%", 2, {DISK},
         {DISK_LEFT, DISK_LEFT_CHANGE, DISK_USED, DISK_SLOPE, DISK_URGENCY, DISK_SCORE}},
        {"distance from other logs", "entries", 2, {},
         {LOG_PROGRESS, COMMIT_PROGRESS, RECENT_LOG_AHEAD}},
        {"distance from other terms", "terms", 0.5F, {},
         {TERM_FRESHNESS, LEADER_STATUS, RECENT_TERM_AHEAD}},
        {"gap between its claims", "terms or entries", 0.5F, {}, OF_CLAIM_GAP},
        {"claims taken back", "in 5 s", 0.1F, {}, {CLAIMS_BACK, RECENT_RETRACTION}},
        {"repeated heartbeats", "in 5 s", 0.1F, {}, {REPEATS, RECENT_REPEAT}},
        {"reported proofs", "", 0.5F, {}, {GUILTY}},
    }};
    // clang-format on
    return all;
}

std::vector<std::size_t>
MeasurementsOf(FailureClass failureClass, FailureCause cause)
{
    std::vector<std::size_t> places;
    for (std::size_t place = 0; place < MEASUREMENT_COUNT; ++place)
    {
        const std::vector<FailureCause>& causes = Measurements()[place].causes;
        const auto measured = static_cast<Measured>(place);
        bool shows = measured == Measured::SILENCE;
        if (failureClass == FailureClass::BYZANTINE)
        {
            shows = measured >= Measured::LOG_GAP;
        }
        else if (HasCause(failureClass))
        {
            shows = cause == FailureCause::NONE ? shows || !causes.empty()
                                                : std::ranges::contains(causes, cause);
        }
        if (shows)
        {
            places.push_back(place);
        }
    }
    return places;
}

Readings
ReadingsOf(std::span<const float> row,
           const detection::VitalSigns* told,
           std::chrono::nanoseconds period)
{
    constexpr float MS = 1000;
    constexpr float PERCENT = 100;
    constexpr float ENTRIES = 16; // at which a feature about logs is 1/2
    Readings readings;
    readings.fill(NAN);
    const auto set = [&readings](Measured measured, double value) {
        readings[std::to_underlying(measured)] = static_cast<float>(value);
    };
    set(Measured::ROUND_TRIP, row[RESPONSE_TIME] > 0 ? MS * row[RESPONSE_TIME] : NAN);
    set(Measured::PACKET_LOSS, PERCENT * row[DROP_RATE]);
    set(Measured::SILENCE, MS * row[TIME_SINCE_LAST]);
    set(Measured::LOG_GAP, Unsaturated(row[LOG_PROGRESS], ENTRIES));
    set(Measured::TERM_GAP, Unsaturated(row[TERM_FRESHNESS], 1));
    if (row.size() >= WITNESS_FEATURES)
    {
        const float outbound = row.size() > DROPS_MINE ? row[DROPS_MINE] : 0;
        set(Measured::PACKET_LOSS, PERCENT * std::max(row[DROP_32], outbound));
        set(Measured::DISK_WAIT, MS * (std::exp2(row[UNDURABLE_TIME]) - 1) * SecondsIn(period));
        set(Measured::CLAIM_GAP,
            std::max({Unsaturated(row[CLAIM_TERM_GAP], 1),
                      Unsaturated(row[CLAIM_LOG_GAP], ENTRIES),
                      Unsaturated(row[CLAIM_COMMIT_GAP], ENTRIES)}));
        set(Measured::RETRACTIONS, Unsaturated(row[CLAIMS_BACK], 1));
        set(Measured::REPEATS, Unsaturated(row[REPEATS], 1));
        set(Measured::PROOFS, 2 * row[GUILTY]);
    }
    if (told != nullptr)
    {
        set(Measured::WRITE_TIME, MS * told->writeSeconds);
        set(Measured::TIMER_LATENESS, MS * told->latenessSeconds);
        set(Measured::PROCESSOR_QUEUE, told->queueLength);
        set(Measured::FRAME_ERRORS, PERCENT * told->frameErrors);
        set(Measured::MEMORY_USED, PERCENT * (1 - told->left[0]));
        set(Measured::QUOTA_USED, PERCENT * (1 - told->left[1]));
        set(Measured::LINK_USED, PERCENT * (1 - told->left[2]));
        set(Measured::DISK_USED, PERCENT * (1 - told->left[3]));
    }
    return readings;
}

Readings
Highest(const Readings& a, const Readings& b)
{
    Readings highest{};
    std::ranges::transform(a, b, highest.begin(), [](float x, float y) { return std::fmax(x, y); });
    return highest;
}

float
QuantileOf(std::vector<float> values, double share)
{
    std::erase_if(values, [](float value) { return std::isnan(value); });
    if (values.empty())
    {
        return NAN;
    }
    const auto place = values.begin() + std::lround(share * static_cast<double>(values.size() - 1));
    std::ranges::nth_element(values, place);
    return *place;
}

} // namespace ns3::neural
