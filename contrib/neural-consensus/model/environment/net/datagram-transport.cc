#include "datagram-transport.h"

#include "host-id.h"
#include "transport-addresses.h"

#include "ns3/abort.h"

namespace ns3
{

DatagramTransport::DatagramTransport(Setup setup, Ptr<Socket> socket)
    : m_setup(std::move(setup)),
      m_socket(socket)
{
    m_setup.network = m_setup.network ? m_setup.network : HostNetworkOf(m_setup.node);
    const uint16_t port = ListeningPort(m_setup);
    NS_ABORT_MSG_IF(m_socket->Bind(m_setup.network->AnyAddress(port)) != 0,
                    "port " << port << " is in use on node " << m_setup.node->GetId()
                            << ": expected another attribute Port of servers and clients");
    m_socket->SetRecvCallback(MakeCallback(&DatagramTransport::HandleRead, this));
}

DatagramTransport::~DatagramTransport()
{
    m_socket->SetRecvCallback(MakeNullCallback<void, Ptr<Socket>>());
    m_socket->Close();
}

void
DatagramTransport::Send(uint32_t host, Ptr<Packet> message)
{
    m_socket->SendTo(message, 0, SocketAddressOf(m_setup, host));
}

uint32_t
DatagramTransport::MaxMessageSize() const
{
    return 65507; // what an IPv4 datagram holds
}

void
DatagramTransport::HandleRead(Ptr<Socket> socket)
{
    Address source;
    while (Ptr<Packet> packet = socket->RecvFrom(source))
    {
        const uint32_t from = SenderAt(m_setup, source);
        if (from == 0)
        {
            m_setup.malformed("datagram from an address that belongs to no host");
            continue;
        }
        m_setup.receiver(from, packet);
    }
}

} // namespace ns3
