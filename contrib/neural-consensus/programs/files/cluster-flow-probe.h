// SPDX-License-Identifier: MIT
#ifndef CLUSTER_FLOW_PROBE_H
#define CLUSTER_FLOW_PROBE_H

#include "packet-drops.h"

#include "ns3/consensus-topology.h"
#include "ns3/flow-monitor.h"
#include "ns3/flow-probe.h"

#include <cstdint>
#include <map>
#include <optional>

namespace ns3
{

/**
 * Reports the packets of a topology's hosts to ns-3's FlowMonitor, which then counts each packet
 * that does not arrive once.
 *
 * ns-3's own probes miss what error models and the faults of adopted hosts drop. They also count
 * each dropped fragment or duplicate, and take a packet that is 10 s late for lost.
 */
class ClusterFlowProbe : public FlowProbe
{
  public:
    /** @return a probe with a monitor of its own; both work from now until Simulator::Destroy() */
    static Ptr<ClusterFlowProbe> Install(const ConsensusTopology& topology);

    explicit ClusterFlowProbe(Ptr<FlowMonitor> monitor);

    /** @return the monitor, after it has counted all drops until now */
    Ptr<FlowMonitor> GetMonitor();

    /**
     * Where a node may drop packets without a trace, also counts those that are older than
     * MaxPerHopDelay. Elsewhere they are still under way.
     */
    void CountOverdue();

  private:
    /** A packet that has neither arrived nor been counted as lost. */
    struct Pending
    {
        FlowId flow{0};
        FlowPacketId packet{0};
        uint32_t bytes{0};
        Address destination;
        std::optional<uint32_t> dropReason; //!< of its first drop
    };

    template <typename Protocol, typename IpHeader, typename Classifier>
    void Watch(Ptr<Node> node, Ptr<Classifier> classifier, bool isHost);
    void OnSent(const Packet& payload, const Pending& pending);
    void OnForwarded(const Packet& payload, const Address& destination);
    void OnDelivered(const Packet& payload, const Address& destination);
    void OnDrop(const PacketDrop& drop);
    void CountIfDropped(uint64_t serial);

    Time m_maxPerHopDelay;                 //!< of the monitor, as the user has set it
    bool m_seesAllDrops{true};             //!< whether all nodes trace theirs
    std::map<uint64_t, Pending> m_pending; //!< by the serial number in the packet's tag
};

} // namespace ns3

#endif /* CLUSTER_FLOW_PROBE_H */
