// SPDX-License-Identifier: MIT
#include "topology-value.h"

#include "model/codec/text-values.h"
#include "model/detector/neural/shipped-file.h"
#include "option-values.h"
#include "topology/topology-file.h"
#include "topology/wan-latencies.h"

#include <algorithm>
#include <memory>

namespace ns3
{

void
ReadTopologyValue(const std::string& text, uint32_t servers, TopologyOptions& topology)
{
    const std::string regions = "wan:";
    topology.name = text;
    topology.servers = servers > 0 ? servers : 5;
    if (IsTopologyFile(text))
    {
        const std::string path = PathOfTopologyFile(text);
        const std::string prefix = text.substr(0, text.size() - path.size());
        topology.file = std::make_shared<const TopologyFile>(
            ReadTopologyFile(prefix + neural::OwnOrShippedFile(path), topology.servers));
        return;
    }
    if (text.starts_with(regions))
    {
        const auto count =
            static_cast<uint32_t>(ReadWanRegions(text.substr(regions.size())).size());
        topology.servers = servers > 0 ? servers : count;
        return;
    }
    std::vector<std::string> known = RegisteredTopologyNames();
    known.insert(known.end(), TopologyNames().begin(), TopologyNames().end());
    if (!std::ranges::contains(known, text))
    {
        RefuseValue("topology", text, "one of " + codec::Join(known) + ", or a file");
    }
}

std::pair<double, double>
ReadStretchShares(const std::string& option, const std::string& text)
{
    const char* expected = "two rising shares from 0 to 1, as 0.5:1";
    const std::size_t colon = text.find(':');
    if (colon == std::string::npos)
    {
        RefuseValue(option, text, expected);
    }
    const double from = ReadNumberValue(option, text.substr(0, colon), 0, 1, expected);
    const double to = ReadNumberValue(option, text.substr(colon + 1), 0, 1, expected);
    if (from >= to)
    {
        RefuseValue(option, text, expected);
    }
    return {from, to};
}

void
ReadStretchValue(const std::string& text, TopologyOptions& topology)
{
    const auto [from, to] = ReadStretchShares("stretch", text);
    if (topology.file && to - from < 1)
    {
        topology.file = std::make_shared<const TopologyFile>(StretchOf(*topology.file, from, to));
    }
}

} // namespace ns3
