#include "host-network.h"

#include "host-directory.h"
#include "host-port.h"
#include "ip-gate.h"
#include "shared-ports.h"

#include "ns3/abort.h"
#include "ns3/inet-socket-address.h"
#include "ns3/log.h"
#include "ns3/object-ptr-container.h"
#include "ns3/trace-source-accessor.h"

#include <algorithm>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("HostNetwork");

NS_OBJECT_ENSURE_REGISTERED(HostNetwork);

TypeId
HostNetwork::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::HostNetwork")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<HostNetwork>()
            .AddTraceSource("Lost",
                            "A packet that this host sent was lost by a rule, a cut or by being "
                            "down.",
                            MakeTraceSourceAccessor(&HostNetwork::m_lost),
                            "ns3::HostNetwork::LostCallback")
            .AddTraceSource("Down",
                            "The host went down, or came up again.",
                            MakeTraceSourceAccessor(&HostNetwork::m_downTrace),
                            "ns3::HostNetwork::DownCallback");
    return tid;
}

HostNetwork::HostNetwork()
    : m_id(0),
      m_down(false)
{
}

HostNetwork::~HostNetwork() = default;

void
HostNetwork::DoInitialize()
{
    if (const Ptr<Node> node = GetObject<Node>())
    {
        WarnOfSharedPorts(*node);
    }
    Object::DoInitialize();
}

void
HostNetwork::DoDispose()
{
    m_ports.clear();
    m_discs.clear();
    m_routes.clear();
    m_localReceivers.clear();
    m_directory.reset();
    if (m_gate)
    {
        std::exchange(m_gate, nullptr)->Dispose();
    }
    Object::DoDispose();
}

void
HostNetwork::SetHostId(uint32_t id)
{
    NS_ABORT_MSG_IF(id == 0, "Host ids start at 1");
    m_id = id;
    m_hostByAddress[Ipv4Address::GetLoopback().Get()] = id;
}

uint32_t
HostNetwork::GetHostId() const
{
    return m_id;
}

void
HostNetwork::SetBuilt()
{
    m_built = true;
}

bool
HostNetwork::IsBuilt() const
{
    return m_built;
}

void
HostNetwork::SetDirectory(std::shared_ptr<HostDirectory> directory)
{
    m_directory = std::move(directory);
    if (!m_gate && GetObject<Node>())
    {
        m_gate = CreateObject<IpGate>(*this);
    }
}

const std::shared_ptr<HostDirectory>&
HostNetwork::GetDirectory() const
{
    return m_directory;
}

void
HostNetwork::AddDevice(Ptr<NetDevice> device, Ptr<NetemQueueDisc> disc)
{
    m_ports.push_back(std::make_unique<HostPort>(device, disc));
    m_discs.push_back(disc);
    disc->TraceConnectWithoutContext("DropBeforeEnqueue",
                                     MakeCallback(&HostNetwork::ReportLoss, this));
    disc->TraceConnectWithoutContext("DropAfterDequeue",
                                     MakeCallback(&HostNetwork::ReportLoss, this));
}

void
HostNetwork::AddHost(uint32_t id, Ipv4Address address, Ptr<NetemQueueDisc> disc)
{
    NS_ABORT_MSG_IF(id == 0 || id == m_id,
                    "Host " << m_id << " cannot have host " << id << " as a peer");
    m_routes[id] = {address, disc};
    m_hostByAddress[address.Get()] = id;
    disc->AddDestination(address);
}

Ipv4Address
HostNetwork::AddressOf(uint32_t host) const
{
    const Address ip = IpAddressOf(host);
    NS_ABORT_MSG_UNLESS(Ipv4Address::IsMatchingType(ip), "Host " << m_id << " uses IPv6");
    return Ipv4Address::ConvertFrom(ip);
}

bool
HostNetwork::Knows(uint32_t host) const
{
    return host == m_id || m_routes.contains(host) ||
           (m_directory && m_directory->Hosts().contains(host));
}

uint32_t
HostNetwork::HostOf(Ipv4Address address) const
{
    const auto position = m_hostByAddress.find(address.Get());
    if (position != m_hostByAddress.end())
    {
        return position->second;
    }
    const uint32_t host = m_directory ? m_directory->HostOf(address) : 0;
    if (host != 0)
    {
        m_hostByAddress[address.Get()] = host;
    }
    return host;
}

bool
HostNetwork::UsesIpv6() const
{
    return m_directory && m_directory->UsesIpv6();
}

Address
HostNetwork::IpAddressOf(uint32_t host) const
{
    if (host == m_id)
    {
        return UsesIpv6() ? Address(Ipv6Address::GetLoopback()) : Ipv4Address::GetLoopback();
    }
    if (m_directory && !m_routes.contains(host))
    {
        return m_directory->AddressOf(m_id, host);
    }
    return RouteTo(host).address;
}

uint32_t
HostNetwork::HostWithIp(const Address& ip) const
{
    if (Ipv4Address::IsMatchingType(ip))
    {
        return HostOf(Ipv4Address::ConvertFrom(ip));
    }
    return m_directory ? m_directory->HostOf(ip) : 0;
}

