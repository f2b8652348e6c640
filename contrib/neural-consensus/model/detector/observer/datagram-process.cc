#include "datagram-process.h"

#include "model/environment/net/host-id.h"
#include "model/environment/net/message-overhead.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/socket.h"
#include "ns3/udp-socket-factory.h"

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("DatagramProcess");
NS_OBJECT_ENSURE_REGISTERED(DatagramProcess);

TypeId
DatagramProcess::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::DatagramProcess")
            .SetParent<HostProcess>()
            .SetGroupName("NeuralConsensus")
            .AddTraceSource("Malformed",
                            "A malformed message was dropped",
                            MakeTraceSourceAccessor(&DatagramProcess::m_malformedTrace),
                            "ns3::DatagramProcess::MalformedCallback")
            .AddTraceSource("Liveness",
                            "The process started or died",
                            MakeTraceSourceAccessor(&DatagramProcess::m_livenessTrace),
                            "ns3::DatagramProcess::LivenessCallback");
    return tid;
}

DatagramProcess::DatagramProcess()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

DatagramProcess::~DatagramProcess() = default;

uint32_t
DatagramProcess::GetHostId() const
{
    return m_network ? m_network->GetHostId() : 0;
}

void
DatagramProcess::Crash()
{
    NS_LOG_FUNCTION(this << GetHostId());
    if (m_socket)
    {
        Close();
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " "
                               << GetInstanceTypeId().GetName() << " on host " << GetHostId()
                               << " is down");
        m_livenessTrace(GetHostId(), false);
    }
}

void
DatagramProcess::Restart()
{
    NS_LOG_FUNCTION(this << GetHostId());
    if (!m_cpu || IsStopped() || m_socket || m_cpu->IsHalted())
    {
        return;
    }
    m_socket = Socket::CreateSocket(GetNode(), UdpSocketFactory::GetTypeId());
    NS_ABORT_MSG_IF(m_socket->Bind(m_network->AnyAddress(m_port)) != 0,
                    "host " << GetHostId() << " cannot bind UDP port " << m_port
                            << ": expected another " << GetInstanceTypeId().GetName() << "::Port");
    m_socket->SetRecvCallback(MakeCallback(&DatagramProcess::OnReadable, this));
    Begin();
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << GetInstanceTypeId().GetName()
                           << " on host " << GetHostId() << " starts");
    m_livenessTrace(GetHostId(), true);
}

bool
DatagramProcess::IsUp() const
{
    return m_socket != nullptr;
}

uint64_t
DatagramProcess::GetMalformed() const
{
    return m_malformed;
}

uint64_t
DatagramProcess::GetSentBytes() const
{
    return m_sentBytes;
}

int64_t
DatagramProcess::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

void
DatagramProcess::DoDispose()
{
    NS_LOG_FUNCTION(this);
    Close(); // without a trace: whoever listens may be gone
    m_network = nullptr;
    m_clock = nullptr;
    m_cpu = nullptr;
    m_random = nullptr;
    HostProcess::DoDispose();
}

void
DatagramProcess::StartApplication()
{
    NS_LOG_FUNCTION(this);
    m_network = HostNetworkOf(GetNode());
    m_clock = NodeClock::Of(GetNode());
    m_cpu = NodeCpu::Of(GetNode());
    Restart();
}

void
DatagramProcess::Close()
{
    if (!m_socket)
    {
        return;
    }
    ++m_life;
    End();
    m_socket->SetRecvCallback(MakeNullCallback<void, Ptr<Socket>>());
    m_socket->Close();
    m_socket = nullptr;
}

void
DatagramProcess::OnReadable(Ptr<Socket> socket)
{
    Address from;
    while (Ptr<Packet> packet = socket->RecvFrom(from))
    {
        Execute([this, packet, from, came = Simulator::Now()] {
            m_waited = Simulator::Now() - came;
            ReceiveFrom(packet, from);
        });
        if (socket != m_socket)
        {
            return; // the process died of what it read
        }
    }
}

uint32_t
DatagramProcess::SendTo(Ptr<Packet> packet, const Address& destination)
{
    const uint32_t bytes =
        packet->GetSize() + (m_network->UsesIpv6() ? UDP_IPV6_OVERHEAD : UDP_IPV4_OVERHEAD);
    m_sentBytes += bytes;
    m_socket->SendTo(packet, 0, destination);
    return bytes;
}

bool
DatagramProcess::IsFrom(uint32_t sender, const Address& source)
{
    const uint32_t host = m_network->HostAt(source);
    if (host != 0 && host == sender)
    {
        return true;
    }
    Drop(host == 0 ? "unknown source address" : "sender is not the host of the source address");
    return false;
}

void
DatagramProcess::Drop(const std::string& reason)
{
    ++m_malformed;
    NS_LOG_WARN("At time " << Simulator::Now().As(Time::S) << " " << GetInstanceTypeId().GetName()
                           << " on host " << GetHostId() << " dropped a message: " << reason);
    m_malformedTrace(m_malformed, reason);
}

} // namespace ns3
