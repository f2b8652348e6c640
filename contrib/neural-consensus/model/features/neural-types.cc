#include "neural-types.h"

#include <algorithm>
#include <map>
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

// In the order of SymptomColumn in panel-columns.h.
const std::vector<std::string> SYMPTOM_NAMES{
    "delay_excess",        "delay_beyond_others",
    "delay_size",          "delay_inbound",
    "delay_slope",         "delay_age",
    "loss_excess",         "unanswered_excess",
    "write_time_excess",   "timer_lateness_excess",
    "queue_length_excess", "timer_lateness_slope",
    "memory_used",         "memory_slope",
    "memory_urgency",      "quota_used",
    "quota_slope",         "quota_urgency",
    "link_used",           "link_slope",
    "link_urgency",        "disk_used",
    "disk_slope",          "disk_urgency",
    "witness_delay",       "witness_drop_least",
    "own_delay",           "drops_mine",
    "answer_silence",      "recent_contradiction",
    "recent_retraction",   "recent_repeat",
    "recent_term_ahead",   "recent_log_ahead",
    "recent_loss",         "recent_silence",
    "recent_restart",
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
    static const std::vector<std::string> vitals = Join(Join(witness, VITAL_NAMES), SYMPTOM_NAMES);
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

const std::string&
FailureCauseName(FailureCause cause)
{
    static const std::vector<std::string> names{"none", "processor", "memory", "disk", "link"};
    return names.at(static_cast<std::size_t>(cause));
}

FailureCause
CauseOfSubtype(const std::string& subtype)
{
    static const std::map<std::string, FailureCause> causes{{"cpu", FailureCause::PROCESSOR},
                                                            {"queue", FailureCause::PROCESSOR},
                                                            {"heap", FailureCause::MEMORY},
                                                            {"disk", FailureCause::DISK},
                                                            {"link", FailureCause::LINK},
                                                            {"nic", FailureCause::LINK},
                                                            {"omission", FailureCause::LINK}};
    const auto found = causes.find(subtype);
    return found == causes.end() ? FailureCause::NONE : found->second;
}

FailureCause
LikeliestCause(const float* logits)
{
    return static_cast<FailureCause>(1 + (std::max_element(logits, logits + CAUSE_COUNT) - logits));
}

const std::string&
ReportReasonName(ReportReason reason)
{
    static const std::vector<std::string> names{"none", "classifier", "suspicion", "alarm"};
    return names.at(static_cast<std::size_t>(reason));
}

} // namespace ns3::neural
