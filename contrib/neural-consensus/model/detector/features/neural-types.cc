#include "neural-types.h"

#include "neural-features.h"
#include "panel-columns.h"

#include <algorithm>
#include <map>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

// In the order of the public enum Feature, to which nothing is added.
constexpr std::array CORE_NAMES{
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
static_assert(CORE_NAMES.size() == CORE_FEATURES && HEALTH_SCORE + 1 == CORE_FEATURES);

std::vector<std::string>
FirstNames(std::size_t count)
{
    std::vector<std::string> names(CORE_NAMES.begin(), CORE_NAMES.end());
    names.insert(names.end(), PANEL_NAMES.begin(), PANEL_NAMES.end());
    names.resize(count);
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
    const auto found = std::ranges::find(names, name);
    if (found == names.end())
    {
        throw std::invalid_argument("profile '" + name + "': expected core, witness or vitals");
    }
    return static_cast<Profile>(found - names.begin());
}

const std::vector<std::string>&
FeatureNames(Profile profile)
{
    static const std::array names{FirstNames(CORE_FEATURES),
                                  FirstNames(WITNESS_FEATURES),
                                  FirstNames(VITALS_FEATURES)};
    return names[static_cast<std::size_t>(profile)];
}

std::optional<Profile>
ProfileOf(const std::vector<std::string>& features)
{
    for (const Profile profile : {Profile::CORE, Profile::WITNESS, Profile::VITALS})
    {
        const std::vector<std::string>& known = FeatureNames(profile);
        const bool hasAll = std::ranges::all_of(features, [&known](const std::string& name) {
            return std::ranges::contains(known, name);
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
    static const std::vector<std::string> names{"none", "classifier", "suspicion", "disk-alarm"};
    return names.at(static_cast<std::size_t>(reason));
}

} // namespace ns3::neural
