// SPDX-License-Identifier: MIT
#ifndef STACK_VALUE_H
#define STACK_VALUE_H

#include "ns3/consensus-topology.h"

#include <string>
#include <vector>

namespace ns3
{

/** What --stack takes, for help texts. */
inline constexpr const char* STACK_HELP =
    "what carries the messages: ip, ns-3's own protocols and devices; direct, several times as "
    "fast, but only for UDP without captures; or auto, direct wherever it applies "
    "(doc/reference/topologies.md#two-stacks)";

/** @return whether an argument sets an attribute of ns-3's sockets, protocols, queues or devices */
bool TunesIpStack(const std::string& argument);

/**
 * Reads --stack.
 * @param text the value
 * @param obstacle an option of the program itself that needs ns-3's own stack, or empty
 * @param forNs3 arguments that went to ns-3, which may set attributes of that stack
 * @param topology has its name, and takes the stack
 * @throws std::invalid_argument in one line that names what is wrong
 */
void ReadStackValue(const std::string& text,
                    std::string obstacle,
                    const std::vector<std::string>& forNs3,
                    TopologyOptions& topology);

} // namespace ns3

#endif /* STACK_VALUE_H */
