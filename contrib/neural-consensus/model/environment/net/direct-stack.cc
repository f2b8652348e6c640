// SPDX-License-Identifier: MIT
#include "direct-stack.h"

#include "direct-socket.h"
#include "ecmp-routing.h"

#include "ns3/bridge-net-device.h"
#include "ns3/ipv4.h"
#include "ns3/node.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

constexpr uint32_t UDP_HEADER = 8;
constexpr uint32_t FRAGMENT = DirectFrame::MTU - DirectFrame::HEADER;
/// Its own header, then the IPv4 header and eight bytes of the packet that it is about.
constexpr uint32_t ICMP_ERROR = 8 + DirectFrame::HEADER + 8;

bool
IsHost(Ptr<Node> node, uint32_t id)
{
    const auto network = node->GetObject<HostNetwork>();
    return network && network->GetHostId() == id;
}

/** @return the route by which a host or router sends packets on */
Ptr<Ipv4Route>
RouteAt(Ptr<Node> node, Ipv4Address destination)
{
    const Ptr<Ipv4RoutingProtocol> routing = node->GetObject<Ipv4>()->GetRoutingProtocol();
    if (const auto ecmp = DynamicCast<EcmpRouting>(routing))
    {
        return ecmp->GetOnlyRoute(destination);
    }
    Ipv4Header header;
    header.SetDestination(destination);
    Socket::SocketErrno error = Socket::ERROR_NOTERROR;
    return routing->RouteOutput(nullptr, header, nullptr, error);
}

} // namespace

struct DirectStack::Datagram : SimpleRefCount<Datagram>
{
    const Path* path{nullptr};
    Ptr<Packet> payload; //!< null for ICMP
    uint16_t sourcePort{0};
    uint16_t port{0};
    uint32_t fragments{1};
    bool isDuplicated{false}; //!< then it may arrive twice

    /** @param bytes that follow the IPv4 header */
    void Send(uint32_t bytes);
};

struct DirectStack::Frame : DirectFrame
{
    Ptr<Datagram> datagram; //!< null in the copies that a switch floods to other hosts
    uint32_t fragment{0};
    std::size_t link{0}; //!< of the path, that it is on

    Ptr<DirectFrame> Copy() const override
    {
        datagram->isDuplicated = true;
        return Create<Frame>(*this);
    }

    void NoteWait(const DirectLink& busy, Time wait) const override
    {
        if (datagram)
        {
            const Path& path = *datagram->path;
            const uint16_t port = fragment == 0 ? datagram->port : 0;
            path.receiver->m_queued({busy, wait, bytes, path.source, path.destination, port});
        }
    }

    void Notify() override
    {
        if (!datagram)
        {
            return;
        }
        const Path& path = *datagram->path;
        const bool isLast = link + 1 == path.links.size();
        if ((isLast && path.receivingHost->IsDown()) ||
            (link < path.links.size() && path.links[link]->Corrupts(*this)))
        {
            return;
        }
        if (++link < path.links.size())
        {
            const Time now = Simulator::Now();
            PassBridge(path, now);
            path.links[link]->Forward(Ptr<DirectFrame>(this), now);
        }
        else
        {
            path.receiver->Receive(*this);
        }
    }

    /** A switch learns where the sender is, and floods frames for hosts that it doesn't know. */
    void PassBridge(const Path& path, Time now) const
    {
        if (!path.bridge)
        {
            return;
        }
        path.bridgePort->knownUntil = now + path.bridgeMemory;
        const DirectLink* out = path.links[link];
        for (uint32_t i = 0; out->knownUntil <= now && i < path.bridge->GetNBridgePorts(); ++i)
        {
            DirectLink* port = DirectLink::Of(path.bridge->GetBridgePort(i));
            if (port != out && port != path.bridgePort)
            {
                const Ptr<Frame> flooded = Create<Frame>();
                flooded->bytes = bytes;
                port->Forward(flooded, now);
            }
        }
    }
};

void
DirectStack::Datagram::Send(uint32_t bytes)
{
    // The loopback device takes any size.
    fragments = path->links.empty() ? 1 : (bytes + FRAGMENT - 1) / FRAGMENT;
    for (uint32_t i = 0; i < fragments; ++i)
    {
        const Ptr<Frame> frame = Create<Frame>();
        frame->datagram = this;
        frame->fragment = i;
        frame->destination = path->destination;
        frame->bytes = DirectFrame::HEADER + std::min(bytes - i * FRAGMENT, FRAGMENT);
        frame->sent = Simulator::Now();
        if (path->links.empty())
        {
            Simulator::ScheduleNow(Ptr<EventImpl>(frame));
        }
        else
        {
            path->links.front()->Send(frame);
        }
    }
}

TypeId
DirectStack::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::DirectStack").SetParent<UdpSocketFactory>().SetGroupName("NeuralConsensus");
    return tid;
}

DirectStack::DirectStack() = default;
DirectStack::~DirectStack() = default;

void
DirectStack::DoDispose()
{
    m_sockets.clear();
    m_partial.clear();
    UdpSocketFactory::DoDispose();
}

