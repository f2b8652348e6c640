// SPDX-License-Identifier: MIT
#include "congestion-text.h"

#include "model/codec/text-values.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/files/row-writer.h"

#include <cmath>

namespace ns3
{

namespace
{

/** @return the paths that were slow in a span, as 1>2/3>2, or the server of a processor */
std::string
TargetOf(const judge::Congestion& queue, neural::TimeSpan span)
{
    std::vector<std::string> paths;
    for (const auto& [path, times] : queue.paths)
    {
        if (times.Overlaps(span))
        {
            paths.push_back(std::to_string(path.from) + ">" + std::to_string(path.to));
        }
    }
    return queue.server != 0 ? std::to_string(queue.server) : codec::Join(paths, "/");
}

/** @return such as ", between servers 1, 3 and 2, 4", if the place does not name its servers */
std::string
ServersBehind(const judge::Congestion& link)
{
    constexpr std::size_t LONGEST_LIST = 6;
    std::set<uint32_t> senders;
    std::set<uint32_t> receivers;
    for (const auto& [path, times] : link.paths)
    {
        senders.insert(path.from);
        receivers.insert(path.to);
    }
    if (link.place.find("server") != std::string::npos ||
        senders.size() + receivers.size() > 2 * LONGEST_LIST)
    {
        return "";
    }
    const auto list = [](const std::set<uint32_t>& servers) {
        std::vector<std::string> ids;
        ids.reserve(servers.size());
        for (const uint32_t server : servers)
        {
            ids.push_back(std::to_string(server));
        }
        return codec::Join(ids);
    };
    return ", on the paths from " + list(senders) + " to " + list(receivers) + ",";
}

} // namespace

std::string
NoteOnCongestion(const std::vector<judge::Congestion>& congestion)
{
    constexpr double LARGE_SHARE = 1.0 / 3;
    if (congestion.empty())
    {
        return "";
    }
    const judge::Congestion& busiest = congestion.front();
    std::string note = "Congestion: " + busiest.place + ServersBehind(busiest) +
                       " was busy. In this run: for " +
                       RoundedSeconds(ToTime(busiest.times.Length())) + ", with waits of up to " +
                       RoundedSeconds(ToTime(busiest.longestWait));
    if (busiest.heartbeatShare >= LARGE_SHARE)
    {
        note += ". The detectors' heartbeats were " +
                std::to_string(std::lround(100 * busiest.heartbeatShare)) +
                " % of the bytes that waited: a longer --ns3::HeartbeatMonitor::Interval helps";
    }
    if (congestion.size() > 1)
    {
        note += ". " + Counted(congestion.size() - 1, "other queue was", "other queues were") +
                " congested, too";
    }
    return note;
}

void
WriteCongestion(std::ostream& out, const std::vector<judge::Congestion>& congestion)
{
    std::multimap<faults::Nanos, std::string> rows;
    for (const judge::Congestion& queue : congestion)
    {
        for (const neural::TimeSpan span : queue.times.Spans())
        {
            rows.emplace(span.start,
                         faults::FormatSeconds(span.end) +
                             (queue.server != 0 ? ",processor," : ",link,") +
                             FormatFileText(queue.place) + ',' + TargetOf(queue, span));
        }
    }
    out << "start_s,end_s,resource,place,target\n";
    for (const auto& [start, rest] : rows)
    {
        out << faults::FormatSeconds(start) << ',' << rest << '\n';
    }
}

} // namespace ns3
