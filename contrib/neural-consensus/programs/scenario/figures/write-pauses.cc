#include "write-pauses.h"

#include "model/environment/host/nanos.h"

#include <algorithm>
#include <iterator>

namespace ns3
{

std::vector<Time>
WritesOf(const RunRecord& record)
{
    std::vector<Time> writes;
    record.requests.ForEach([&writes](const RequestRecord& request) {
        if (request.isWrite && request.isAnswered)
        {
            writes.push_back(ToTime(request.call + request.waited));
        }
    });
    std::ranges::sort(writes);
    return writes;
}

WritePause
LongestPause(const std::vector<Time>& writes, Time start, Time until)
{
    const auto after = std::ranges::upper_bound(writes, start);
    Time last = after == writes.begin() ? start : *std::prev(after);
    WritePause longest{last, Time(0)};
    for (auto write = after; write != writes.end() && *write < until; ++write)
    {
        longest = std::ranges::max(longest, {last, *write - last}, {}, &WritePause::length);
        last = *write;
    }
    return std::ranges::max(longest, {last, until - last}, {}, &WritePause::length);
}

} // namespace ns3
