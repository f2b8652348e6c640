#include "stream-transport.h"

#include "host-id.h"
#include "tcp-settings.h"
#include "transport-addresses.h"

#include "ns3/abort.h"
#include "ns3/ipv6-routing-protocol.h"
#include "ns3/ipv6.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <vector>

namespace ns3
{

namespace
{

/// A peer that is near has this long to answer.
const Time LEAST_PATIENCE = Seconds(1);

/** Of a connection that this host opens: room for the largest message behind another one. */
constexpr uint32_t SEND_BUFFER = 2 * StreamTransport::MAX_FRAME;

void
Silence(Ptr<Socket> socket)
{
    socket->SetRecvCallback(MakeNullCallback<void, Ptr<Socket>>());
    socket->SetSendCallback(MakeNullCallback<void, Ptr<Socket>, uint32_t>());
    socket->SetConnectCallback(MakeNullCallback<void, Ptr<Socket>>(),
                               MakeNullCallback<void, Ptr<Socket>>());
    socket->SetCloseCallbacks(MakeNullCallback<void, Ptr<Socket>>(),
                              MakeNullCallback<void, Ptr<Socket>>());
    socket->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address&>(),
                              MakeNullCallback<void, Ptr<Socket>, const Address&>());
}

} // namespace

StreamTransport::StreamTransport(Setup setup, Ptr<Socket> listener)
    : m_setup(std::move(setup)),
      m_listener(listener)
{
    m_setup.network = m_setup.network ? m_setup.network : HostNetworkOf(m_setup.node);
    m_isIpv6 = m_setup.network->UsesIpv6();
    // Accepted sockets are made after it.
    ConfigureTcp(m_listener, {true, m_setup.sendBuffer, SEND_BUFFER, m_setup.sendBuffer, m_isIpv6});
    const uint16_t port = ListeningPort(m_setup);
    NS_ABORT_MSG_IF(m_listener->Bind(m_setup.network->AnyAddress(port)) != 0,
                    "port " << port << " is in use on node " << m_setup.node->GetId()
                            << ": expected another attribute Port of servers and clients");
    m_listener->Listen();
    m_listener->SetAcceptCallback(
        MakeNullCallback<bool, Ptr<Socket>, const Address&>(),
        Callback<void, Ptr<Socket>, const Address&>(
            [this, life = std::weak_ptr(m_life)](Ptr<Socket> socket, const Address& from) {
                // The sockets of half-open connections have this callback, too, and keep it.
                life.expired() ? static_cast<void>(socket->Close()) : HandleAccept(socket, from);
            }));
}

StreamTransport::~StreamTransport()
{
    Silence(m_listener);
    m_listener->Close();
    for (auto& [number, connection] : m_connections)
    {
        Leave(connection);
    }
}

void
StreamTransport::Send(uint32_t host, Ptr<Packet> message)
{
    Connection* connection = ChooseConnection(host);
    AddFrameLength(message);
    if (connection && connection->incoming &&
        connection->socket->GetTxAvailable() < message->GetSize())
    {
        // An accepted socket has ns-3's small buffer, which a large message or a long path fills.
        const uint32_t size = std::max(connection->idleTxAvailable, SendBufferOr(SEND_BUFFER, 0));
        connection->socket->SetAttribute("SndBufSize", UintegerValue(size));
        connection->idleTxAvailable = size;
        connection->txAvailable = connection->socket->GetTxAvailable();
    }
    // A socket that is still connecting takes data, too, and sends it once it is connected.
    if (!connection || connection->socket->GetTxAvailable() < message->GetSize())
    {
        return; // as on a datagram network, the sender's protocol copes with the loss
    }
    connection->socket->Send(message);
    connection->txAvailable = connection->socket->GetTxAvailable();
}

uint32_t
StreamTransport::MaxMessageSize() const
{
    const uint32_t buffer = SendBufferOr(SEND_BUFFER, m_setup.sendBuffer);
    return std::min(MAX_FRAME, buffer - std::min(buffer, FRAME_LENGTH_SIZE));
}

bool
StreamTransport::Connection::IsWaiting() const
{
    return !established || txAvailable < idleTxAvailable;
}

