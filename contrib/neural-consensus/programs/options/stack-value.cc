// SPDX-License-Identifier: MIT
#include "stack-value.h"

#include "option-values.h"

#include "ns3/type-id.h"

#include <stdexcept>

namespace ns3
{

bool
TunesIpStack(const std::string& argument)
{
    const std::string name = argument.substr(0, argument.find('='));
    if (!name.starts_with("--ns3::"))
    {
        return false;
    }
    TypeId type;
    if (!TypeId::LookupByNameFailSafe(name.substr(2, name.rfind("::") - 2), &type))
    {
        return false;
    }
    const bool asksForTcp = name.find("::SocketFactory") != std::string::npos;
    return asksForTcp ||
           (type.GetGroupName() != "NeuralConsensus" && type.GetGroupName() != "Core");
}

void
ReadStackValue(const std::string& text,
               std::string obstacle,
               const std::vector<std::string>& forNs3,
               TopologyOptions& topology)
{
    if (text != "ip" && text != "direct" && text != "auto")
    {
        RefuseValue("stack", text, "ip, direct or auto");
    }
    if (!HasDirectStack(topology.name))
    {
        obstacle = "--topology=" + topology.name;
    }
    for (const std::string& argument : forNs3)
    {
        obstacle = TunesIpStack(argument) ? argument : obstacle;
    }
    if (text == "direct" && !obstacle.empty())
    {
        throw std::invalid_argument("option --stack=direct: " + obstacle +
                                    " needs ns-3's own stack, expected ip or auto");
    }
    const bool isDirect = text != "ip" && obstacle.empty();
    topology.stack = isDirect ? TopologyOptions::Stack::DIRECT : TopologyOptions::Stack::IP;
}

} // namespace ns3
