// SPDX-License-Identifier: MIT
#include "congestion-text.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/environment/host/nanos.h"
#include "plain-words.h"
#include "programs/files/row-writer.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ns3
{

namespace
{

/** @return the paths that were slow in a span, as 1>2/3>2, or the server of a processor or disk */
std::string
TargetOf(const judge::Congestion& queue, neural::TimeSpan span)
{
    std::vector<std::string> paths;
    for (const auto& [path, times] : queue.paths)
    {
        if (times.Overlaps(span))
        {
            paths.push_back(Format("{}>{}", path.from, path.to));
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

/** @param others further places with this cause */
std::string
NoteOn(const judge::Congestion& longest, std::size_t others)
{
    using Cause = judge::Congestion::Cause;
    const std::string place = longest.place + ServersBehind(longest);
    const std::string length = RoundedSeconds(ToTime(longest.times.Length()));
    if (longest.cause == Cause::NETWORK)
    {
        return "Natural slowness: " + place +
               " had more delay or loss than usual. In this run: for " + length +
               (others > 0
                    ? ". " + Counted(others, "other path was", "other paths were") + " slow, too"
                    : "");
    }
    if (longest.cause == Cause::DISK)
    {
        return "Natural slowness: " + place +
               " took longer to write than usual. In this run: for " + length +
               (others > 0
                    ? ". " + Counted(others, "other disk was", "other disks were") + " slow, too"
                    : "");
    }
    if (longest.cause == Cause::LOAD)
    {
        return "Load: the cluster kept " + place +
               " busy for over half of the time. In this run: for " + length +
               (others > 0 ? ". " +
                                 Counted(others,
                                         "other link or processor was",
                                         "other links or processors were") +
                                 " as busy"
                           : "");
    }
    constexpr double LARGE_SHARE = 1.0 / 3;
    std::string note = "Congestion: " + place + " was busy. In this run: for " + length +
                       ", with waits of up to " + RoundedSeconds(ToTime(longest.longestWait));
    if (longest.heartbeatShare >= LARGE_SHARE)
    {
        note += Format(". The detectors' heartbeats were {} % of the bytes that waited: a "
                       "longer --ns3::HeartbeatMonitor::Interval helps",
                       std::lround(100 * longest.heartbeatShare));
    }
    if (others > 0)
    {
        note += ". " + Counted(others, "other queue was", "other queues were") + " congested, too";
    }
    return note;
}

} // namespace

std::vector<std::string>
NotesOnCongestion(const std::vector<judge::Congestion>& congestion, bool explainsIncidents)
{
    std::vector<std::string> notes;
    Nanos longestNoted{};
    for (auto first = congestion.begin(); first != congestion.end();)
    {
        const auto next = std::find_if(first, congestion.end(), [&](const judge::Congestion& each) {
            return each.cause != first->cause;
        });
        // A congested queue also keeps links busy, and slows paths down.
        if (first->cause == judge::Congestion::Cause::QUEUE ||
            (explainsIncidents && first->times.Length() > longestNoted))
        {
            longestNoted = first->times.Length();
            notes.push_back(NoteOn(*first, next - first - 1));
        }
        first = next;
    }
    return notes;
}

void
WriteCongestion(std::ostream& out, const std::vector<judge::Congestion>& congestion)
{
    constexpr std::array CAUSES{"queue", "load", "network", "writes"};
    std::multimap<Nanos, std::string> rows;
    for (const judge::Congestion& queue : congestion)
    {
        const char* resource = queue.cause == judge::Congestion::Cause::DISK ? "disk"
                               : queue.server != 0                           ? "processor"
                                                                             : "link";
        for (const neural::TimeSpan span : queue.times.Spans())
        {
            rows.emplace(span.start,
                         faults::FormatSeconds(span.end) + ',' + resource + ',' +
                             FormatFileText(queue.place) + ',' + TargetOf(queue, span) + ',' +
                             CAUSES.at(static_cast<std::size_t>(queue.cause)));
        }
    }
    out << "start_s,end_s,resource,place,target,cause\n";
    for (const auto& [start, rest] : rows)
    {
        out << faults::FormatSeconds(start) << ',' << rest << '\n';
    }
}

} // namespace ns3
