// SPDX-License-Identifier: MIT
#include "idle-server.h"

#include "model/codec/format.h"
#include "model/environment/net/host-id.h"

#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <stdexcept>
#include <utility>

namespace ns3
{

TypeId
IdleServer::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::IdleServer").SetParent<ConsensusServer>().SetGroupName("NeuralConsensus");
    return tid;
}

Ptr<IdleServer>
IdleServer::Install(Ptr<Node> node)
{
    auto server = CreateObject<IdleServer>();
    server->m_id = HostIdOf(node);
    node->AddApplication(server);
    return server;
}

void
IdleServer::FollowApplications()
{
    std::vector<const Application*> others;
    for (uint32_t i = 0; i < GetNode()->GetNApplications(); ++i)
    {
        const Ptr<Application> application = GetNode()->GetApplication(i);
        if (PeekPointer(application) != this)
        {
            (DynamicCast<HostProcess>(application) ? m_followed : others)
                .push_back(PeekPointer(application));
        }
    }
    if (m_followed.empty())
    {
        m_followed = others;
    }
}

/** The times of other applications count from their own installation, so only those of 0 s fit. */
void
IdleServer::DoInitialize()
{
    for (uint32_t i = 0; i < GetNode()->GetNApplications(); ++i)
    {
        const auto server = DynamicCast<ConsensusServer>(GetNode()->GetApplication(i));
        if (server && server != this)
        {
            throw std::invalid_argument(Format(
                "node {} has got its server too late: expected it before ConsensusResultsHelper",
                GetNode()->GetId()));
        }
    }
    if (!m_followed.empty() && Simulator::Now().IsZero())
    {
        m_startTime = Time::Max();
        bool allStop = true;
        for (const Application* application : m_followed)
        {
            TimeValue start;
            TimeValue stop;
            application->GetAttributeFailSafe("StartTime", start);
            application->GetAttributeFailSafe("StopTime", stop);
            m_startTime = Min(m_startTime, start.Get());
            allStop = allStop && !stop.Get().IsZero();
            m_stopTime = allStop ? Max(m_stopTime, stop.Get()) : Time(0);
        }
    }
    ConsensusServer::DoInitialize();
}

void
IdleServer::StartApplication()
{
    m_hasStarted = true;
    Restart();
}

uint32_t
IdleServer::GetServerId() const
{
    return m_id;
}

ConsensusProgress
IdleServer::Progress() const
{
    return {};
}

bool
IdleServer::HandOver(uint32_t /* to */)
{
    return false;
}

void
IdleServer::Crash()
{
    if (std::exchange(m_isUp, false))
    {
        m_lifeTrace(m_id, false);
    }
}

void
IdleServer::Restart()
{
    if (!m_isUp && m_hasStarted && !IsStopped() && !NodeCpu::Of(GetNode())->IsHalted())
    {
        m_isUp = true;
        m_lifeTrace(m_id, true);
        m_standingTrace(m_id, {"up", 0, false});
    }
}

bool
IdleServer::IsUp() const
{
    return m_isUp;
}

} // namespace ns3
