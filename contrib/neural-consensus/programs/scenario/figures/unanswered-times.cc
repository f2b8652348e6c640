// SPDX-License-Identifier: MIT
#include "unanswered-times.h"

#include "model/environment/host/nanos.h"
#include "programs/files/latency-record.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <vector>

/**
 * @file
 * With every protocol, a cluster is down while requests wait and none is answered. This is how
 * loss, congestion and lies cost uptime. It is the only downtime of Tendermint and of other
 * protocols without a leader, which therefore have no such figure in a run without requests.
 *
 * A single lost request should not count as downtime. So a time without answers counts only if it
 * lasts longer than the clients' `RetryTimeout`, or than their `Timeout` if that is shorter. At
 * least two attempts in it must also have waited unusually long. Unusually long means more than
 * twice the median latency of the answered requests, plus the default latency limit. For a request
 * that was given up, that limit alone is enough. If such a time counts, the waits of all requests
 * in it do.
 *
 * After the start-up or a time in which the cluster could not commit, clients still have to find
 * the leader. Their search is no downtime, so a failover keeps its length whatever their retries.
 * The search may take one `RetryTimeout` of at least 1 s, and one more for each active fault. If
 * the answers take longer than that to return, the whole time without them counts.
 */

namespace ns3
{

namespace
{

using faults::Nanos;
using judge::TimeSet;
using judge::TimeSpan;

constexpr std::chrono::seconds USUAL_RETRY_TIMEOUT{1};

/** @return after how long a client sends a request again, or gives it up if that is sooner */
Nanos
LengthOfTry(const RunSetting& setting)
{
    const Time retry = setting.retryTimeout.value_or(ToTime(USUAL_RETRY_TIMEOUT));
    return ToNanos(Min(retry, setting.clientTimeout.value_or(retry)));
}

/** The time between two answers. */
struct Gap
{
    TimeSpan span;
    Nanos lastAnswer{}; //!< the earliest of the last answers that the waiting clients have got
    TimeSet waits;      //!< of all requests
    TimeSet longWaits;  //!< of those that took unusually long
    int overdue{0};     //!< tries that were made in it, and got no answer in the usual time
};

/** Finds the gaps between answers that are no accident. */
class GapFinder
{
  public:
    enum class Requests : uint8_t
    {
        ALL,
        WRITES
    };

    GapFinder(const RunRecord& record, const RunSetting& setting, Requests requests)
        : m_healthyWait(ToNanos(setting.healthyWait)),
          m_retryTimeout(LengthOfTry(setting))
    {
        const auto forEach = [&](const auto& visit) {
            record.requests.ForEach([&](const RequestRecord& request) {
                if (request.isWrite || requests == Requests::ALL)
                {
                    visit(request);
                }
            });
        };
        LatencyRecord latencies;
        Nanos last{};
        forEach([&](const RequestRecord& request) {
            if (request.isAnswered)
            {
                latencies.Add(ToTime(request.waited));
                AddGap({last, request.call + request.waited});
                last = request.call + request.waited;
            }
        });
        AddGap({last, Nanos::max()});
        m_usualWait = m_healthyWait + 2 * ToNanos(latencies.Percentile(0.5).value_or(Time(0)));
        forEach([this](const RequestRecord& request) { AddWaits(request); });
        const auto isAccident = [this](const Gap& gap) {
            return gap.overdue <= 1 || gap.longWaits.Length() <= m_retryTimeout;
        };
        std::erase_if(m_gaps, isAccident);
    }

    const std::vector<Gap>& Gaps() const
    {
        return m_gaps;
    }

    /** @return how long a request can take that is answered without a retry */
    Nanos UsualWait() const
    {
        return m_usualWait;
    }

    /** @return beyond which this request has waited unusually long */
    Nanos UsualWaitOf(const RequestRecord& request) const
    {
        // If few requests are answered, their median can exceed the wait of those that are not.
        const bool isGivenUp = !request.isAnswered && !request.isCutOff;
        return isGivenUp ? m_healthyWait : m_usualWait;
    }

  private:
    /** Keeps only gaps that are long enough to count, so that long runs need no more memory. */
    void AddGap(TimeSpan span)
    {
        if (span.Length() > m_retryTimeout)
        {
            m_gaps.push_back({span, span.start, {}, {}, 0});
        }
    }

