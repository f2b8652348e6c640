#include "excused-times.h"

#include "link-delay.h"

#include <algorithm>

namespace ns3::faults
{

using detection::FaultInterval;

namespace
{

/** Puts times in order and joins those that overlap or touch. */
std::vector<FaultInterval>
Merge(std::vector<FaultInterval> times)
{
    std::ranges::sort(times, [](const FaultInterval& a, const FaultInterval& b) {
        return a.start < b.start;
    });
    std::vector<FaultInterval> merged;
    for (const FaultInterval& time : times)
    {
        if (merged.empty() || (merged.back().end && *merged.back().end < time.start))
        {
            merged.push_back(time);
        }
        else if (merged.back().end)
        {
            merged.back().end =
                time.end ? std::max(*merged.back().end, *time.end) : std::optional<Nanos>();
        }
    }
    return merged;
}

} // namespace

std::vector<FaultInterval>
ExcusedTimes(const FaultLog& log, uint32_t observer, uint32_t target)
{
    std::vector<FaultInterval> times;
    const LinkDelays delays(log);
    // Behind a slow link a peer is heard again so much later.
    const auto excuse = [&](const Span& span) {
        const std::optional<Nanos> end =
            span.end ? std::make_optional(*span.end + delays.Between(*span.end, target, observer))
                     : std::nullopt;
        times.push_back({span.start, end});
    };
    for (const DownSpan& down : log.downs)
    {
        // While the observer itself is down there is nobody to judge.
        if (down.node == target || down.node == observer)
        {
            excuse(down.span);
        }
    }
    for (const CutSpan& cut : log.cuts)
    {
        if (cut.cut == Cut{target, observer} || cut.cut == Cut{observer, target})
        {
            excuse(cut.span);
        }
    }
    return Merge(std::move(times));
}

std::vector<FaultInterval>
WithFrozenSuspicions(std::vector<FaultInterval> times,
                     const std::vector<PauseSpan>& pauses,
                     uint32_t observer,
                     const std::vector<detection::SuspicionChange>& mind)
{
    for (const auto& [span, server] : pauses)
    {
        if (server != observer || !span.Contains(span.start))
        {
            continue;
        }
        const auto next =
            std::ranges::lower_bound(mind, span.start, {}, &detection::SuspicionChange::time);
        if (next != mind.begin() && next[-1].suspected)
        {
            times.push_back({span.start, span.end});
        }
    }
    return Merge(std::move(times));
}

std::vector<FaultInterval>
SilentTimes(const FaultLog& log, uint32_t observer, uint32_t target)
{
    std::vector<FaultInterval> times;
    for (const DownSpan& down : log.downs)
    {
        if (down.node == target)
        {
            times.push_back({down.span.start, down.span.end});
        }
    }
    for (const CutSpan& cut : log.cuts)
    {
        if (cut.cut == Cut{target, observer})
        {
            times.push_back({cut.span.start, cut.span.end});
        }
    }
    times = Merge(std::move(times));
    std::vector<Span> absences; // of the observer, which follow each other
    for (const DownSpan& down : log.downs)
    {
        if (down.node == observer)
        {
            absences.push_back(down.span);
        }
    }
    const auto missed = [&](const FaultInterval& time) {
        const auto next = std::ranges::partition_point(absences, [&](const Span& span) {
            return span.end && *span.end <= time.start;
        });
        return next != absences.end() && (!time.end || next->start < *time.end);
    };
    std::erase_if(times, missed);
    return times;
}

} // namespace ns3::faults
