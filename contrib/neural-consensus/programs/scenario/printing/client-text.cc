// SPDX-License-Identifier: MIT
#include "client-text.h"

#include "model/codec/format.h"
#include "programs/files/row-writer.h"
#include "programs/files/short-words.h"

#include <algorithm>
#include <vector>

namespace ns3
{

std::string
NoteOnWorstClient(const std::map<uint32_t, ClientFigures>& clients)
{
    std::vector<std::pair<double, uint32_t>> lost; // each client's share, and its id
    for (const auto& [client, figures] : clients)
    {
        if (figures.lostShare)
        {
            lost.emplace_back(*figures.lostShare, client);
        }
    }
    if (lost.size() < 2)
    {
        return "";
    }
    std::ranges::sort(lost);
    const auto [worst, client] = lost.back();
    const double usual = lost[(lost.size() - 2) / 2].first; // the median of the others
    const ClientFigures& figures = clients.at(client);
    // Among clients with few requests, some are unlucky by chance.
    constexpr double LEAST_GAP = 0.05;
    constexpr double LEAST_MORE_REQUESTS = 10;
    const auto requests = static_cast<double>(figures.latencies.Count());
    if (worst < 2 * usual || worst - usual < std::max(LEAST_GAP, LEAST_MORE_REQUESTS / requests))
    {
        return "";
    }
    return Format(
        "Client {} fared far worse than the others, see clients.csv. In this run: "
        "it lost {:.0f} % of its time and gave up {}, where a typical "
        "other one lost {:.0f} %",
        client,
        100 * worst,
        Counted(figures.operations - figures.answered - figures.underWay, "request", "requests"),
        100 * usual);
}

void
WriteClients(std::ostream& out,
             const std::map<uint32_t, ClientFigures>& clients,
             const RunSpan& span)
{
    const auto number = [](std::optional<double> value, double factor = 1) {
        return value ? FormatFileNumber(*value * factor) : "";
    };
    out << "client,operations,answered,throughput_per_s,availability,lost_s_per_hour,"
           "latency_p50_s,latency_p90_s,latency_p99_s,latency_max_s\n";
    for (const auto& [client, figures] : clients)
    {
        out << client << ',' << figures.operations << ',' << figures.answered << ','
            << number(static_cast<double>(figures.answered) / (span.end - span.begin).GetSeconds())
            << ',' << number(figures.availability) << ',' << number(figures.lostShare, 3600);
        for (const double share : {0.5, 0.9, 0.99, 1.0})
        {
            out << ','
                << figures.latencies.Percentile(share).transform(FormatFileTime).value_or("");
        }
        out << '\n';
    }
}

} // namespace ns3
