#include "datagram-transport.h"

#include "host-id.h"
#include "message-overhead.h"
#include "transport-addresses.h"

#include "ns3/abort.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <bit>

namespace ns3
{

DatagramTransport::DatagramTransport(Setup setup, Ptr<Socket> socket)
    : m_setup(std::move(setup)),
      m_socket(socket),
      // As TCP's initial sequence numbers, those of a restarted process are new to its peers.
      m_firstNumber(static_cast<uint32_t>(Simulator::Now().GetMicroSeconds()))
{
    constexpr uint32_t ETHERNET_MTU = 1500;
    m_setup.network = m_setup.network ? m_setup.network : HostNetworkOf(m_setup.node);
    m_largestWhole =
        ETHERNET_MTU - (m_setup.network->UsesIpv6() ? UDP_IPV6_OVERHEAD : UDP_IPV4_OVERHEAD);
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
    if (message->GetSize() <= m_largestWhole)
    {
        m_socket->SendTo(message, 0, SocketAddressOf(m_setup, host));
        return;
    }
    if (message->GetSize() > MaxMessageSize())
    {
        return;
    }
    const Time now = Simulator::Now();
    const Time expired = now - Seconds(PartCollector::LIFETIME_SECONDS);
    for (; !m_split.empty() && m_split.front().sentAt < expired; ++m_firstNumber)
    {
        m_split.pop_front();
    }
    m_split.emplace_back(host, message, now, CountParts(*message));
    SendParts(m_firstNumber + m_split.size() - 1, ~uint64_t{0}, 0);
}

uint32_t
DatagramTransport::CountParts(const Packet& message) const
{
    return (message.GetSize() - 1) / (m_largestWhole - PartHeader::PART_SIZE) + 1;
}

/** @param which has a bit for each part to send */
void
DatagramTransport::SendParts(uint32_t number, uint64_t which, uint8_t attempt)
{
    const Split& split = m_split[number - m_firstNumber];
    const Address address = SocketAddressOf(m_setup, split.host);
    const uint32_t size = m_largestWhole - PartHeader::PART_SIZE;
    PartHeader header;
    header.message = number;
    header.count = static_cast<uint8_t>(CountParts(*split.message));
    header.attempt = attempt;
    for (; header.index < header.count; ++header.index)
    {
        if ((which >> header.index & 1) != 0)
        {
            const uint32_t offset = header.index * size;
            const uint32_t length = std::min(size, split.message->GetSize() - offset);
            const Ptr<Packet> part = split.message->CreateFragment(offset, length);
            part->AddHeader(header);
            m_socket->SendTo(part, 0, address);
        }
    }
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
        uint8_t magic = 0;
        packet->CopyData(&magic, 1);
        magic == PartHeader::MAGIC ? HandlePart(from, packet) : m_setup.receiver(from, packet);
    }
}

void
DatagramTransport::HandlePart(uint32_t from, Ptr<Packet> packet)
{
    const auto header = PartHeader::Remove(*packet);
    if (!header)
    {
        m_setup.malformed("datagram that is no part of a message");
        return;
    }
    if (header->count == 0)
    {
        Repair(from, *header);
        return;
    }
    const auto ask = [this, from](const PartHeader& request) {
        const auto datagram = Create<Packet>();
        datagram->AddHeader(request);
        m_socket->SendTo(datagram, 0, SocketAddressOf(m_setup, from));
    };
    PartCollector& collector = m_collectors.try_emplace(from, ask).first->second;
    if (const Ptr<Packet> message = collector.Add(*header, packet))
    {
        m_setup.receiver(from, message);
    }
}

void
DatagramTransport::Repair(uint32_t host, const PartHeader& request)
{
    const uint32_t place = request.message - m_firstNumber;
    const auto parts = static_cast<uint32_t>(std::popcount(request.missing));
    if (place < m_split.size() && m_split[place].host == host &&
        parts <= m_split[place].repairsLeft)
    {
        m_split[place].repairsLeft -= parts;
        SendParts(request.message, request.missing, request.attempt);
    }
}

} // namespace ns3
