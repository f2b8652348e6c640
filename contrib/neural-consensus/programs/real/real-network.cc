// SPDX-License-Identifier: MIT
#include "real-network.h"

#include "ns3/host-network.h"
#include "ns3/inet-socket-address.h"
#include "ns3/ipv4-header.h"
#include "ns3/ipv4-raw-socket-factory.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <unistd.h>
#include <utility>

namespace ns3
{

namespace
{

constexpr uint32_t IP_IN_IP = 4;     //!< the protocol's number (RFC 2003)
constexpr std::size_t HEADER = 20;   //!< bytes of an IPv4 header without options
constexpr std::size_t RECEIVER = 16; //!< where the receiver's address begins in it

/** @return the host that a packet is for, 0 where it is none */
uint32_t
ReceiverOf(const std::string& packet)
{
    if (packet.size() < HEADER || static_cast<uint8_t>(packet[0]) >> 4 != 4)
    {
        return 0;
    }
    uint32_t address = 0;
    for (std::size_t i = 0; i < 4; ++i)
    {
        address = address << 8 | static_cast<uint8_t>(packet[RECEIVER + i]);
    }
    return RealHost::IdOf(address);
}

/** A full device loses the packet, as any device would. */
void
Deliver(const RealHost& host, const char* packet, std::size_t size)
{
    [[maybe_unused]] const ssize_t written = write(host.Device(), packet, size);
}

} // namespace

RealNetwork::RealNetwork(const ConsensusTopology& topology)
{
    for (uint32_t id = 1; id <= topology.HostCount(); ++id)
    {
        const Ptr<Node> node = topology.Host(id);
        m_places.push_back({std::make_unique<RealHost>(id), node, node->GetId(), nullptr});
    }
    for (uint32_t id = 1; id <= m_places.size(); ++id)
    {
        m_readers.push_back(
            std::make_unique<DescriptorReader>(Host(id).Device(), [this, id](std::string packet) {
                Forward(id, std::move(packet));
            }));
    }
}

const RealHost&
RealNetwork::Host(uint32_t id) const
{
    return *m_places[id - 1].host;
}

void
RealNetwork::Simulate()
{
    for (uint32_t id = 1; id <= m_places.size(); ++id)
    {
        Ptr<Socket> socket =
            Socket::CreateSocket(m_places[id - 1].node, Ipv4RawSocketFactory::GetTypeId());
        socket->SetAttribute("Protocol", UintegerValue(IP_IN_IP));
        socket->SetRecvCallback(
            Callback<void, Ptr<Socket>>([this, id](Ptr<Socket> from) { Receive(id, from); }));
        m_places[id - 1].socket = socket;
    }
    m_simulated = true;
}

/** Runs in the threads that read the hosts' devices. */
void
RealNetwork::Forward(uint32_t from, std::string packet)
{
    const uint32_t to = ReceiverOf(packet);
    if (to == 0 || to == from || to > m_places.size())
    {
        return; // multicast, say
    }
    if (!m_simulated)
    {
        Deliver(Host(to), packet.data(), packet.size());
        return;
    }
    Simulator::ScheduleWithContext(
        m_places[from - 1].context,
        Time(0),
        [this, from, to, packet = std::move(packet)] { Send(from, to, packet); });
}

void
RealNetwork::Send(uint32_t from, uint32_t to, const std::string& packet)
{
    const Place& place = m_places[from - 1];
    const auto network = place.node->GetObject<HostNetwork>();
    if (network->Knows(to))
    {
        place.socket->SendTo(Create<Packet>(reinterpret_cast<const uint8_t*>(packet.data()),
                                            static_cast<uint32_t>(packet.size())),
                             0,
                             InetSocketAddress(network->AddressOf(to), 0));
    }
}

void
RealNetwork::Receive(uint32_t at, Ptr<Socket> socket)
{
    while (Ptr<Packet> packet = socket->Recv())
    {
        Ipv4Header outer;
        packet->RemoveHeader(outer);
        std::string inner(packet->GetSize(), '\0');
        packet->CopyData(reinterpret_cast<uint8_t*>(inner.data()),
                         static_cast<uint32_t>(inner.size()));
        if (ReceiverOf(inner) == at) // not what this node only passes on
        {
            Deliver(Host(at), inner.data(), inner.size());
        }
    }
}

} // namespace ns3
