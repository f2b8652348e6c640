// SPDX-License-Identifier: MIT
#include "time-set.h"

#include <algorithm>
#include <map>

namespace ns3::judge
{

TimeSet::TimeSet(TimeSpan span)
{
    Add(span);
}

void
TimeSet::Add(TimeSpan span)
{
    if (span.end <= span.start)
    {
        return;
    }
    const auto first = FirstEndingAfter(span.start - Nanos(1));
    auto last = first;
    for (; last != m_spans.end() && last->start <= span.end; ++last)
    {
        span = {std::min(span.start, last->start), std::max(span.end, last->end)};
    }
    m_spans.insert(m_spans.erase(first, last), span);
}

void
TimeSet::Add(const TimeSet& other)
{
    for (const TimeSpan span : other.m_spans)
    {
        Add(span);
    }
}

const std::vector<TimeSpan>&
TimeSet::Spans() const
{
    return m_spans;
}

bool
TimeSet::IsEmpty() const
{
    return m_spans.empty();
}

bool
TimeSet::Contains(Nanos time) const
{
    return Overlaps({time, time + Nanos(1)});
}

bool
TimeSet::Overlaps(TimeSpan span) const
{
    const auto first = FirstEndingAfter(span.start);
    return first != m_spans.end() && first->start < span.end;
}

Nanos
TimeSet::Length() const
{
    Nanos sum{};
    for (const TimeSpan span : m_spans)
    {
        sum += span.Length();
    }
    return sum;
}

TimeSpan
TimeSet::Hull() const
{
    return IsEmpty() ? TimeSpan() : TimeSpan{m_spans.front().start, m_spans.back().end};
}

TimeSet
TimeSet::Within(TimeSpan window) const
{
    TimeSet inside;
    for (auto span = FirstEndingAfter(window.start);
         span != m_spans.end() && span->start < window.end;
         ++span)
    {
        inside.Add({std::max(span->start, window.start), std::min(span->end, window.end)});
    }
    return inside;
}

TimeSet
TimeSet::Without(const TimeSet& other) const
{
    TimeSet rest;
    for (TimeSpan span : m_spans)
    {
        for (auto hole = other.FirstEndingAfter(span.start);
             hole != other.m_spans.end() && hole->start < span.end;
             ++hole)
        {
            rest.Add({span.start, hole->start});
            span.start = hole->end;
        }
        rest.Add(span);
    }
    return rest;
}

TimeSet
TimeSet::Overlapping(TimeSpan window) const
{
    const auto first = FirstEndingAfter(window.start);
    const auto isBefore = [window](TimeSpan span) { return span.start < window.end; };
    TimeSet found;
    found.m_spans.assign(first, std::partition_point(first, m_spans.end(), isBefore));
    return found;
}

TimeSet
TimeSet::Lasting(Nanos shortest) const
{
    TimeSet lasting;
    for (const TimeSpan span : m_spans)
    {
        if (span.Length() >= shortest)
        {
            lasting.m_spans.push_back(span);
        }
    }
    return lasting;
}

TimeSet
TimeSet::Bridged(Nanos longestBreak) const
{
    return Widened({}, longestBreak).Widened({}, -longestBreak);
}

TimeSet
TimeSet::Widened(Nanos before, Nanos after) const
{
    TimeSet wider;
    for (const TimeSpan span : m_spans)
    {
        wider.Add({span.start - before, span.end + after});
    }
    return wider;
}

std::vector<TimeSpan>::const_iterator
TimeSet::FirstEndingAfter(Nanos time) const
{
    return std::ranges::partition_point(m_spans,
                                        [time](TimeSpan span) { return span.end <= time; });
}

TimeSet
CommonTimes(const std::vector<TimeSet>& sets)
{
    return TimesWithVotes(sets, {}, std::equal_to<>());
}

TimeSet
TimesWithVotes(const std::vector<TimeSet>& votes,
               const std::vector<TimeSet>& absences,
               const std::function<bool(std::size_t, std::size_t)>& isEnough)
{
    struct Count
    {
        int yes{0};
        int absent{0};
    };

    std::map<Nanos, Count> changes;
    const auto addChanges = [&changes](const std::vector<TimeSet>& sets, int Count::* number) {
        for (const TimeSet& set : sets)
        {
            for (const TimeSpan span : set.Spans())
            {
                ++(changes[span.start].*number);
                --(changes[span.end].*number);
            }
        }
    };
    addChanges(votes, &Count::yes);
    addChanges(absences, &Count::absent);

    TimeSet enough;
    Count count;
    Nanos since{};
    for (const auto& [time, change] : changes)
    {
        if (count.yes > 0 && isEnough(count.yes, votes.size() - count.absent))
        {
            enough.Add({since, time});
        }
        count = {count.yes + change.yes, count.absent + change.absent};
        since = time;
    }
    return enough;
}

} // namespace ns3::judge
