// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_REGISTRY_H
#define PROTOCOL_REGISTRY_H

#include "protocol-traits.h"
#include "scenario-cluster.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/** One value of --protocol. */
struct ProtocolEntry
{
    ProtocolTraits traits;
    /** Installs servers and clients on the topology, or nothing if that is null. */
    std::unique_ptr<ScenarioCluster> (*make)(const ScenarioOptions& options,
                                             const ConsensusTopology* topology){nullptr};
    /** Puts what a server that the user has installed says of its cluster into the options. */
    void (*describe)(Ptr<Application> server, ScenarioOptions& options){nullptr};
};

/** @return all simulated protocols: first the default, and last `none` */
std::vector<ProtocolEntry> Protocols();

/** @return the names of those that take an option, or of all, as "a, b or c" */
std::string ProtocolNames(const std::string& option = "");

/** @throws std::invalid_argument naming the protocols that take an option, if this one does not */
void RequireOption(const ProtocolTraits& protocol, const std::string& option);

/** @return whether a simulated protocol has this name */
bool IsProtocol(const std::string& name);

/** @throws std::invalid_argument if no simulated protocol has this name */
ProtocolEntry ProtocolNamed(const std::string& name);

/** @return the traits of a run's servers, which may be real ones */
ProtocolTraits TraitsOf(const ScenarioOptions& options);

/**
 * Sets the protocol in the options, and what belongs to it, from a server that the user installed.
 * @throws std::invalid_argument if that is a server of no known protocol
 */
void DescribeServers(Ptr<Application> server, ScenarioOptions& options);

} // namespace ns3

#endif /* PROTOCOL_REGISTRY_H */
