// SPDX-License-Identifier: MIT
#ifndef PANEL_COLUMNS_H
#define PANEL_COLUMNS_H

#include "neural-types.h"

#include <array>
#include <cstddef>

/**
 * @file
 * The features beyond the profile CORE. One line declares the column of a feature and its name in
 * files. Older files rely on the order, so a new feature goes to the end of the last list.
 */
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
#define NC_WITNESS_COLUMNS(COLUMN)                                                                 \
    COLUMN(LATENCY_VS_MINUTE, "latency_vs_minute")                                                 \
    COLUMN(LATENCY_VS_5_MINUTES, "latency_vs_5_minutes")                                           \
    COLUMN(RESPONSE_VS_MINUTE, "response_vs_minute")                                               \
    COLUMN(RESPONSE_VS_5_MINUTES, "response_vs_5_minutes")                                         \
    COLUMN(DEVIATION_VS_5_MINUTES, "deviation_vs_5_minutes")                                       \
    COLUMN(LATENCY_SHIFT, "latency_shift")                                                         \
    COLUMN(RESPONSE_SHIFT, "response_shift")                                                       \
    COLUMN(LATE_MEAN, "late_mean")                                                                 \
    COLUMN(LATE_WORST, "late_worst")                                                               \
    COLUMN(ANSWER_LATE_MEAN, "answer_late_mean")                                                   \
    COLUMN(ANSWER_LATE_WORST, "answer_late_worst")                                                 \
    COLUMN(SILENCE_WORST_5S, "silence_worst_5s")                                                   \
    COLUMN(SILENCE_WORST_60S, "silence_worst_60s")                                                 \
    COLUMN(DROP_WORST_5S, "drop_worst_5s")                                                         \
    COLUMN(DROP_WORST_60S, "drop_worst_60s")                                                       \
    COLUMN(DROP_32, "drop_32")                                                                     \
    COLUMN(DROP_VS_5_MINUTES, "drop_vs_5_minutes")                                                 \
    COLUMN(UNANSWERED_5S, "unanswered_5s")                                                         \
    COLUMN(OWN_LATENESS, "own_lateness")                                                           \
    COLUMN(COMMON_LATENCY, "common_latency")                                                       \
    COLUMN(COMMON_DROP, "common_drop")                                                             \
    COLUMN(COMMON_SILENCE, "common_silence")                                                       \
    COLUMN(COMMON_UNANSWERED, "common_unanswered")                                                 \
    COLUMN(OWN_SILENCE, "own_silence")                                                             \
    COLUMN(OWN_DROP, "own_drop")                                                                   \
    COLUMN(WITNESSES, "witnesses")                                                                 \
    COLUMN(WITNESS_SHARE, "witness_share")                                                         \
    COLUMN(WITNESS_SILENCE_LOW, "witness_silence_low")                                             \
    COLUMN(WITNESS_SILENCE_HIGH, "witness_silence_high")                                           \
    COLUMN(WITNESS_DROP_LOW, "witness_drop_low")                                                   \
    COLUMN(WITNESS_DROP_HIGH, "witness_drop_high")                                                 \
    COLUMN(HEARD_LATER, "heard_later")                                                             \
    COLUMN(HEARS_ME, "hears_me")                                                                   \
    COLUMN(CLAIM_TERM_GAP, "claim_term_gap")                                                       \
    COLUMN(CLAIM_LOG_GAP, "claim_log_gap")                                                         \
    COLUMN(CLAIM_LOG_SHARE, "claim_log_share")                                                     \
    COLUMN(CLAIM_COMMIT_GAP, "claim_commit_gap")                                                   \
    COLUMN(CLAIM_WORST_5S, "claim_worst_5s")                                                       \
    COLUMN(CLAIMS_BACK, "claims_back")                                                             \
    COLUMN(REPEATS, "repeats")                                                                     \
    COLUMN(UNDURABLE_ENTRIES, "undurable_entries")                                                 \
    COLUMN(UNDURABLE_TIME, "undurable_time")                                                       \
    COLUMN(GUILTY, "guilty")                                                                       \
    COLUMN(SILENCE_VS_LONGEST, "silence_vs_longest")                                               \
    COLUMN(SILENCE_VS_PAIR_LONGEST, "silence_vs_pair_longest")                                     \
    COLUMN(SILENCE_VS_TOLD_LONGEST, "silence_vs_told_longest")                                     \
    COLUMN(WITNESS_SILENCE_VS_LONGEST, "witness_silence_vs_longest")                               \
    COLUMN(ANSWER_EXCESS, "answer_excess")                                                         \
    COLUMN(ANSWER_CUSUM, "answer_cusum")                                                           \
    COLUMN(ANSWERS_LATE_IN_A_ROW, "answers_late_in_a_row")                                         \
    COLUMN(HEARTBEAT_EXCESS, "heartbeat_excess")                                                   \
    COLUMN(SILENT_TOGETHER, "silent_together")

