#include "neural-types.h"

#include <algorithm>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

const std::vector<std::string> CORE_NAMES{
    "latency_mean",
    "latency_deviation",
    "latency_trend",
    "latency_jitter",
    "message_rate",
    "drop_rate",
    "heartbeat_regularity",
    "missed_heartbeats",
    "response_rate",
    "response_time",
    "term_freshness",
    "log_progress",
    "commit_progress",
    "leader_status",
    "time_since_last_message",
    "health_score",
};

// In the order of WitnessColumn in panel-columns.h.
const std::vector<std::string> WITNESS_NAMES{
    "latency_vs_minute",
    "latency_vs_5_minutes",
    "response_vs_minute",
    "response_vs_5_minutes",
    "deviation_vs_5_minutes",
    "latency_shift",
    "response_shift",
    "late_mean",
    "late_worst",
    "answer_late_mean",
    "answer_late_worst",
    "silence_worst_5s",
    "silence_worst_60s",
    "drop_worst_5s",
    "drop_worst_60s",
    "drop_32",
    "drop_vs_5_minutes",
    "unanswered_5s",
    "own_lateness",
    "common_latency",
    "common_drop",
    "common_silence",
    "common_unanswered",
    "own_silence",
    "own_drop",
    "witnesses",
    "witness_share",
    "witness_silence_low",
    "witness_silence_high",
    "witness_drop_low",
    "witness_drop_high",
    "heard_later",
    "hears_me",
    "claim_term_gap",
    "claim_log_gap",
    "claim_log_share",
    "claim_commit_gap",
    "claim_worst_5s",
    "claims_back",
    "repeats",
    "undurable_entries",
    "undurable_time",
    "guilty",
    "silence_vs_longest",
    "silence_vs_pair_longest",
    "silence_vs_told_longest",
    "witness_silence_vs_longest",
    "answer_excess",
    "answer_cusum",
    "answers_late_in_a_row",
    "heartbeat_excess",
    "silent_together",
};

// In the order of VitalColumn in panel-columns.h.
const std::vector<std::string> VITAL_NAMES{
    "write_time",
    "write_time_10s",
    "timer_lateness",
    "timer_lateness_10s",
    "frame_errors",
    "frame_errors_30s",
    "queue_length",
    "queue_length_10s",
    "memory_left",
    "memory_left_change",
    "quota_left",
    "quota_left_change",
    "link_left",
    "link_left_change",
    "disk_left",
    "disk_left_change",
};

std::vector<std::string>
Join(std::vector<std::string> names, const std::vector<std::string>& more)
{
    names.insert(names.end(), more.begin(), more.end());
    return names;
}

} // namespace

const std::vector<std::string>&
ProfileNames()
{
    static const std::vector<std::string> names{"core", "witness", "vitals"};
    return names;
}

Profile
ParseProfile(const std::string& name)
{
    const auto& names = ProfileNames();
    const auto found = std::find(names.begin(), names.end(), name);
    if (found == names.end())
    {
        throw std::invalid_argument("profile '" + name + "': expected core, witness or vitals");
    }
    return static_cast<Profile>(found - names.begin());
}

const std::vector<std::string>&
FeatureNames(Profile profile)
{
    static const std::vector<std::string> witness = Join(CORE_NAMES, WITNESS_NAMES);
    static const std::vector<std::string> vitals = Join(witness, VITAL_NAMES);
    return profile == Profile::CORE ? CORE_NAMES : profile == Profile::WITNESS ? witness : vitals;
}

std::optional<Profile>
ProfileOf(const std::vector<std::string>& features)
{
    for (const Profile profile : {Profile::CORE, Profile::WITNESS, Profile::VITALS})
    {
        const std::vector<std::string>& known = FeatureNames(profile);
        const bool hasAll =
            std::all_of(features.begin(), features.end(), [&known](const std::string& name) {
                return std::find(known.begin(), known.end(), name) != known.end();
            });
        if (hasAll)
        {
            return profile;
        }
    }
    return std::nullopt;
}

} // namespace ns3::neural
