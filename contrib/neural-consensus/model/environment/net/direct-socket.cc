// SPDX-License-Identifier: MIT
#include "direct-socket.h"

#include "ns3/packet.h"

#include <utility>

namespace ns3
{

DirectSocket::DirectSocket(Ptr<DirectStack> stack)
    : m_stack(stack)
{
}

int
DirectSocket::Fail(SocketErrno error)
{
    m_error = error;
    return -1;
}

int
DirectSocket::Bind(const Address& address)
{
    if (m_port != 0 || !InetSocketAddress::IsMatchingType(address))
    {
        return Fail(ERROR_INVAL);
    }
    m_port = m_stack->Bind(this, InetSocketAddress::ConvertFrom(address).GetPort());
    return m_port != 0 ? 0 : Fail(ERROR_ADDRINUSE);
}

int
DirectSocket::Close()
{
    m_stack->Unbind(std::exchange(m_port, 0));
    return 0;
}

int
DirectSocket::Connect(const Address& address)
{
    m_peer = address;
    NotifyConnectionSucceeded();
    return 0;
}

int
DirectSocket::Send(Ptr<Packet> packet, uint32_t flags)
{
    return m_peer ? SendTo(packet, flags, *m_peer) : Fail(ERROR_NOTCONN);
}

int
DirectSocket::SendTo(Ptr<Packet> packet, uint32_t /* flags */, const Address& address)
{
    const uint32_t bytes = packet->GetSize();
    if (bytes > LARGEST_PAYLOAD)
    {
        return Fail(ERROR_MSGSIZE);
    }
    if (m_port == 0 && Bind() != 0)
    {
        return -1;
    }
    const InetSocketAddress to = InetSocketAddress::ConvertFrom(address);
    const bool isSent = m_stack->Send(packet->Copy(), m_port, to.GetIpv4(), to.GetPort());
    return isSent ? static_cast<int>(bytes) : Fail(ERROR_NOROUTETOHOST);
}

void
DirectSocket::Deliver(const Ptr<Packet>& payload, const InetSocketAddress& source)
{
    constexpr uint32_t RECEIVE_BUFFER = 128 * 1024;
    if (m_unreadBytes + payload->GetSize() <= RECEIVE_BUFFER)
    {
        m_unreadBytes += payload->GetSize();
        m_unread.emplace_back(payload, source);
        NotifyDataRecv();
    }
}

Ptr<Packet>
DirectSocket::Recv(uint32_t maxSize, uint32_t flags)
{
    Address source;
    return RecvFrom(maxSize, flags, source);
}

Ptr<Packet>
DirectSocket::RecvFrom(uint32_t maxSize, uint32_t /* flags */, Address& source)
{
    if (m_unread.empty() || m_unread.front().first->GetSize() > maxSize)
    {
        m_error = ERROR_AGAIN;
        return nullptr;
    }
    Ptr<Packet> payload = m_unread.front().first;
    source = m_unread.front().second;
    m_unread.pop_front();
    m_unreadBytes -= payload->GetSize();
    return payload;
}

int
DirectSocket::GetSockName(Address& address) const
{
    address = InetSocketAddress(Ipv4Address::GetAny(), m_port);
    return 0;
}

int
DirectSocket::GetPeerName(Address& address) const
{
    address = m_peer.value_or(Address());
    return m_peer ? 0 : -1;
}

} // namespace ns3