/**
 * Columns behind NC_WITNESS_COLUMNS, in the profile VITALS. The first eight are log2(x / median
 * of 5 minutes), within -8..8, of a reading and of its mean of 10 or 30 s. The others are x / that
 * median, 0..2 and 1 without data, and the same less its mean of 10 s, -2..2.
 */
#define NC_VITAL_COLUMNS(COLUMN)                                                                   \
    COLUMN(WRITE_TIME, "write_time")                                                               \
    COLUMN(WRITE_TIME_10S, "write_time_10s")                                                       \
    COLUMN(TIMER_LATENESS, "timer_lateness")                                                       \
    COLUMN(TIMER_LATENESS_10S, "timer_lateness_10s")                                               \
    COLUMN(FRAME_ERRORS, "frame_errors")                                                           \
    COLUMN(FRAME_ERRORS_30S, "frame_errors_30s")                                                   \
    COLUMN(QUEUE_LENGTH, "queue_length")                                                           \
    COLUMN(QUEUE_LENGTH_10S, "queue_length_10s")                                                   \
    COLUMN(MEMORY_LEFT, "memory_left")                                                             \
    COLUMN(MEMORY_LEFT_CHANGE, "memory_left_change")                                               \
    COLUMN(QUOTA_LEFT, "quota_left")                                                               \
    COLUMN(QUOTA_LEFT_CHANGE, "quota_left_change")                                                 \
    COLUMN(LINK_LEFT, "link_left")                                                                 \
    COLUMN(LINK_LEFT_CHANGE, "link_left_change")                                                   \
    COLUMN(DISK_LEFT, "disk_left")                                                                 \
    COLUMN(DISK_LEFT_CHANGE, "disk_left_change")

/**
 * Columns behind NC_VITAL_COLUMNS, also in the profile VITALS. An *excess* is the distance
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
#define NC_SYMPTOM_COLUMNS(COLUMN)                                                                 \
    COLUMN(DELAY_EXCESS, "delay_excess")                                                           \
    COLUMN(DELAY_BEYOND_OTHERS, "delay_beyond_others")                                             \
    COLUMN(DELAY_SIZE, "delay_size")                                                               \
    COLUMN(DELAY_INBOUND, "delay_inbound")                                                         \
    COLUMN(DELAY_SLOPE, "delay_slope")                                                             \
    COLUMN(DELAY_AGE, "delay_age")                                                                 \
    COLUMN(LOSS_EXCESS, "loss_excess")                                                             \
    COLUMN(UNANSWERED_EXCESS, "unanswered_excess")                                                 \
    COLUMN(WRITE_TIME_EXCESS, "write_time_excess")                                                 \
    COLUMN(TIMER_LATENESS_EXCESS, "timer_lateness_excess")                                         \
    COLUMN(QUEUE_LENGTH_EXCESS, "queue_length_excess")                                             \
    COLUMN(TIMER_LATENESS_SLOPE, "timer_lateness_slope")                                           \
    COLUMN(MEMORY_USED, "memory_used")                                                             \
    COLUMN(MEMORY_SLOPE, "memory_slope")                                                           \
    COLUMN(MEMORY_URGENCY, "memory_urgency")                                                       \
    COLUMN(QUOTA_USED, "quota_used")                                                               \
    COLUMN(QUOTA_SLOPE, "quota_slope")                                                             \
    COLUMN(QUOTA_URGENCY, "quota_urgency")                                                         \
    COLUMN(LINK_USED, "link_used")                                                                 \
    COLUMN(LINK_SLOPE, "link_slope")                                                               \
    COLUMN(LINK_URGENCY, "link_urgency")                                                           \
    COLUMN(DISK_USED, "disk_used")                                                                 \
    COLUMN(DISK_SLOPE, "disk_slope")                                                               \
    COLUMN(DISK_URGENCY, "disk_urgency")                                                           \
    COLUMN(WITNESS_DELAY, "witness_delay")                                                         \
    COLUMN(WITNESS_DROP_LEAST, "witness_drop_least")                                               \
    COLUMN(OWN_DELAY, "own_delay")                                                                 \
    COLUMN(DROPS_MINE, "drops_mine")                                                               \
    COLUMN(ANSWER_SILENCE, "answer_silence")                                                       \
    COLUMN(RECENT_CONTRADICTION, "recent_contradiction")                                           \
    COLUMN(RECENT_RETRACTION, "recent_retraction")                                                 \
    COLUMN(RECENT_REPEAT, "recent_repeat")                                                         \
    COLUMN(RECENT_TERM_AHEAD, "recent_term_ahead")                                                 \
    COLUMN(RECENT_LOG_AHEAD, "recent_log_ahead")                                                   \
    COLUMN(RECENT_LOSS, "recent_loss")                                                             \
    COLUMN(RECENT_SILENCE, "recent_silence")                                                       \
    COLUMN(RECENT_RESTART, "recent_restart")

/**
 * Columns behind NC_SYMPTOM_COLUMNS, also in the profile VITALS. They say how much a host and a
 * path vary while they are healthy, so that a model can be keen on calm ones and patient with
 * others. Without data a column is 0.
 *
 * - ..._score: asinh(excess of a host metric beyond others / its own healthy deviation)
 * - heartbeat_gaps, answer_gaps: LossFrequency::Recent() of the peer's heartbeats and replies
 * - usual_heartbeat_gaps, usual_answer_gaps: their LossFrequency::Usual()
 * - response_spread: asinh(ms by which response_time is usually off its median of 5 minutes)
 * - common_answer_gaps, common_response_spread: second smallest usual_answer_gaps and
 *   response_spread of all other peers
 * - others_heartbeat_gaps, others_answer_gaps: the same of heartbeat_gaps and answer_gaps
 * - ..._noise: log2(1 + x / k), where x is the median change of a host metric from one reading to
 *   the next, and k is 0.1 octaves or 1 %. Unlike a deviation, x does not grow while a fault lasts.
 */
