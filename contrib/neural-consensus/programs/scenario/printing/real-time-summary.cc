// SPDX-License-Identifier: MIT
#include "real-time-summary.h"

#include "model/codec/format.h"
#include "model/codec/utc-time.h"

#include <cmath>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

/** A network that is later than this, ever, is none. */
constexpr int64_t LATENESS_LIMIT_MS = 50;
/** Hosts that wait longer than this for one turn in a hundred have no processor to themselves. */
constexpr int64_t WAIT_LIMIT_MS = 10;

Json
DescribeDelays(const std::vector<Time>& sorted)
{
    return {{"p50", Percentile(sorted, 0.5)},
            {"p99", Percentile(sorted, 0.99)},
            {"max", Percentile(sorted, 1)}};
}

std::string
Milliseconds(const Json& seconds)
{
    if (seconds.is_null())
    {
        return "-";
    }
    return Format("{:.3f}", 1000 * seconds.get<double>());
}

} // namespace

/** Seconds with 9 decimals as a number of JSON would not keep its digits, so times are rounded. */
Json
SecondsOf(std::optional<Time> time)
{
    return time ? Json(static_cast<double>(time->GetNanoSeconds()) / 1e9) : Json(nullptr);
}

Json
Percentile(const std::vector<Time>& sorted, double share)
{
    if (sorted.empty())
    {
        return nullptr;
    }
    const auto rank =
        static_cast<std::size_t>(std::lround(share * static_cast<double>(sorted.size() - 1)));
    return SecondsOf(std::optional<Time>(sorted[rank]));
}

Json
DescribeRealTime(const RunRecord& run)
{
    const Json network = DescribeDelays(run.lateness);
    const Json hosts = DescribeDelays(run.turns);
    const double networkLimit = LATENESS_LIMIT_MS / 1e3;
    const double hostsLimit = WAIT_LIMIT_MS / 1e3;
    return {{"began", codec::FormatUtcTime(run.began.time_since_epoch())},
            {"network_late_s", network},
            {"hosts_wait_s", hosts},
            {"limits_s", {{"network_max", networkLimit}, {"hosts_p99", hostsLimit}}},
            {"valid",
             network["max"] <= networkLimit && (run.turns.empty() || hosts["p99"] <= hostsLimit)}};
}

std::string
TellRealTime(const RunRecord& run)
{
    const Json realTime = DescribeRealTime(run);
    return "Real time: the network was at most " + Milliseconds(realTime["network_late_s"]["max"]) +
           " ms late, hosts waited up to " + Milliseconds(realTime["hosts_wait_s"]["p99"]) +
           " ms for a processor in 99 of 100 cases" +
           (realTime["valid"] ? "" : ". NOT VALID: this machine is too busy");
}

} // namespace ns3
