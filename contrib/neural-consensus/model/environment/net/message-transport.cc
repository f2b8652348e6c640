#include "message-transport.h"

#include "colocated-ids.h"
#include "datagram-transport.h"
#include "host-id.h"
#include "stream-transport.h"

#include "ns3/simulator.h"
#include "ns3/socket.h"

#include <stdexcept>

namespace ns3
{

namespace
{

std::unique_ptr<MessageTransport>
OpenSockets(MessageTransport::Setup setup)
{
    Ptr<Socket> socket = Socket::CreateSocket(setup.node, setup.socketFactory);
    switch (socket->GetSocketType())
    {
    case Socket::NS3_SOCK_DGRAM:
        return std::make_unique<DatagramTransport>(std::move(setup), socket);
    case Socket::NS3_SOCK_STREAM:
        return std::make_unique<StreamTransport>(std::move(setup), socket);
    default:
        throw std::invalid_argument("socket factory " + setup.socketFactory.GetName() +
                                    ": expected one of datagram or stream sockets");
    }
}

/** Passes messages within the node by itself, and leaves all others to sockets. */
class NodeTransport : public MessageTransport
{
  public:
    explicit NodeTransport(const Setup& setup)
        : m_network(setup.network),
          m_port(setup.port),
          m_id(colocated::IdOf(m_network->GetHostId(), setup.slot)),
          m_sent(setup.sent),
          m_sentPacket(setup.sentPacket),
          m_sockets(OpenSockets(setup))
    {
        m_network->LocalReceiverOf(m_port, m_id) = setup.receiver;
    }

    ~NodeTransport() override
    {
        m_network->LocalReceiverOf(m_port, m_id) = nullptr;
    }

    void Send(uint32_t to, Ptr<Packet> message) override
    {
        if (m_sent)
        {
            m_sent(to, message->GetSize());
        }
        if (m_sentPacket)
        {
            m_sentPacket(message);
        }
        if (to == m_id || colocated::HostOf(to) != colocated::HostOf(m_id))
        {
            m_sockets->Send(to, message);
            return;
        }
        Simulator::ScheduleNow([network = m_network, port = m_port, from = m_id, to, message] {
            if (const Receiver receiver = network->LocalReceiverOf(port, to)) // it may close
            {
                receiver(from, message);
            }
        });
    }

    uint32_t MaxMessageSize() const override
    {
        return m_sockets->MaxMessageSize();
    }

  private:
    Ptr<HostNetwork> m_network;
    uint16_t m_port;
    uint32_t m_id;
    decltype(Setup::sent) m_sent;
    decltype(Setup::sentPacket) m_sentPacket;
    std::unique_ptr<MessageTransport> m_sockets;
};

} // namespace

std::unique_ptr<MessageTransport>
MessageTransport::Open(Setup setup)
{
    setup.network = setup.network ? setup.network : HostNetworkOf(setup.node);
    return std::make_unique<NodeTransport>(setup);
}

} // namespace ns3