#define NC_SPREAD_COLUMNS(COLUMN)                                                                  \
    COLUMN(WRITE_TIME_SCORE, "write_time_score")                                                   \
    COLUMN(TIMER_LATENESS_SCORE, "timer_lateness_score")                                           \
    COLUMN(QUEUE_LENGTH_SCORE, "queue_length_score")                                               \
    COLUMN(MEMORY_SCORE, "memory_score")                                                           \
    COLUMN(QUOTA_SCORE, "quota_score")                                                             \
    COLUMN(LINK_SCORE, "link_score")                                                               \
    COLUMN(DISK_SCORE, "disk_score")                                                               \
    COLUMN(HEARTBEAT_GAPS, "heartbeat_gaps")                                                       \
    COLUMN(USUAL_HEARTBEAT_GAPS, "usual_heartbeat_gaps")                                           \
    COLUMN(ANSWER_GAPS, "answer_gaps")                                                             \
    COLUMN(USUAL_ANSWER_GAPS, "usual_answer_gaps")                                                 \
    COLUMN(RESPONSE_SPREAD, "response_spread")                                                     \
    COLUMN(COMMON_ANSWER_GAPS, "common_answer_gaps")                                               \
    COLUMN(COMMON_RESPONSE_SPREAD, "common_response_spread")                                       \
    COLUMN(OTHERS_HEARTBEAT_GAPS, "others_heartbeat_gaps")                                         \
    COLUMN(OTHERS_ANSWER_GAPS, "others_answer_gaps")                                               \
    COLUMN(WRITE_TIME_NOISE, "write_time_noise")                                                   \
    COLUMN(MEMORY_NOISE, "memory_noise")                                                           \
    COLUMN(QUOTA_NOISE, "quota_noise")

#define NC_PANEL_COLUMNS(COLUMN)                                                                   \
    NC_WITNESS_COLUMNS(COLUMN)                                                                     \
    NC_VITAL_COLUMNS(COLUMN) NC_SYMPTOM_COLUMNS(COLUMN) NC_SPREAD_COLUMNS(COLUMN)
#define NC_ENUMERATOR(column, name) column,
#define NC_NAME(column, name) name,

/** The index of each feature in a row. */
enum PanelColumn : std::size_t
{
    LAST_CORE_COLUMN = CORE_FEATURES - 1,
    NC_PANEL_COLUMNS(NC_ENUMERATOR)
};

/** The names of the features, in the order of PanelColumn. */
inline constexpr std::array PANEL_NAMES{NC_PANEL_COLUMNS(NC_NAME)};

/** The length of a row of the profile WITNESS. */
constexpr std::size_t WITNESS_FEATURES =
    CORE_FEATURES + std::array{NC_WITNESS_COLUMNS(NC_NAME)}.size();
/** The length of a row of the profile VITALS. */
constexpr std::size_t VITALS_FEATURES = CORE_FEATURES + PANEL_NAMES.size();

#undef NC_ENUMERATOR
#undef NC_NAME

} // namespace ns3::neural

#endif /* PANEL_COLUMNS_H */
