// SPDX-License-Identifier: MIT
#ifndef TOPOLOGY_PROCESSES_H
#define TOPOLOGY_PROCESSES_H

#include "consensus-topology-builder.h"
#include "model/environment/net/netem-process.h"

#include <string>

namespace ns3
{

/** Makes a process known to the topology, which gives it random streams behind those of others. */
inline void
Register(ConsensusTopologyBuilder& builder, Ptr<NetemProcess> process)
{
    builder.AddRandom([process](int64_t stream) { return process->AssignStreams(stream); });
}

/** @return a process, known to the topology */
template <typename Process, typename Parameters>
Ptr<NetemProcess>
Make(ConsensusTopologyBuilder& builder, const Parameters& parameters)
{
    Ptr<NetemProcess> process = Create<Process>(parameters);
    Register(builder, process);
    return process;
}

/** @return the name of a parameter of one host */
inline std::string
Of(const std::string& name, uint32_t number)
{
    return name + "_" + std::to_string(number);
}

} // namespace ns3

#endif /* TOPOLOGY_PROCESSES_H */
