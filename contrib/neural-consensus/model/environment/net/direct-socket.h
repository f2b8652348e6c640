// SPDX-License-Identifier: MIT
#ifndef DIRECT_SOCKET_H
#define DIRECT_SOCKET_H

#include "direct-stack.h"

#include "ns3/inet-socket-address.h"
#include "ns3/node.h"
#include "ns3/socket.h"

#include <deque>
#include <optional>

namespace ns3
{

/** A socket of a DirectStack: unicast UDP over IPv4, bound to all addresses of its host. */
class DirectSocket : public Socket
{
  public:
    explicit DirectSocket(Ptr<DirectStack> stack);

    /** Takes a datagram from the stack, unless 128 KiB wait to be read, as in ns-3's sockets. */
    void Deliver(const Ptr<Packet>& payload, const InetSocketAddress& source);

    int Bind(const Address& address) override;
    int Close() override;
    int Connect(const Address& address) override;
    int Send(Ptr<Packet> packet, uint32_t flags) override;
    int SendTo(Ptr<Packet> packet, uint32_t flags, const Address& address) override;
    Ptr<Packet> Recv(uint32_t maxSize, uint32_t flags) override;
    Ptr<Packet> RecvFrom(uint32_t maxSize, uint32_t flags, Address& source) override;
    int GetSockName(Address& address) const override;
    int GetPeerName(Address& address) const override;

    // clang-format off
    int Bind() override { return Bind(InetSocketAddress(Ipv4Address::GetAny(), 0)); }
    int Bind6() override { return Fail(ERROR_AFNOSUPPORT); }
    int Listen() override { return Fail(ERROR_OPNOTSUPP); }
    int ShutdownSend() override { return Fail(ERROR_OPNOTSUPP); }
    int ShutdownRecv() override { return Fail(ERROR_OPNOTSUPP); }
    bool SetAllowBroadcast(bool allow) override { return !allow; }
    bool GetAllowBroadcast() const override { return false; }
    uint32_t GetTxAvailable() const override { return LARGEST_PAYLOAD; }
    uint32_t GetRxAvailable() const override { return m_unreadBytes; }
    SocketErrno GetErrno() const override { return m_error; }
    SocketType GetSocketType() const override { return NS3_SOCK_DGRAM; }
    Ptr<Node> GetNode() const override { return m_stack->GetObject<Node>(); }

    // clang-format on

  private:
    static constexpr uint32_t LARGEST_PAYLOAD = 65507;

    /** @return -1 */
    int Fail(SocketErrno error);

    Ptr<DirectStack> m_stack;
    uint16_t m_port{0}; //!< 0 while it is not bound
    std::optional<Address> m_peer;
    std::deque<std::pair<Ptr<Packet>, InetSocketAddress>> m_unread;
    uint32_t m_unreadBytes{0};
    SocketErrno m_error{ERROR_NOTERROR};
};

} // namespace ns3

#endif /* DIRECT_SOCKET_H */
