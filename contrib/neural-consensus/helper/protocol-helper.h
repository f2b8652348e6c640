// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_HELPER_H
#define PROTOCOL_HELPER_H

#include "ns3/application-container.h"
#include "ns3/consensus-protocol.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"
#include "ns3/suspicion-source.h"

#include <memory>
#include <string>
#include <vector>

namespace ns3
{

class ProtocolApplication;

/**
 * Makes a protocol a value of `--protocol` and known to ProtocolHelper
 * (doc/how-to/own-protocol.md). Call it in main(), before ConsensusScenarioMain(). The first
 * protocol becomes the program's default.
 * @param name has letters, digits, - and _
 * @param make makes the protocol of one server, at each start of its process
 * @throws std::invalid_argument if the name is none, or taken
 */
void RegisterProtocol(const std::string& name, ProtocolFactory make);

/** The same for a protocol that differs from Raft in its quorum, replies, log or lies. */
void RegisterProtocol(const std::string& name, ProtocolFactory make, ProtocolProperties properties);

/** The same for a subclass of ConsensusProtocol whose constructor takes a `ProtocolHost&`. */
template <typename Protocol>
void
RegisterProtocol(const std::string& name)
{
    RegisterProtocol(name, [](ProtocolHost& host) { return std::make_unique<Protocol>(host); });
}

/** The same with the protocol's properties. */
template <typename Protocol>
void
RegisterProtocol(const std::string& name, const ProtocolProperties& properties)
{
    RegisterProtocol(
        name,
        [](ProtocolHost& host) { return std::make_unique<Protocol>(host); },
        properties);
}

/** @return the names that RegisterProtocol() was given, in that order */
std::vector<std::string> RegisteredProtocolNames();

/**
 * Installs the servers of a registered protocol on any nodes that have IP addresses. Their clients
 * are those of RaftHelper::InstallClients(), and RaftHelper::AssignStreams() takes both.
 */
class ProtocolHelper
{
  public:
    /** @throws std::invalid_argument unless RegisterProtocol() was given this name */
    explicit ProtocolHelper(const std::string& protocol);

    /** Sets an attribute of ProtocolApplication for the servers to be installed. */
    void SetAttribute(const std::string& name, const AttributeValue& value);

    /** Makes one cluster of all hosts. @return the servers, in the order of the hosts */
    ApplicationContainer Install(const NodeContainer& hosts) const;

    /**
     * Gives the protocol on each host the suspicions of a detector there.
     * @param servers hosts that have a server and detectors
     * @param detector its label, such as "neural" or "phi-gaussian"; empty for a host's only one
     * @throws std::invalid_argument if a host has no such server, or no such detector
     */
    static void ActOn(const NodeContainer& servers, const std::string& detector = "");

    /** The same for one server and any detector. Both have to live until the run has ended. */
    static void Connect(ProtocolApplication& server, detection::SuspicionSource& detector);

  private:
    std::string m_protocol;
    ObjectFactory m_factory;
};

} // namespace ns3

#endif /* PROTOCOL_HELPER_H */
