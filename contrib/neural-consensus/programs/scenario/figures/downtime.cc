// SPDX-License-Identifier: MIT
#include "downtime.h"

#include "model/environment/host/nanos.h"

#include <algorithm>
#include <map>
#include <vector>

namespace ns3
{

namespace
{

using judge::TimeSet;
using judge::TimeSpan;

/** Calls a function with the wait of each write and the write, by their ends. */
template <typename Visit>
void
ForEachWrite(const RunRecord& record, const Visit& visit)
{
    record.requests.ForEach([&visit](const RequestRecord& request) {
        if (request.isWrite)
        {
            visit(TimeSpan{request.call, request.call + request.waited}, request);
        }
    });
}

/** Finds the times of a run between two events, such as blocks, that are longer than a limit. */
class LongGaps
{
  public:
    LongGaps(TimeSpan run, Time limit)
        : m_rest(run),
          m_limit(ToNanos(limit))
    {
    }

    /** Takes the events in order. */
    void Add(Nanos event)
    {
        event = std::clamp(event, m_rest.start, m_rest.end);
        if (event - m_rest.start > m_limit)
        {
            m_gaps.push_back({m_rest.start, event});
        }
        m_rest.start = event;
    }

    const std::vector<TimeSpan>& Finish()
    {
        Add(m_rest.end);
        return m_gaps;
    }

  private:
    TimeSpan m_rest; //!< from the latest event on
    Nanos m_limit;
    std::vector<TimeSpan> m_gaps;
};

TimeSet
PausesOfChain(const RunRecord& record, const RunSetting& setting, TimeSpan run)
{
    LongGaps gaps(run, setting.blockLimit);
    record.commitLog.ForEach([&gaps](const CommitRecord& block) { gaps.Add(block.time); });
    TimeSet pauses;
    for (const TimeSpan gap : gaps.Finish())
    {
        pauses.Add(gap);
    }
    return pauses;
}

/** Byzantine servers can serve without a quorum, and real ones before they are seen to lead. */
TimeSet
UntilWritesSucceed(const RunRecord& record, const TimeSet& leaderless)
{
    const std::vector<TimeSpan>& spans = leaderless.Spans();
    std::vector<Nanos> firstCalls(spans.size(), Nanos::max());
    std::vector<Nanos> firstAnswers(spans.size(), Nanos::max());
    ForEachWrite(record, [&](TimeSpan wait, const RequestRecord& write) {
        const auto span = std::ranges::upper_bound(spans, wait.start, {}, &TimeSpan::end);
        if (span != spans.end() && span->start <= wait.start)
        {
            const auto place = span - spans.begin();
            firstCalls[place] = std::min(firstCalls[place], wait.start);
            if (write.isAnswered && wait.end < span->end)
            {
                firstAnswers[place] = std::min(firstAnswers[place], wait.end);
            }
        }
    });
    TimeSet outages;
    for (std::size_t i = 0; i < spans.size(); ++i)
    {
        outages.Add(firstAnswers[i] == Nanos::max() ? spans[i]
                                                    : TimeSpan{firstCalls[i], firstAnswers[i]});
    }
    return outages;
}

std::size_t
BegunBefore(Nanos time, const TimeSet& outages)
{
    const std::vector<TimeSpan>& spans = outages.Spans();
    return std::ranges::lower_bound(spans, time, {}, &TimeSpan::start) - spans.begin();
}

TimeSet
StallsOfWrites(const RunRecord& record,
               const RunSetting& setting,
               const TimeSet& outages,
               TimeSpan run)
{
    LongGaps answers(run, setting.stallLimit);
    std::map<uint32_t, std::vector<Nanos>> returns; // by client: its first answer after each outage
    ForEachWrite(record, [&](TimeSpan wait, const RequestRecord& write) {
        if (write.isAnswered)
        {
            answers.Add(wait.end);
            returns[write.client].resize(BegunBefore(wait.end, outages), wait.end);
        }
    });
    const std::vector<TimeSpan>& gaps = answers.Finish();
    TimeSet waits; // only those in a gap, so that a long run needs little memory
    TimeSet searches;
    ForEachWrite(record, [&](TimeSpan wait, const RequestRecord& write) {
        const auto gap = std::ranges::upper_bound(gaps, wait.start, {}, &TimeSpan::end);
        if (gap != gaps.end() && gap->Overlaps(wait))
        {
            waits.Add(wait);
            const std::size_t begun = BegunBefore(wait.end, outages);
            const std::vector<Nanos>& returned = returns[write.client];
            if (begun > returned.size() || (begun > 0 && wait.start < returned[begun - 1]))
            {
                searches.Add(wait);
            }
        }
    });
    TimeSet stalls;
    for (const TimeSpan gap : gaps)
    {
        const TimeSet waited = waits.Within(gap).Without(outages);
        const Time limit = searches.Overlaps(gap) ? setting.searchLimit : setting.stallLimit;
        if (waited.Length() > ToNanos(limit))
        {
            stalls.Add(waited);
        }
    }
    return stalls;
}

} // namespace

Time
Downtime::Length() const
{
    return ToTime(outages.Length() + stalls.Length());
}

Downtime
MeasureDowntime(const RunRecord& record,
                const RunSetting& setting,
                const TimeSet& leaderless,
                TimeSpan run)
{
    const TimeSet outages = setting.protocol.kind == ProtocolTraits::Kind::CHAIN
                                ? PausesOfChain(record, setting, run)
                                : UntilWritesSucceed(record, leaderless.Within(run));
    return {outages, StallsOfWrites(record, setting, outages, run)};
}

void
WriteDowntime(std::ostream& out, const Downtime& downtime)
{
    std::map<Nanos, std::string> rows;
    for (const auto& [times, kind] :
         {std::pair(&downtime.outages, ",outage"), {&downtime.stalls, ",stall"}})
    {
        for (const TimeSpan span : times->Spans())
        {
            rows[span.start] = faults::FormatSeconds(span.end) + kind;
        }
    }
    out << "start_s,end_s,kind\n";
    for (const auto& [start, rest] : rows)
    {
        out << faults::FormatSeconds(start) << ',' << rest << '\n';
    }
}

} // namespace ns3
