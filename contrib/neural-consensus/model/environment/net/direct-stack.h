// SPDX-License-Identifier: MIT
#ifndef DIRECT_STACK_H
#define DIRECT_STACK_H

#include "direct-link.h"

#include "ns3/event-id.h"
#include "ns3/udp-socket-factory.h"

#include <map>
#include <unordered_map>

namespace ns3
{

class BridgeNetDevice;
class DirectSocket;

/**
 * A host's UDP without ns-3's UDP, IPv4, queue discs and devices, which take most of a simulation's
 * time. It is aggregated to the node in place of UdpL4Protocol, so applications get its sockets
 * from ns3::UdpSocketFactory as ever.
 *
 * The network is built as usual, and tells the paths. A datagram is cut into frames of the sizes
 * that IPv4 would send, which cross a DirectLink for each device on the path. ICMP messages for
 * closed ports and missing fragments take their room on the links, too.
 */
class DirectStack : public UdpSocketFactory
{
  public:
    /** A frame for this host that has waited in the queue of a link on its path. */
    struct QueuedFrame
    {
        const DirectLink& link;
        Time wait;
        uint32_t bytes; //!< with the IP header
        Ipv4Address source;
        Ipv4Address destination;
        uint16_t port; //!< of the receiver; 0 in a fragment without the UDP header
    };

    static TypeId GetTypeId();

    DirectStack();
    ~DirectStack() override;

    Ptr<Socket> CreateSocket() override;

    /** @return the port that the socket has now, any free one for 0; 0 if it is taken */
    uint16_t Bind(Ptr<DirectSocket> socket, uint16_t port);
    void Unbind(uint16_t port);

    /** @return whether the destination is a known host */
    bool Send(Ptr<Packet> payload, uint16_t sourcePort, Ipv4Address destination, uint16_t port);

    /** Tells the listener of each such frame, when it leaves that queue. */
    void ListenToQueues(const Callback<void, const QueuedFrame&>& listener);

  protected:
    void DoDispose() override;

  private:
    struct Path
    {
        Ipv4Address source;
        Ipv4Address destination;
        DirectStack* receiver{nullptr};
        HostNetwork* receivingHost{nullptr};
        std::vector<DirectLink*> links;   //!< none to the host itself
        BridgeNetDevice* bridge{nullptr}; //!< between the first two links, or null
        DirectLink* bridgePort{nullptr};  //!< that leads back to the sender
        Time bridgeMemory;                //!< of where a host is
    };

    struct Datagram;
    struct Frame;

    /** A datagram of which some fragments have arrived. */
    struct Reassembly
    {
        Ptr<Datagram> datagram;
        uint64_t arrived{0}; //!< a bit for each fragment
        EventId expiry;
    };

    const Path* PathTo(Ipv4Address destination);
    void Receive(const Frame& frame);
    bool Reassemble(const Frame& frame);
    void Expire(const Datagram* datagram);
    void Refuse(const Datagram& datagram);

    std::unordered_map<uint32_t, Path> m_paths;      //!< by the address as an integer
    std::map<uint16_t, Ptr<DirectSocket>> m_sockets; //!< by port
    std::unordered_map<const Datagram*, Reassembly> m_partial;
    TracedCallback<const QueuedFrame&> m_queued;
};

} // namespace ns3

#endif /* DIRECT_STACK_H */
