// SPDX-License-Identifier: MIT
#ifndef TEXT_TRACES_H
#define TEXT_TRACES_H

#include "capture-files.h"

#include "ns3/consensus-topology.h"

#include <memory>
#include <string>

namespace ns3
{

/**
 * Has packets remember their headers, which text traces print. ns-3 needs this before the first
 * packet, also that of a warm-up: it may crash when it prints an older one.
 * @throws std::invalid_argument if the simulation has already run without it
 */
void PrepareTextTraces();

/**
 * Prints the packets of each host's devices in the form of ns-3's ASCII traces, as server-1-0.tr.
 * Each packet that the host drops is a line that begins with d. What other nodes drop goes to
 * network.tr, with the path of the node; that file appears with the first such drop.
 * @param topology whose hosts are traced from now on
 * @param folder that exists
 * @param files that open the traces
 */
void EnableTextTraces(const ConsensusTopology& topology,
                      const std::string& folder,
                      const std::shared_ptr<CaptureFiles>& files);

} // namespace ns3

#endif /* TEXT_TRACES_H */
