// SPDX-License-Identifier: MIT
#ifndef TOPOLOGY_RADIOS_H
#define TOPOLOGY_RADIOS_H

#include "consensus-topology-builder.h"
#include "topology-file.h"

#include <vector>

namespace ns3
{

/**
 * Puts each server behind a recorded radio, and the clients on wires. The seed chooses each
 * server's series and the moment at which it begins.
 * @param builder of the topology
 * @param radios at least one
 */
void BuildRecordedRadios(ConsensusTopologyBuilder& builder,
                         const std::vector<RecordedRadio>& radios);

} // namespace ns3

#endif /* TOPOLOGY_RADIOS_H */
