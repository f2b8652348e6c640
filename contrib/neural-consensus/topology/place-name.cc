// SPDX-License-Identifier: MIT
#include "place-name.h"

namespace ns3
{

namespace
{

struct PlaceName : Object
{
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("ns3::PlaceName")
                                .SetParent<Object>()
                                .SetGroupName("NeuralConsensus")
                                .HideFromDocumentation();
        return tid;
    }

    std::string name;
};

} // namespace

void
SetPlaceName(Ptr<Node> node, const std::string& name)
{
    const Ptr<PlaceName> place = CreateObject<PlaceName>();
    place->name = name;
    node->AggregateObject(place);
}

std::string
PlaceNameOf(Ptr<Node> node)
{
    const Ptr<PlaceName> place = node->GetObject<PlaceName>();
    return place ? place->name : "";
}

} // namespace ns3
