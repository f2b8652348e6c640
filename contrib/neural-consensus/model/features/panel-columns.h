// SPDX-License-Identifier: MIT
#ifndef PANEL_COLUMNS_H
#define PANEL_COLUMNS_H

#include "neural-types.h"

#include <cstddef>

namespace ns3::neural
{

/**
 * Columns behind those of FeatureExtractor, in the profiles WITNESS and VITALS.
 *
 * I is the heartbeat period, and octaves(x) is log2(1 + x / I). Medians and means of minutes are
 * running ones, with the mean age of a window of that length. *Low* and *high* are the second
 * lowest and second highest value of three or more witnesses, and the lower and higher one of two.
 * Without data a column is 0, but late_mean and answer_late_mean are 1.
 *
 * - latency_vs_..., response_vs_..., deviation_vs_...: log2(x / median of x) (-8..8)
 * - latency_shift, response_shift: asinh((x - median) / median of abs(x - median)) (-14..14)
 * - late_mean, late_worst: mean and largest surprise of 5 s: -ln of the share of heartbeats of 5
 *   minutes that came as late or later after the one before (0..8)
 * - answer_late_mean, answer_late_worst: the same of round trips, less the fastest one (0..8)
 * - silence_worst_...: largest octaves(time_since_last_message) (0..10)
 * - drop_worst_...: largest drop_rate (0..1)
 * - drop_32: share missing of the last 32 heartbeats (0..1)
 * - drop_vs_5_minutes: drop_32 less its mean (-1..1)
 * - unanswered_5s: mean of 1 - response_rate (0..1)
 * - own_lateness: log2(1 + ms) by which the observer's timers were late in the last second (from 0)
 * - common_...: second smallest value of all other peers: latency_vs_5_minutes, drop_rate,
 *   octaves(silence), 1 - response_rate (as these)
 * - own_silence: low octaves(time since others heard the observer) (0..10)
 * - own_drop: low share of the observer's heartbeats that others miss (0..1)
 * - witnesses: n / (1 + n) for n witnesses that reported within 10 I (0..1)
 * - witness_share: share of them that heard the peer within 3 I (0..1)
 * - witness_silence_low, witness_silence_high: octaves(their silence) (0..10)
 * - witness_drop_low, witness_drop_high: share missing of the last 32 heartbeats to them (0..1)
 * - heard_later: asinh((observer's silence - low silence of witnesses) / I) (+-asinh(5 s / I))
 * - hears_me: octaves(time since the peer heard the observer), as it or others report (0..10)
 * - claim_term_gap, claim_log_gap, claim_commit_gap: x / (k + x), where the peer's claim to a
 *   witness is x outside of its last 32 to the observer; k is 1 for terms and 16 for entries (0..1)
 * - claim_log_share: share of witnesses with a log more than 16 entries outside (0..1)
 * - claim_worst_5s: largest claim_term_gap or claim_log_gap (0..1)
 * - claims_back: x / (1 + x) for x claims that went back without a new leader, fading in 5 s (0..1)
 * - repeats: the same for heartbeats with an old number (0..1)
 * - undurable_entries: x / (16 + x) for x entries that the peer holds and has not on its disk
 *   (0..1)
 * - undurable_time: octaves(time that the oldest of them has waited, or one did in the last 2 s)
 *   (0..10)
 * - guilty: 1 with a proof, or two witnesses that report one; 1/2 with one witness (0..1)
 * - silence_vs_...: log2(silence / the longest of 10 minutes, without those above 2 s): of any
 *   peer, of this peer, or the second longest that others report (-8..8)
 * - witness_silence_vs_longest: the same of the low silence of witnesses, with that of any peer
 *   (-8..8)
 * - answer_excess, heartbeat_excess: DelayCusum::Octaves() (0..20)
 * - answer_cusum: DelayCusum::Sum() (0..30)
 * - answers_late_in_a_row: log2(1 + n) for n answers in a row that took longer than 99 % before
 *   (from 0)
 * - silent_together: share of the other watched peers whose last message came within 1.5 I of this
 *   one's, if that is 2 I ago or more (0..1)
 */
enum WitnessColumn : std::size_t
{
    LATENCY_VS_MINUTE = CORE_FEATURES,
    LATENCY_VS_5_MINUTES,
    RESPONSE_VS_MINUTE,
    RESPONSE_VS_5_MINUTES,
    DEVIATION_VS_5_MINUTES,
    LATENCY_SHIFT,
    RESPONSE_SHIFT,
    LATE_MEAN,
    LATE_WORST,
    ANSWER_LATE_MEAN,
    ANSWER_LATE_WORST,
    SILENCE_WORST_5S,
    SILENCE_WORST_60S,
    DROP_WORST_5S,
    DROP_WORST_60S,
    DROP_32,
    DROP_VS_5_MINUTES,
    UNANSWERED_5S,
    OWN_LATENESS,
    COMMON_LATENCY,
    COMMON_DROP,
    COMMON_SILENCE,
    COMMON_UNANSWERED,
    OWN_SILENCE,
    OWN_DROP,
    WITNESSES,
    WITNESS_SHARE,
    WITNESS_SILENCE_LOW,
    WITNESS_SILENCE_HIGH,
    WITNESS_DROP_LOW,
    WITNESS_DROP_HIGH,
    HEARD_LATER,
    HEARS_ME,
    CLAIM_TERM_GAP,
    CLAIM_LOG_GAP,
    CLAIM_LOG_SHARE,
    CLAIM_COMMIT_GAP,
    CLAIM_WORST_5S,
    CLAIMS_BACK,
    REPEATS,
    UNDURABLE_ENTRIES,
    UNDURABLE_TIME,
    GUILTY,
    SILENCE_VS_LONGEST,
    SILENCE_VS_PAIR_LONGEST,
    SILENCE_VS_TOLD_LONGEST,
    WITNESS_SILENCE_VS_LONGEST,
    ANSWER_EXCESS,
    ANSWER_CUSUM,
    ANSWERS_LATE_IN_A_ROW,
    HEARTBEAT_EXCESS,
    SILENT_TOGETHER,
    WITNESS_FEATURES
};

/**
 * Columns behind those of WitnessColumn, in the profile VITALS. The first eight are log2(x / median
 * of 5 minutes), within -8..8, of a reading and of its mean of 10 or 30 s. The others are x / that
 * median, 0..2 and 1 without data, and the same less its mean of 10 s, -2..2.
 */
enum VitalColumn : std::size_t
{
    WRITE_TIME = WITNESS_FEATURES,
    WRITE_TIME_10S,
    TIMER_LATENESS,
    TIMER_LATENESS_10S,
    FRAME_ERRORS,
    FRAME_ERRORS_30S,
    QUEUE_LENGTH,
    QUEUE_LENGTH_10S,
    MEMORY_LEFT,
    MEMORY_LEFT_CHANGE,
    QUOTA_LEFT,
    QUOTA_LEFT_CHANGE,
    LINK_LEFT,
    LINK_LEFT_CHANGE,
    DISK_LEFT,
    DISK_LEFT_CHANGE
};

/**
 * Columns behind those of VitalColumn, also in the profile VITALS. An *excess* is the distance
 * from a Baseline. *Beyond others* takes off the low excess of the other peers. A delay is the
 * median of five messages, and z(x) is asinh(x / usual deviation of round trips). A slope is the
 * rise in a second, over some 4 s. Without data a column is 0.
 *
 * - delay_excess, delay_beyond_others: z(excess of round trips), and the same beyond others
 * - delay_size: asinh of that excess in ms
 * - delay_inbound: z(the part of the excess that the path from the peer has got in the last minute)
 * - delay_slope: slope of the excess, as a share of it (-1..1)
 * - delay_age: log2(1 + s for which it has been three deviations beyond others), up to 30 s
 * - loss_excess, unanswered_excess: of drop_32 and of 1 - response_rate, beyond others (-2..1)
 * - write_time_excess, timer_lateness_excess, queue_length_excess: beyond others, in octaves
 * - timer_lateness_slope: in octaves
 * - ..._used, ..._slope: the share that is gone of what is usually left, and its slope (-1..1)
 * - ..._urgency: log2(1 + 10 s / time to exhaustion at that slope) (0..8)
 * - witness_delay, own_delay: low WitnessReport::delay on the peer, and on the observer (0..63)
 * - witness_drop_least: as witness_drop_low, of the one witness that misses the fewest (0..1)
 * - drops_mine: share of the observer's heartbeats that the peer misses (0..1)
 * - answer_silence: octaves(time since the peer's last reply) (0..10)
 * - recent_...: falls from 1 to 0 in the 10 s after an event. The events are a claim to a witness
 *   that contradicts those to the observer, a claim that went back, a repeated heartbeat, a term or
 *   a log ahead of all others, a lost heartbeat, a silence of 10 I, and a restart.
 */
enum SymptomColumn : std::size_t
{
    DELAY_EXCESS = DISK_LEFT_CHANGE + 1,
    DELAY_BEYOND_OTHERS,
    DELAY_SIZE,
    DELAY_INBOUND,
    DELAY_SLOPE,
    DELAY_AGE,
    LOSS_EXCESS,
    UNANSWERED_EXCESS,
    WRITE_TIME_EXCESS,
    TIMER_LATENESS_EXCESS,
    QUEUE_LENGTH_EXCESS,
    TIMER_LATENESS_SLOPE,
    MEMORY_USED,
    MEMORY_SLOPE,
    MEMORY_URGENCY,
    QUOTA_USED,
    QUOTA_SLOPE,
    QUOTA_URGENCY,
    LINK_USED,
    LINK_SLOPE,
    LINK_URGENCY,
    DISK_USED,
    DISK_SLOPE,
    DISK_URGENCY,
    WITNESS_DELAY,
    WITNESS_DROP_LEAST,
    OWN_DELAY,
    DROPS_MINE,
    ANSWER_SILENCE,
    RECENT_CONTRADICTION,
    RECENT_RETRACTION,
    RECENT_REPEAT,
    RECENT_TERM_AHEAD,
    RECENT_LOG_AHEAD,
    RECENT_LOSS,
    RECENT_SILENCE,
    RECENT_RESTART,
    VITALS_FEATURES
};

} // namespace ns3::neural

#endif /* PANEL_COLUMNS_H */
