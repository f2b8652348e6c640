// SPDX-License-Identifier: MIT
#ifndef TEXT_TRACES_H
#define TEXT_TRACES_H

#include "ns3/consensus-topology.h"

#include <string>

namespace ns3
{

/**
 * Prints the packets of each host's devices in the form of ns-3's ASCII traces, as server-1-0.tr.
 * Each packet that the host drops is a line that begins with d. What other nodes drop goes to
 * network.tr, with the path of the node; that file appears with the first such drop.
 * @param topology whose hosts are traced from now on
 * @param folder that exists
 */
void EnableTextTraces(const ConsensusTopology& topology, const std::string& folder);

} // namespace ns3

#endif /* TEXT_TRACES_H */