    void AddWaits(const RequestRecord& request)
    {
        const Nanos usual = UsualWaitOf(request);
        const Nanos end = request.call + request.waited;
        Nanos& lastAnswer = m_lastAnswers[request.client];
        auto gap = std::partition_point(m_gaps.begin(), m_gaps.end(), [&](const Gap& each) {
            return each.span.end <= request.call;
        });
        for (; gap != m_gaps.end() && gap->span.start < end; ++gap)
        {
            const TimeSpan wait{std::max(request.call, gap->span.start),
                                std::min(end, gap->span.end)};
            gap->waits.Add(wait);
            if (request.waited <= usual)
            {
                continue;
            }
            gap->longWaits.Add(wait);
            gap->overdue += wait.start == request.call && wait.Length() > usual ? 1 : 0;
            gap->overdue += wait.Length() > usual + m_retryTimeout ? 1 : 0;
            gap->lastAnswer = std::min(gap->lastAnswer, lastAnswer);
        }
        lastAnswer = request.isAnswered ? end : lastAnswer;
    }

    Nanos m_healthyWait;
    Nanos m_retryTimeout;
    Nanos m_usualWait{};
    std::vector<Gap> m_gaps;
    std::map<uint32_t, Nanos> m_lastAnswers; //!< by client
};

/** @return for how long a client may stay with a server that does not answer */
Nanos
PatienceOf(const RunSetting& setting)
{
    const Time timeout = setting.clientTimeout.value_or(Time(0));
    const Time retry = Min(setting.retryTimeout.value_or(timeout), timeout);
    return std::max<Nanos>(ToNanos(retry), USUAL_RETRY_TIMEOUT);
}

/** @return how many silent servers a client may ask: the old leader, and one for each fault */
int64_t
MostSilentServers(const faults::FaultLog& log, const RunSetting& setting, TimeSpan time)
{
    const auto isActive = [time](const faults::FaultRecord& fault) {
        return fault.span.start < time.end && fault.span.end.value_or(Nanos::max()) > time.start;
    };
    return std::min<int64_t>(1 + std::count_if(log.faults.begin(), log.faults.end(), isActive),
                             setting.servers);
}

} // namespace

TimeSet
AnsweredTimes(const RunRecord& record, const RunSetting& setting, const TimeSet& outages)
{
    // A write that was sent before an outage, or answered after it, may have been committed then.
    std::map<Nanos, TimeSpan> answers; // from the first to the last, by the start of their outage
    record.requests.ForEach([&](const RequestRecord& request) {
        const Nanos end = request.call + request.waited;
        const auto outage =
            std::partition_point(outages.Spans().begin(),
                                 outages.Spans().end(),
                                 [end](const TimeSpan& each) { return each.end <= end; });
        if (request.isWrite && request.isAnswered && outage != outages.Spans().end() &&
            outage->start <= request.call)
        {
            answers.try_emplace(outage->start, TimeSpan{end, end}).first->second.end = end;
        }
    });
    TimeSet answered;
    for (const auto& [start, span] : answers)
    {
        answered.Add(span);
    }
    if (answered.IsEmpty())
    {
        return answered;
    }
    const GapFinder writes(record, setting, GapFinder::Requests::WRITES);
    TimeSet longWaits;
    record.requests.ForEach([&](const RequestRecord& request) {
        if (request.isWrite && request.waited > writes.UsualWaitOf(request))
        {
            longWaits.Add({request.call, request.call + request.waited});
        }
    });
    // Before the first answer and after the last one, there may just have been no write.
    for (const TimeSpan& outage : outages.Spans())
    {
        const TimeSet served = answered.Within(outage);
        if (served.IsEmpty())
        {
            continue;
        }
        for (const TimeSpan edge :
             {TimeSpan{outage.start, served.Hull().start}, TimeSpan{served.Hull().end, outage.end}})
        {
            if (!longWaits.Overlaps(edge))
            {
                answered.Add(edge);
            }
        }
    }
    TimeSet unanswered;
    for (const Gap& gap : writes.Gaps())
    {
        unanswered.Add(gap.waits);
    }
    return answered.Without(unanswered);
}

TimeSet
UnansweredTimes(const RunRecord& record,
                const faults::FaultLog& log,
                const RunSetting& setting,
                const TimeSet& outages)
{
    const GapFinder finder(record, setting, GapFinder::Requests::ALL);
    const Nanos oneTry = PatienceOf(setting) + finder.UsualWait();
    TimeSet unanswered;
    for (const Gap& gap : finder.Gaps())
    {
        const TimeSet known = outages.Overlapping({gap.lastAnswer, gap.span.end});
        const TimeSet unexplained = gap.waits.Without(known);
        const TimeSet before = unexplained.Within({Nanos(0), known.Hull().start});
        const Nanos search = unexplained.Length() - before.Length();
        if (known.IsEmpty() || search > MostSilentServers(log, setting, gap.waits.Hull()) * oneTry)
        {
            unanswered.Add(gap.waits);
        }
        else if (before.Length() > USUAL_RETRY_TIMEOUT + finder.UsualWait())
        {
            unanswered.Add(before);
        }
    }
    return unanswered;
}

} // namespace ns3
