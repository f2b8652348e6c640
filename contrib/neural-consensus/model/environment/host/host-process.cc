#include "host-process.h"

#include "ns3/simulator.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(HostProcess);

TypeId
HostProcess::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::HostProcess")
            .SetParent<Application>()
            .SetGroupName("NeuralConsensus")
            .AddTraceSource("Stopped",
                            "The application has ended for good, as at its stop time.",
                            MakeTraceSourceAccessor(&HostProcess::m_stoppedTrace),
                            "ns3::HostProcess::StoppedCallback");
    return tid;
}

void
HostProcess::Stop()
{
    if (!m_stopped)
    {
        m_stopped = true;
        Crash();
        m_stoppedTrace();
    }
}

void
HostProcess::StartWith(Ptr<const HostProcess> other)
{
    m_startsWith = PeekPointer(other);
}

void
HostProcess::DoInitialize()
{
    if (m_startsWith && m_startTime.IsZero() && Simulator::Now().IsZero())
    {
        m_startTime = m_startsWith->m_startTime;
    }
    Application::DoInitialize();
}

bool
HostProcess::IsStopped() const
{
    return m_stopped;
}

void
HostProcess::StopApplication()
{
    Stop();
}

void
HostProcess::SetInterceptors(const std::vector<std::shared_ptr<MessageInterceptor>>&)
{
}

} // namespace ns3
