// SPDX-License-Identifier: MIT
#include "real-cpu.h"

#include "model/codec/format.h"
#include "private-namespaces.h"

#include "ns3/simulator.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <stdexcept>
#include <string>
#include <sys/socket.h>
#include <unistd.h>
#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RealCpu);

TypeId
RealCpu::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::RealCpu")
            .SetParent<NodeCpu>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<RealCpu>()
            .AddTraceSource("Turn",
                            "A host without a fault got the processor, after this wait",
                            MakeTraceSourceAccessor(&RealCpu::m_turnTrace),
                            "ns3::Time::TracedCallback");
    return tid;
}

RealCpu::RealCpu()
{
    m_mayRunAtOnce = false;
}

RealCpu::~RealCpu() = default;

void
RealCpu::Boot(uint32_t node, const RealHost& host)
{
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
    {
        throw std::runtime_error(std::string("socketpair: ") + std::strerror(errno));
    }
    m_pulse = Descriptor(ends[0]);
    const Descriptor theirs(ends[1]);
    m_node = node;
    m_group = host.Start({"cat"}, {theirs.Get(), theirs.Get()}); // sends back whatever it gets
    if (!m_quota && CpuQuota::IsGranted())
    {
        m_quota = std::make_unique<CpuQuota>(Format("neural-consensus-{}-{}", NameOfRun(), node));
    }
    if (m_quota)
    {
        m_quota->Add(m_group);
        m_quota->Set(1 / m_factor);
    }
}

void
RealCpu::Run(const RealHost& host,
             const std::vector<std::string>& command,
             const std::vector<int>& descriptors)
{
    const pid_t process = host.Start(command, descriptors, m_group);
    if (m_quota)
    {
        m_quota->Add(process); // before it starts others
    }
}

void
RealCpu::Listen()
{
    m_turns = std::make_unique<DescriptorReader>(m_pulse.Get(),
                                                 m_node,
                                                 [this, life = m_life](const std::string&) {
                                                     if (life == m_life)
                                                     {
                                                         OnTurn();
                                                     }
                                                 });
}

RealVitals&
RealCpu::Vitals()
{
    return m_vitals;
}

void
RealCpu::PauseFor(Time span)
{
    NodeCpu::PauseFor(span);
    if (m_group == 0)
    {
        return;
    }
    kill(-m_group, SIGSTOP);
    m_pausedUntil = std::max(m_pausedUntil, Simulator::Now() + span);
    m_continue.Cancel();
    m_continue = Simulator::Schedule(m_pausedUntil - Simulator::Now(), &RealCpu::Continue, this);
}

void
RealCpu::Continue()
{
    kill(-m_group, SIGCONT);
}

void
RealCpu::SetSlowdown(double factor, Time)
{
    m_factor = factor;
    if (m_quota)
    {
        m_quota->Set(1 / m_factor);
    }
}

void
RealCpu::Halt()
{
    NodeCpu::Halt();
    ++m_life;
    m_continue.Cancel();
    m_pausedUntil = Time(0);
    if (m_group != 0)
    {
        kill(-m_group, SIGKILL);
        m_group = 0;
    }
    m_turns.reset();
    m_vitals.Forget();
    m_pulse = Descriptor();
    m_waiting.clear();
    m_isAsked = false;
}

void
RealCpu::DoDispose()
{
    Halt();
    NodeCpu::DoDispose();
}

void
RealCpu::Enqueue(std::function<void()> work)
{
    m_waiting.push_back(std::move(work));
    if (!m_isAsked)
    {
        Ask();
    }
}

void
RealCpu::Ask()
{
    m_isAsked = true;
    m_askedAt = Simulator::Now();
    [[maybe_unused]] const ssize_t written = write(m_pulse.Get(), ".", 1);
}

void
RealCpu::OnTurn()
{
    if (m_factor == 1 && m_pausedUntil < m_askedAt)
    {
        m_turnTrace(Simulator::Now() - m_askedAt);
    }
    m_vitals.OnTurn(Simulator::Now() - m_askedAt, m_waiting.size());
    const uint64_t life = m_life;
    for (const auto& work : std::exchange(m_waiting, {}))
    {
        if (life != m_life)
        {
            return; // the host died of it
        }
        work();
    }
    m_isAsked = false;
    if (!m_waiting.empty())
    {
        Ask();
    }
}

} // namespace ns3