bool
StreamTransport::IsStalled(const Connection& connection) const
{
    if (!connection.IsWaiting())
    {
        return false;
    }
    const auto roundTrip = m_roundTrips.find(connection.host);
    if (roundTrip == m_roundTrips.end())
    {
        // Who has called is there, and how far it is its first acknowledgement will tell.
        return !connection.incoming && Simulator::Now() - connection.progressAt >= LEAST_PATIENCE;
    }
    return Simulator::Now() - connection.progressAt >=
           std::max(LEAST_PATIENCE, 2 * roundTrip->second);
}

StreamTransport::Connection*
StreamTransport::ChooseConnection(uint32_t host)
{
    Connection* own = FindOutgoing(host);
    Connection* theirs = own && !own->IsWaiting() ? nullptr : FindIncoming(host);
    for (Connection* connection : {own, theirs})
    {
        if (connection && !connection->IsWaiting())
        {
            connection->progressAt = Simulator::Now();
        }
    }
    // Who has called since we last heard of it on our own connection is there now.
    if (theirs && !IsStalled(*theirs) && (!own || theirs->openedAt > own->progressAt))
    {
        return theirs;
    }
    return own && !IsStalled(*own) ? own : Reconnect(host);
}

StreamTransport::Connection*
StreamTransport::FindOutgoing(uint32_t host)
{
    const auto own = m_outgoing.find(host);
    return own == m_outgoing.end() ? nullptr : &m_connections.at(own->second);
}

StreamTransport::Connection*
StreamTransport::FindIncoming(uint32_t host)
{
    for (auto at = m_connections.rbegin(); at != m_connections.rend(); ++at)
    {
        if (at->second.host == host && at->second.incoming)
        {
            return &at->second;
        }
    }
    return nullptr;
}

StreamTransport::Connection*
StreamTransport::FindConnection(Ptr<Socket> socket)
{
    const auto number = m_numbers.find(PeekPointer(socket));
    return number == m_numbers.end() ? nullptr : &m_connections.at(number->second);
}

StreamTransport::Connection*
StreamTransport::Reconnect(uint32_t host)
{
    Connection* own = FindOutgoing(host);
    if (own && own->established)
    {
        m_outgoing.erase(host);
        own->socket->Close(); // once all that it holds is delivered
    }
    DropAttempts(host, 1);
    return Connect(host);
}

void
StreamTransport::DropAttempts(uint32_t host, std::size_t kept)
{
    std::vector<Ptr<Socket>> attempts;
    for (const auto& [number, connection] : m_connections)
    {
        if (connection.host == host && !connection.established)
        {
            attempts.push_back(connection.socket);
        }
    }
    for (std::size_t i = kept; i < attempts.size(); ++i)
    {
        Drop(attempts[i]);
    }
}

StreamTransport::Connection*
StreamTransport::Connect(uint32_t host)
{
    Ptr<Socket> socket = Socket::CreateSocket(m_setup.node, m_setup.socketFactory);
    const uint32_t sendBuffer = m_setup.sendBuffer > 0 ? m_setup.sendBuffer : SEND_BUFFER;
    ConfigureTcp(socket, {false, sendBuffer, SEND_BUFFER, m_setup.sendBuffer, m_isIpv6});
    if (!BindCaller(socket))
    {
        return nullptr;
    }
    Adopt(socket, host, false);
    m_outgoing[host] = m_lastNumber;
    socket->SetConnectCallback(MakeCallback(&StreamTransport::HandleConnected, this),
                               MakeCallback(&StreamTransport::HandleEnd, this));
    if (socket->Connect(SocketAddressOf(m_setup, host)) != 0)
    {
        Drop(socket);
    }
    return FindConnection(socket);
}

bool
StreamTransport::BindCaller(Ptr<Socket> socket)
{
    if (m_setup.slot == 0)
    {
        return (m_isIpv6 ? socket->Bind6() : socket->Bind()) == 0;
    }
    // In turn, since the peer may still know the connection that a port had last.
    for (uint16_t attempt = 1; attempt < colocated::PORTS_OF_SLOT; ++attempt)
    {
        m_lastPort = m_lastPort % (colocated::PORTS_OF_SLOT - 1) + 1;
        if (socket->Bind(m_setup.network->AnyAddress(ListeningPort(m_setup) + m_lastPort)) == 0)
        {
            return true;
        }
    }
    return false;
}

