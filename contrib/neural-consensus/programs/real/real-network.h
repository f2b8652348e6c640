// SPDX-License-Identifier: MIT
#ifndef REAL_NETWORK_H
#define REAL_NETWORK_H

#include "descriptor-reader.h"
#include "real-host.h"

#include "ns3/consensus-topology.h"
#include "ns3/socket.h"

#include <atomic>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Carries the packets of real hosts: at first at once, so that a cluster forms quickly, then over
 * the simulated network, as IP in IP between the hosts' nodes. Captures of that network so hold
 * what the programs said.
 */
class RealNetwork
{
  public:
    /** @param topology whose hosts, servers and then clients, are to become real */
    explicit RealNetwork(const ConsensusTopology& topology);

    /** @param id 1..n */
    const RealHost& Host(uint32_t id) const;

    /** The simulated network takes over; called while the simulator runs in real time. */
    void Simulate();

  private:
    struct Place
    {
        std::unique_ptr<RealHost> host;
        Ptr<Node> node;
        uint32_t context{0}; //!< the node's id: readers must not touch the node
        Ptr<Socket> socket;
    };

    void Forward(uint32_t from, std::string packet);
    void Send(uint32_t from, uint32_t to, const std::string& packet);
    void Receive(uint32_t at, Ptr<Socket> socket);

    std::vector<Place> m_places; //!< by id - 1
    std::atomic<bool> m_simulated{false};
    std::vector<std::unique_ptr<DescriptorReader>> m_readers; //!< last: they use the others
};

} // namespace ns3

#endif /* REAL_NETWORK_H */
