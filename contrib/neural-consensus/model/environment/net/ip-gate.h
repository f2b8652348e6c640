// SPDX-License-Identifier: MIT
#ifndef IP_GATE_H
#define IP_GATE_H

#include "netem-queue-disc.h"

#include "ns3/node.h"
#include "ns3/traffic-control-layer.h"

#include <cstdint>

namespace ns3
{

class HostNetwork;

/**
 * Where faults act on an adopted host, whatever its devices are: between its IP interfaces and its
 * traffic control layer. The host's own queue discs and devices get all that passes.
 *
 * Cuts and impairments apply to the packets that the host originates. Those that it relays pass,
 * and so do the messages of routing protocols and of neighbour discovery, on which the paths of
 * other hosts depend. A host that is down sends, receives and relays nothing.
 */
class IpGate : public TrafficControlLayer
{
  public:
    /** @param network of the host; it owns the gate */
    explicit IpGate(HostNetwork& network);

    /** Steps into the path of all interfaces that the host has now. Before that it is not seen. */
    void Insert();

    /** @return the cuts and impairments, by KeyOf() the receiver; on no device */
    Ptr<NetemQueueDisc> GetRules() const;

    /** @return what stands for all addresses of a host in the rules */
    static Ipv4Address KeyOf(uint32_t host);

    /** @param down other than before */
    void SetDown(bool down);

    void Send(Ptr<NetDevice> device, Ptr<QueueDiscItem> item) override;
    void Receive(Ptr<NetDevice> device,
                 Ptr<const Packet> packet,
                 uint16_t protocol,
                 const Address& from,
                 const Address& to,
                 NetDevice::PacketType type) override;

  protected:
    void DoDispose() override;

  private:
    void SendAt(Time due, Ptr<NetDevice> device, Ptr<QueueDiscItem> item);

    HostNetwork& m_network;
    Ptr<Node> m_host;
    Ptr<TrafficControlLayer> m_control; //!< the host's own
    Ptr<NetemQueueDisc> m_rules;
    uint32_t m_delayed{0}; //!< packets that wait for their time
};

} // namespace ns3

#endif /* IP_GATE_H */
