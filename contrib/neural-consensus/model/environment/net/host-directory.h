// SPDX-License-Identifier: MIT
#ifndef HOST_DIRECTORY_H
#define HOST_DIRECTORY_H

#include "node-addresses.h"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * The ids and addresses of the adopted hosts of one cluster, which all of them share. A host is
 * known by each of its addresses, so its packets may leave through any interface.
 */
class HostDirectory
{
  public:
    /** @param usesIpv6 whether the hosts talk to each other over IPv6, not IPv4 */
    explicit HostDirectory(bool usesIpv6);

    bool UsesIpv6() const;

    /** Makes a node the host with this id. */
    void Add(uint32_t id, Ptr<Node> node);

    /** @return the hosts by id */
    const std::map<uint32_t, Ptr<Node>>& Hosts() const;

    /** @return the id after the highest one */
    uint32_t NextId() const;

    /** @return the id of a node, 0 if it is no host here */
    uint32_t IdOf(Ptr<Node> node) const;

    /** @return the host with this IP address, 0 if there is none */
    uint32_t HostOf(const Address& ip);

    /**
     * Chooses the IP address under which one host reaches another. An address in a common subnet
     * comes first, and one whose interface is down last.
     */
    const Address& AddressOf(uint32_t from, uint32_t to);

  private:
    /** An address of the receiver, and the sender's address in the same subnet if it has one. */
    struct Choice
    {
        NodeAddress far;
        std::optional<NodeAddress> near;
    };

    std::vector<Choice> FindChoices(uint32_t from, uint32_t to) const;

    bool m_usesIpv6;
    std::map<uint32_t, Ptr<Node>> m_hosts;
    std::map<Address, uint32_t> m_hostByAddress;
    std::map<std::pair<uint32_t, uint32_t>, std::vector<Choice>> m_choices; //!< the best first
};

} // namespace ns3

#endif /* HOST_DIRECTORY_H */
