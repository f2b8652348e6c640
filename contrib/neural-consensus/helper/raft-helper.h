#ifndef RAFT_HELPER_H
#define RAFT_HELPER_H

#include "ns3/application-container.h"
#include "ns3/attribute.h"
#include "ns3/election-policy.h"
#include "ns3/node-container.h"
#include "ns3/object-factory.h"
#include "ns3/ptr.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <memory>
#include <string>

namespace ns3
{

class RaftApplication;

/**
 * Installs Raft servers and clients on any nodes that have IP addresses. Nodes that no topology has
 * built are adopted: the servers become hosts 1 to n, in their order (doc/how-to/your-network.md).
 */
class RaftHelper
{
  public:
    RaftHelper();

    /**
     * Sets an attribute of the servers to be installed.
     * @param name attribute of RaftApplication
     * @param value its value
     */
    void SetServerAttribute(const std::string& name, const AttributeValue& value);

    /**
     * Sets an attribute of the clients to be installed.
     * @param name attribute of RaftClientApplication
     * @param value its value
     */
    void SetClientAttribute(const std::string& name, const AttributeValue& value);

    /**
     * Has the servers to be installed sign what they send and look for proofs against each other
     * (doc/design/evidence.md).
     */
    void EnableEvidence();

    /**
     * Has the servers to be installed act on what is thought of servers (doc/reference/raft.md).
     * @param policy on what and how
     */
    void SetPolicy(std::shared_ptr<const raft::ElectionPolicy> policy);

    /**
     * @return what an opinion means for elections. A class byzantine counts as silence: to be
     * proven a liar takes evidence, which servers find themselves.
     */
    static raft::Health HealthIn(const detection::Opinion& opinion);

    /**
     * Has servers act on their detectors (doc/design/leader-choice.md). Call it before the start.
     * @param servers hosts that have a server and detectors
     * @param detector its label, such as "neural" or "phi-gaussian"; empty for a host's only one
     * @throws std::invalid_argument if a host has no server, or no such detector
     */
    static void ActOn(const NodeContainer& servers, const std::string& detector = "");

    /**
     * Tells one server what a detector on its host thinks, from now on.
     * @param server gets a raft::SuccessorPolicy if it has no policy
     * @param detector any; both live until the run has ended
     */
    static void Connect(const Ptr<RaftApplication>& server, detection::SuspicionSource& detector);

    /**
     * Makes one cluster of all hosts, or of the first few.
     * @param hosts the servers' hosts
     * @param voters how many of them make up the cluster at first; the others wait to be added
     *               (RaftApplication::ChangeMembership()); 0 for all
     * @return the servers, in the order of the hosts
     */
    ApplicationContainer InstallServers(const NodeContainer& hosts, uint32_t voters = 0) const;

    /**
     * @param hosts the clients' hosts; also those of servers or of other clients
     * @param servers hosts of the cluster that they use
     * @return the clients, in the order of the hosts
     */
    ApplicationContainer InstallClients(const NodeContainer& hosts,
                                        const NodeContainer& servers) const;

    /**
     * Fixes the random streams of servers, clients, processors and disks.
     * @param applications what InstallServers() and InstallClients() returned
     * @param stream first stream number
     * @return number of streams used
     */
    static int64_t AssignStreams(const ApplicationContainer& applications, int64_t stream);

  private:
    ObjectFactory m_server;
    ObjectFactory m_client;
    bool m_evidence{false}; //!< whether servers sign
    std::shared_ptr<const raft::ElectionPolicy> m_policy;
};

} // namespace ns3

#endif /* RAFT_HELPER_H */