void
StreamTransport::Adopt(Ptr<Socket> socket, uint32_t host, bool incoming)
{
    Connection connection;
    connection.socket = socket;
    connection.host = host;
    connection.incoming = incoming;
    connection.established = incoming;
    connection.idleTxAvailable = socket->GetTxAvailable();
    connection.txAvailable = connection.idleTxAvailable;
    connection.openedAt = Simulator::Now();
    connection.progressAt = connection.openedAt;
    m_numbers[PeekPointer(socket)] = ++m_lastNumber;
    m_connections.emplace(m_lastNumber, connection);
    socket->SetRecvCallback(MakeCallback(&StreamTransport::HandleRead, this));
    socket->SetSendCallback(MakeCallback(&StreamTransport::HandleAcknowledged, this));
    socket->SetCloseCallbacks(MakeCallback(&StreamTransport::HandleEnd, this),
                              MakeCallback(&StreamTransport::HandleEnd, this));
    socket->TraceConnectWithoutContext(
        "RTT",
        Callback<void, Time, Time>(
            [this, host, life = std::weak_ptr(m_life)](Time, Time roundTrip) {
                if (!life.expired())
                {
                    m_roundTrips[host] = roundTrip;
                }
            }));
}

void
StreamTransport::Drop(Ptr<Socket> socket)
{
    const auto number = m_numbers.find(PeekPointer(socket));
    if (number == m_numbers.end())
    {
        return;
    }
    const auto at = m_connections.find(number->second);
    const Connection connection = at->second;
    const auto own = m_outgoing.find(connection.host);
    if (own != m_outgoing.end() && own->second == number->second)
    {
        m_outgoing.erase(own);
    }
    m_connections.erase(at);
    m_numbers.erase(number);
    Leave(connection);
}

void
StreamTransport::Leave(const Connection& connection) const
{
    Silence(connection.socket);
    if (m_isIpv6 && !m_setup.node->GetObject<Ipv6>()->GetRoutingProtocol())
    {
        return; // ns-3 has disposed of the stack, and a last segment would crash it
    }
    // A connection that was never answered holds nothing for anybody, and a machine that is down
    // will remember none.
    if (connection.established && !m_setup.network->IsDown())
    {
        connection.socket->Close();
    }
    else
    {
        ForgetTcp(connection.socket);
    }
}

void
StreamTransport::HandleAccept(Ptr<Socket> socket, const Address& from)
{
    const uint32_t host = SenderAt(m_setup, from);
    if (host == 0)
    {
        m_setup.malformed("connection from an address that belongs to no host");
        socket->Close();
        return;
    }
    Adopt(socket, host, true);
}

void
StreamTransport::HandleConnected(Ptr<Socket> socket)
{
    if (Connection* connection = FindConnection(socket))
    {
        const uint32_t host = connection->host;
        connection->established = true;
        connection->progressAt = Simulator::Now();
        // Until TCP has measured it.
        m_roundTrips.emplace(host, connection->progressAt - connection->openedAt);
        m_outgoing[host] = m_numbers.at(PeekPointer(socket));
        DropAttempts(host, 0); // the others
    }
}

void
StreamTransport::HandleAcknowledged(Ptr<Socket> socket, uint32_t available)
{
    // ns-3 calls also when it would like more to send.
    Connection* connection = FindConnection(socket);
    if (connection && available > connection->txAvailable)
    {
        connection->txAvailable = available;
        connection->progressAt = Simulator::Now();
    }
}

void
StreamTransport::HandleEnd(Ptr<Socket> socket)
{
    Drop(socket);
}

void
StreamTransport::HandleRead(Ptr<Socket> socket)
{
    while (Ptr<Packet> bytes = socket->Recv())
    {
        if (bytes->GetSize() == 0)
        {
            break;
        }
        Connection* connection = FindConnection(socket);
        if (!connection)
        {
            return;
        }
        connection->received.Add(bytes);
        if (!PassMessages(socket))
        {
            return;
        }
    }
}

bool
StreamTransport::PassMessages(Ptr<Socket> socket)
{
    // The receiver may have the connection dropped.
    while (Connection* connection = FindConnection(socket))
    {
        if (connection->received.IsLongerThan(MAX_FRAME))
        {
            m_setup.malformed("frame longer than the limit");
            Drop(socket);
            return false;
        }
        const Ptr<Packet> message = connection->received.Next();
        if (!message)
        {
            return true;
        }
        m_setup.receiver(connection->host, message);
    }
    return false;
}

} // namespace ns3
