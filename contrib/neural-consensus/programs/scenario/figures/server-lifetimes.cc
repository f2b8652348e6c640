// SPDX-License-Identifier: MIT
#include "server-lifetimes.h"

#include "model/environment/host/nanos.h"

#include <algorithm>

namespace ns3
{

Time
FirstStart(const ApplicationContainer& servers)
{
    Time first = Time::Max();
    for (auto server = servers.Begin(); server != servers.End(); ++server)
    {
        TimeValue start;
        (*server)->GetAttribute("StartTime", start);
        first = Min(first, start.Get());
    }
    return first;
}

std::optional<Time>
LastStop(const faults::FaultLog& log, uint32_t servers)
{
    for (const faults::FaultRecord& fault : log.faults)
    {
        if (fault.detail == "cause=stopped" && --servers == 0)
        {
            return ToTime(fault.span.start);
        }
    }
    return std::nullopt;
}

void
FitToLifetimes(faults::FaultLog& log, const ApplicationContainer& servers)
{
    if (const std::optional<Time> end = LastStop(log, servers.GetN()))
    {
        const auto isLate = [&end](const auto& each) { return ToTime(each.span.start) >= *end; };
        std::erase_if(log.faults, isLate);
        std::erase_if(log.downs, isLate);
    }
    const Nanos first = ToNanos(FirstStart(servers));
    for (uint32_t id = 1; id <= servers.GetN(); ++id)
    {
        Nanos start = ToNanos(FirstStart(ApplicationContainer(servers.Get(id - 1))));
        for (const faults::DownSpan& down : log.downs) // those of one server must not overlap
        {
            start = down.node == id ? std::min(start, down.span.start) : start;
        }
        if (start > first)
        {
            log.downs.insert(log.downs.begin(), {{Nanos{}, start}, id, false, {}});
        }
    }
}

} // namespace ns3