Ptr<Socket>
DirectStack::CreateSocket()
{
    return CreateObject<DirectSocket>(Ptr<DirectStack>(this));
}

uint16_t
DirectStack::Bind(Ptr<DirectSocket> socket, uint16_t port)
{
    constexpr uint16_t FIRST_EPHEMERAL = 49153; // as in ns-3
    for (uint16_t free = FIRST_EPHEMERAL; port == 0 && free != 0; ++free)
    {
        port = !m_sockets.contains(free) ? free : 0;
    }
    return port != 0 && m_sockets.emplace(port, socket).second ? port : 0;
}

void
DirectStack::Unbind(uint16_t port)
{
    m_sockets.erase(port);
}

bool
DirectStack::Send(Ptr<Packet> payload, uint16_t sourcePort, Ipv4Address destination, uint16_t port)
{
    const Ptr<Datagram> datagram = Create<Datagram>();
    datagram->path = PathTo(destination);
    datagram->payload = payload;
    datagram->sourcePort = sourcePort;
    datagram->port = port;
    if (datagram->path)
    {
        datagram->Send(UDP_HEADER + payload->GetSize());
    }
    return datagram->path != nullptr;
}

void
DirectStack::ListenToQueues(const Callback<void, const QueuedFrame&>& listener)
{
    m_queued.ConnectWithoutContext(listener);
}

/** @return the path that IPv4 would take, found at the first call; null to an unknown host */
const DirectStack::Path*
DirectStack::PathTo(Ipv4Address destination)
{
    if (const auto known = m_paths.find(destination.Get()); known != m_paths.end())
    {
        return &known->second;
    }
    const uint32_t host = GetObject<HostNetwork>()->HostOf(destination);
    if (host == 0)
    {
        return nullptr;
    }
    Ptr<Node> node = GetObject<Node>();
    Path& path = m_paths[destination.Get()];
    path.source = RouteAt(node, destination)->GetSource();
    path.destination = destination;
    for (Ptr<NetDevice> in; !IsHost(node, host); node = in->GetNode())
    {
        Ptr<NetDevice> out;
        if (node->GetObject<Ipv4>())
        {
            out = RouteAt(node, destination)->GetOutputDevice();
        }
        else
        {
            const auto bridge =
                DynamicCast<BridgeNetDevice>(node->GetDevice(node->GetNDevices() - 1));
            for (uint32_t i = 0; !out || !IsHost(DirectLink::PeerOf(out)->GetNode(), host); ++i)
            {
                out = bridge->GetBridgePort(i);
            }
            TimeValue memory;
            bridge->GetAttribute("ExpirationTime", memory);
            path.bridge = PeekPointer(bridge);
            path.bridgePort = DirectLink::Of(in);
            path.bridgeMemory = memory.Get();
        }
        path.links.push_back(DirectLink::Of(out));
        in = DirectLink::PeerOf(out);
    }
    path.receiver = PeekPointer(node->GetObject<DirectStack>());
    path.receivingHost = PeekPointer(node->GetObject<HostNetwork>());
    return &path;
}

void
DirectStack::Receive(const Frame& frame)
{
    const Datagram& datagram = *frame.datagram;
    if (!datagram.payload || (datagram.fragments > 1 && !Reassemble(frame)))
    {
        return;
    }
    const auto bound = m_sockets.find(datagram.port);
    if (bound == m_sockets.end())
    {
        Refuse(datagram);
        return;
    }
    const Ptr<DirectSocket> socket = bound->second; // its application may close it
    socket->Deliver(datagram.isDuplicated ? datagram.payload->Copy() : datagram.payload,
                    {datagram.path->source, datagram.sourcePort});
}

/** @return whether the frame was the last one that its datagram lacked */
bool
DirectStack::Reassemble(const Frame& frame)
{
    const Datagram* datagram = PeekPointer(frame.datagram);
    Reassembly& parts = m_partial[datagram];
    if (!parts.datagram)
    {
        TimeValue timeout;
        GetObject<Ipv4>()->GetAttribute("FragmentExpirationTimeout", timeout);
        parts.datagram = frame.datagram;
        parts.expiry = Simulator::Schedule(timeout.Get(), &DirectStack::Expire, this, datagram);
    }
    parts.arrived |= uint64_t{1} << frame.fragment; // of 45 at most
    if (parts.arrived + 1 != uint64_t{1} << datagram->fragments)
    {
        return false;
    }
    parts.expiry.Cancel();
    m_partial.erase(datagram);
    return true;
}

void
DirectStack::Expire(const Datagram* datagram)
{
    if ((m_partial.at(datagram).arrived & 1) != 0) // ICMP quotes the first fragment
    {
        Refuse(*datagram);
    }
    m_partial.erase(datagram);
}

/** Tells the sender by ICMP that its datagram was dropped. */
void
DirectStack::Refuse(const Datagram& datagram)
{
    const Ptr<Datagram> error = Create<Datagram>();
    error->path = PathTo(datagram.path->source);
    if (error->path)
    {
        error->Send(ICMP_ERROR);
    }
}

} // namespace ns3
