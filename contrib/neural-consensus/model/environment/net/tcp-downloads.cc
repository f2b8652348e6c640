// SPDX-License-Identifier: MIT
#include "tcp-downloads.h"

#include "tcp-settings.h"

#include "ns3/inet-socket-address.h"
#include "ns3/node.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/tcp-socket-factory.h"

#include <algorithm>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(TcpDownloads);

namespace
{

void
FillSendBuffer(Ptr<Socket> socket, uint32_t /* room */)
{
    if (const uint32_t room = socket->GetTxAvailable(); room > 0)
    {
        socket->Send(Create<Packet>(room));
    }
}

void
OnConnected(Ptr<Socket> socket)
{
    FillSendBuffer(socket, 0);
}

void
DiscardReceived(Ptr<Socket> socket)
{
    while (socket->GetRxAvailable() > 0)
    {
        socket->Recv();
    }
}

void
OnAccepted(Ptr<Socket> socket, const Address& /* from */)
{
    socket->SetRecvCallback(MakeCallback(&DiscardReceived));
}

} // namespace

TypeId
TcpDownloads::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::TcpDownloads").SetParent<Application>().SetGroupName("NeuralConsensus");
    return tid;
}

TcpDownloads::TcpDownloads(const Settings& settings)
    : m_settings(settings),
      m_random(CreateObject<ExponentialRandomVariable>())
{
    m_random->SetStream(settings.stream);
}

void
TcpDownloads::DoDispose()
{
    m_listener = nullptr;
    m_settings.receiver = nullptr;
    Application::DoDispose();
}

void
TcpDownloads::StartApplication()
{
    m_listener = Socket::CreateSocket(m_settings.receiver, TcpSocketFactory::GetTypeId());
    ConfigureTcp(m_listener, {true, 0, m_settings.windowBytes, 0});
    m_listener->Bind(InetSocketAddress(Ipv4Address::GetAny(), PORT));
    m_listener->Listen();
    m_listener->SetAcceptCallback(MakeNullCallback<bool, Ptr<Socket>, const Address&>(),
                                  MakeCallback(&OnAccepted));
    ScheduleDownload();
}

void
TcpDownloads::ScheduleDownload()
{
    constexpr double LONGEST_SECONDS = 1e9; // a tiny mean number would overflow a Time
    const double gap = m_random->GetValue(MEAN_SECONDS / m_settings.meanNumber, 0);
    Simulator::Schedule(Seconds(std::min(LONGEST_SECONDS, gap)),
                        &TcpDownloads::BeginDownload,
                        this);
}

void
TcpDownloads::BeginDownload()
{
    const Ptr<Socket> socket = Socket::CreateSocket(GetNode(), TcpSocketFactory::GetTypeId());
    ConfigureTcp(socket, {false, m_settings.windowBytes, 0, 0});
    socket->SetConnectCallback(MakeCallback(&OnConnected), MakeNullCallback<void, Ptr<Socket>>());
    socket->SetSendCallback(MakeCallback(&FillSendBuffer));
    socket->Bind();
    socket->Connect(InetSocketAddress(m_settings.address, PORT));
    // Close() would send the buffer first, so downloads would pile up on a slow link. This way the
    // receiver's next acknowledgement is answered with a reset.
    Simulator::Schedule(Seconds(m_random->GetValue(MEAN_SECONDS, 0)), &ForgetTcp, socket);
    ScheduleDownload();
}

} // namespace ns3
