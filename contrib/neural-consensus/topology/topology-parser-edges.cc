// SPDX-License-Identifier: MIT
// The first form of topology files: links between places.
#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/environment/net/data-rate-text.h"
#include "topology-parser.h"

#include <algorithm>
#include <numeric>
#include <stdexcept>

namespace ns3
{

void
TopologyParser::ParseEdges(const codec::TableColumns& columns)
{
    enum Column
    {
        FROM,
        TO,
        DELAY,
        RATE,
        LOSS
    };

    Row row;
    while (Next(row))
    {
        const std::string from(columns.Cell(row, FROM));
        const std::string to(columns.Cell(row, TO));
        TopologyEdge edge;
        edge.from = Place(from);
        edge.to = Place(to);
        if (edge.from == edge.to)
        {
            Reject("a link from " + from + " to itself, expected two places");
        }
        const auto [at, isNew] = m_lineOfEdge.try_emplace({edge.from, edge.to}, m_lines.Number());
        if (!isNew)
        {
            Reject(Format("a link from {} to {} is on line {} already", from, to, at->second));
        }
        edge.delay = NanoSeconds(Delay(columns.Quantity(row, DELAY)));
        const std::string rate = columns.Quantity(row, RATE);
        edge.rate = ParseDataRate(codec::CompactQuantity(m_table.WithPoint(rate)));
        if (!edge.rate && !rate.empty())
        {
            Reject("rate '" + rate + "', expected a rate such as 100Mbps, or nothing");
        }
        edge.loss = Loss(columns.Quantity(row, LOSS));
        m_file.edges.push_back(edge);
        if (m_file.edges.size() > TopologyFile::MAX_EDGES)
        {
            Reject("too many links, expected at most " + std::to_string(TopologyFile::MAX_EDGES));
        }
    }
    if (m_file.edges.empty())
    {
        Reject("no link, expected at least one");
    }
    Mirror();
    RequireConnected();
}

/** Lets a link that the file has in one direction only serve both. */
void
TopologyParser::Mirror()
{
    const std::size_t given = m_file.edges.size();
    for (std::size_t i = 0; i < given; ++i)
    {
        TopologyEdge back = m_file.edges[i];
        std::swap(back.from, back.to);
        if (!m_lineOfEdge.contains({back.from, back.to}))
        {
            m_file.edges.push_back(back);
        }
    }
    std::ranges::sort(m_file.edges, [](const auto& a, const auto& b) {
        return std::pair(a.from, a.to) < std::pair(b.from, b.to);
    });
}

void
TopologyParser::RequireConnected() const
{
    // Every link leads both ways, so places fall into groups; here each group gets a leader.
    std::vector<uint32_t> leader(m_file.places.size());
    std::iota(leader.begin(), leader.end(), 0);
    const auto find = [&](uint32_t place) {
        while (leader[place] != place)
        {
            place = leader[place] = leader[leader[place]];
        }
        return place;
    };
    for (const auto& edge : m_file.edges)
    {
        leader[find(edge.from)] = find(edge.to);
    }
    for (uint32_t place = 1; place < leader.size(); ++place)
    {
        if (find(place) != find(0))
        {
            throw std::invalid_argument(m_file.name + ": no way from " + m_file.places[0] + " to " +
                                        m_file.places[place] +
                                        ", expected all places to be connected");
        }
    }
}

} // namespace ns3
