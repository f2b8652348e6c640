#include "host-network.h"

#include "host-port.h"

#include "ns3/abort.h"
#include "ns3/ipv4-queue-disc-item.h"
#include "ns3/log.h"
#include "ns3/trace-source-accessor.h"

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
                            "The machine fell silent, or speaks again.",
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
HostNetwork::DoDispose()
{
    m_ports.clear();
    m_discs.clear();
    m_routes.clear();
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
    return host == m_id ? Ipv4Address::GetLoopback() : RouteTo(host).address;
}

bool
HostNetwork::Knows(uint32_t host) const
{
    return host == m_id || m_routes.count(host) > 0;
}

uint32_t
HostNetwork::HostOf(Ipv4Address address) const
{
    const auto position = m_hostByAddress.find(address.Get());
    return position == m_hostByAddress.end() ? 0 : position->second;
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
    for (const auto& port : m_ports)
    {
        port->SetDown(down);
    }
    m_downTrace(down);
}

bool
HostNetwork::IsDown() const
{
    return m_down;
}

void
HostNetwork::SetCut(uint32_t toHost, bool cut)
{
    const Route& route = RouteTo(toHost);
    route.disc->SetCut(route.address, cut);
}

void
HostNetwork::SetImpairment(uint32_t toHost, const NetemParameters& parameters)
{
    if (toHost != 0)
    {
        const Route& route = RouteTo(toHost);
        route.disc->SetRule(NetemQueueDisc::FAULT, route.address, parameters);
        return;
    }
    for (const auto& disc : m_discs)
    {
        disc->SetDefault(NetemQueueDisc::FAULT, parameters);
    }
}

void
HostNetwork::ClearImpairment(uint32_t toHost)
{
    if (toHost != 0)
    {
        const Route& route = RouteTo(toHost);
        route.disc->ClearRule(NetemQueueDisc::FAULT, route.address);
        return;
    }
    SetImpairment(0, NetemParameters());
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
    return next - stream;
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
    const auto* ipv4 = dynamic_cast<const Ipv4QueueDiscItem*>(PeekPointer(item));
    m_lost(m_id, ipv4 ? HostOf(ipv4->GetHeader().GetDestination()) : 0, item, reason);
}

} // namespace ns3
