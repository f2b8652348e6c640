// SPDX-License-Identifier: MIT
#include "unanswered-times.h"

#include "model/environment/host/nanos.h"
#include "programs/files/latency-record.h"

#include <algorithm>
#include <map>
#include <vector>

namespace ns3
{

judge::TimeSet
UnansweredTimes(const RunRecord& record, const RunSetting& setting)
{
    using faults::Nanos;
    std::vector<Nanos> answers; // ascending, as the requests end
    LatencyRecord latencies;
    record.requests.ForEach([&](const RequestRecord& request) {
        if (request.isAnswered)
        {
            answers.push_back(request.call + request.waited);
            latencies.Add(ToTime(request.waited));
        }
    });
    const Nanos usualWait =
        ToNanos(setting.healthyWait + 2 * latencies.Percentile(0.5).value_or(Time(0)));
    const Nanos retryTimeout = ToNanos(setting.retryTimeout.value_or(Seconds(1)));
    const Nanos waitForRetry = usualWait + retryTimeout;

    /** The time between two answers. */
    struct Gap
    {
        judge::TimeSet waits;
        int overdue{0}; //!< tries that were made in it, and got no answer in the usual time
    };

    std::map<Nanos, Gap> gaps; // by the answer that ends each
    record.requests.ForEach([&](const RequestRecord& request) {
        const Nanos end = request.call + request.waited;
        for (Nanos from = request.call; request.waited > usualWait && from < end;)
        {
            const auto next = std::upper_bound(answers.begin(), answers.end(), from);
            const Nanos answer = next == answers.end() ? Nanos::max() : *next;
            const judge::TimeSpan wait{from, std::min(answer, end)};
            Gap& gap = gaps[answer];
            gap.waits.Add(wait);
            gap.overdue += from == request.call && wait.Length() > usualWait ? 1 : 0;
            gap.overdue += wait.Length() > waitForRetry ? 1 : 0;
            from = wait.end;
        }
    });
    judge::TimeSet unanswered;
    for (const auto& [answer, gap] : gaps)
    {
        if (gap.overdue > 1 && gap.waits.Length() > retryTimeout)
        {
            unanswered.Add(gap.waits);
        }
    }
    return unanswered;
}

} // namespace ns3
