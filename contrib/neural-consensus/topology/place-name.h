// SPDX-License-Identifier: MIT
#ifndef PLACE_NAME_H
#define PLACE_NAME_H

#include "ns3/node.h"

#include <string>

namespace ns3
{

/** Remembers what the user's file calls the place of a node. ns3::Names would rename captures. */
void SetPlaceName(Ptr<Node> node, const std::string& name);

/** @return the name of SetPlaceName(); empty if the node has none */
std::string PlaceNameOf(Ptr<Node> node);

} // namespace ns3

#endif /* PLACE_NAME_H */