Address
HostNetwork::SocketAddressOf(uint32_t host, uint16_t port) const
{
    if (m_built && host != m_id) // without the conversions: bulk runs do this for each message
    {
        return InetSocketAddress(RouteTo(host).address, port);
    }
    return WithPort(IpAddressOf(host), port);
}

uint32_t
HostNetwork::HostAt(const Address& socket) const
{
    return InetSocketAddress::IsMatchingType(socket)
               ? HostOf(InetSocketAddress::ConvertFrom(socket).GetIpv4())
               : HostWithIp(IpOf(socket));
}

Address
HostNetwork::AnyAddress(uint16_t port) const
{
    return WithPort(UsesIpv6() ? Address(Ipv6Address::GetAny()) : Ipv4Address::GetAny(), port);
}

HostNetwork::LocalReceiver&
HostNetwork::LocalReceiverOf(uint16_t port, uint32_t id)
{
    return m_localReceivers[{port, id}];
}

void
HostNetwork::SetDown(bool down)
{
    NS_LOG_FUNCTION(this << m_id << down);
    if (down == m_down)
    {
        return;
    }
    m_down = down;
    if (m_gate)
    {
        InsertGate().SetDown(down);
        AddMissingPorts();
    }
    for (const auto& port : m_ports)
    {
        for (const auto& item : port->SetDown(down))
        {
            ReportLoss(item, NetemQueueDisc::DOWN);
        }
    }
    m_downTrace(down);
}

void
HostNetwork::AddMissingPorts()
{
    const Ptr<Node> node = GetObject<Node>();
    for (uint32_t i = 0; m_down && i < node->GetNDevices(); ++i)
    {
        const Ptr<NetDevice> device = node->GetDevice(i);
        if (std::ranges::none_of(m_ports,
                                 [&](const auto& port) { return port->GetDevice() == device; }))
        {
            m_ports.push_back(std::make_unique<HostPort>(device, nullptr));
            ObjectPtrContainerValue links;
            device->GetAttributeFailSafe("Phys", links);
            for (std::size_t link = 1; link < links.GetN(); ++link)
            {
                m_ports.push_back(std::make_unique<HostPort>(device, nullptr, links.Get(link)));
            }
        }
    }
}

bool
HostNetwork::IsDown() const
{
    return m_down;
}

void
HostNetwork::SetCut(uint32_t toHost, bool cut)
{
    const Route route = FaultsTo(toHost);
    route.disc->SetCut(route.address, cut);
}

void
HostNetwork::SetImpairment(uint32_t toHost, const NetemParameters& parameters)
{
    if (toHost != 0)
    {
        const Route route = FaultsTo(toHost);
        route.disc->SetRule(NetemQueueDisc::FAULT, route.address, parameters);
        return;
    }
    for (const auto& disc : m_gate ? std::vector{InsertGate().GetRules()} : m_discs)
    {
        disc->SetDefault(NetemQueueDisc::FAULT, parameters);
    }
}

void
HostNetwork::ClearImpairment(uint32_t toHost)
{
    if (toHost != 0)
    {
        const Route route = FaultsTo(toHost);
        route.disc->ClearRule(NetemQueueDisc::FAULT, route.address);
        return;
    }
    SetImpairment(0, NetemParameters());
}

void
HostNetwork::SetNetworkImpairment(const NetemParameters& parameters)
{
    NS_ABORT_MSG_UNLESS(m_gate, "Host " << m_id << " is not adopted");
    InsertGate().GetRules()->SetDefault(NetemQueueDisc::TOPOLOGY, parameters);
}

const std::vector<Ptr<NetemQueueDisc>>&
HostNetwork::GetDiscs() const
{
    return m_discs;
}

int64_t
HostNetwork::AssignStreams(int64_t stream)
{
    int64_t next = stream;
    for (const auto& disc : m_discs)
    {
        next += disc->AssignStreams(next);
    }
    if (m_gate)
    {
        for (const auto& [id, node] : m_directory->Hosts())
        {
            m_gate->GetRules()->AddDestination(IpGate::KeyOf(id));
        }
        next += m_gate->GetRules()->AssignStreams(next);
    }
    return next - stream;
}

HostNetwork::Route
HostNetwork::FaultsTo(uint32_t host)
{
    return m_gate ? Route{IpGate::KeyOf(host), InsertGate().GetRules()} : RouteTo(host);
}

IpGate&
HostNetwork::InsertGate()
{
    m_gate->Insert();
    return *m_gate;
}

const HostNetwork::Route&
HostNetwork::RouteTo(uint32_t host) const
{
    const auto position = m_routes.find(host);
    NS_ABORT_MSG_IF(position == m_routes.end(), "Host " << m_id << " has no way to host " << host);
    return position->second;
}

void
HostNetwork::ReportLoss(Ptr<const QueueDiscItem> item, const char* reason)
{
    const std::optional<IpEnvelope> envelope = EnvelopeOf(*item);
    m_lost(m_id, envelope ? HostWithIp(envelope->destination) : 0, item, reason);
}

} // namespace ns3
