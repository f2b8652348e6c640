#ifndef MESSAGE_TRANSPORT_H
#define MESSAGE_TRANSPORT_H

#include "host-network.h"

#include "ns3/node.h"
#include "ns3/packet.h"
#include "ns3/ptr.h"
#include "ns3/type-id.h"

#include <functional>
#include <memory>

namespace ns3
{

/**
 * Carries whole messages between hosts, over datagrams or over connections. Hosts are named by the
 * ids of HostNetwork, which the node must have. Delivery is not promised: a message may be lost,
 * and is dropped where the connection is congested or down.
 *
 * A client that shares its node has an id of its own (Setup::slot). Messages within a node arrive
 * at once and pass no socket, since not all routing protocols of ns-3 have a route for them.
 */
class MessageTransport
{
  public:
    /** Called with the host that a message came from, by source address, and the message. */
    using Receiver = std::function<void(uint32_t from, Ptr<Packet> message)>;
    /** Called with the reason where bytes that arrived are no message. */
    using MalformedHandler = std::function<void(const char* reason)>;

    /** What a transport needs to know. */
    struct Setup
    {
        Ptr<Node> node;             //!< the host
        TypeId socketFactory;       //!< ns3::UdpSocketFactory, ns3::TcpSocketFactory or alike
        uint16_t port{0};           //!< port on which every host listens
        Receiver receiver;          //!< takes messages
        MalformedHandler malformed; //!< takes complaints
        /**
         * Bytes that may wait on each connection. 0: twice the largest message on those that are
         * opened from here, and what sockets have by default on the others.
         */
        uint32_t sendBuffer{0};
        uint32_t slot{0};           //!< from 1 on for a client that shares its node
        Ptr<HostNetwork> network{}; //!< null for that of the node
        /** Is told of each message that is sent; may be empty. */
        std::function<void(uint32_t to, uint32_t bytes)> sent{};
        /** Gets each message that is sent, before the transport frames it; may be empty. */
        std::function<void(Ptr<const Packet> message)> sentPacket{};
    };

    virtual ~MessageTransport() = default;

    /**
     * Opens a transport for the kind of sockets that the factory makes.
     * @param setup what it needs
     * @return a transport that listens on the port
     */
    static std::unique_ptr<MessageTransport> Open(Setup setup);

    /**
     * Sends a message.
     * @param host to whom
     * @param message its bytes; the packet is the transport's from then on
     */
    virtual void Send(uint32_t host, Ptr<Packet> message) = 0;

    /** @return bytes of the largest message that can be carried */
    virtual uint32_t MaxMessageSize() const = 0;
};

} // namespace ns3

#endif /* MESSAGE_TRANSPORT_H */
