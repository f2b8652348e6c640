// SPDX-License-Identifier: MIT
#include "lateness-watch.h"

#include "ns3/node-cpu.h"
#include "ns3/realtime-simulator-impl.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{

namespace
{

std::vector<Time>
Sorted(std::vector<Time> times)
{
    std::ranges::sort(times);
    return times;
}

} // namespace

LatenessWatch::LatenessWatch(const NodeContainer& hosts)
{
    for (auto host = hosts.Begin(); host != hosts.End(); ++host)
    {
        NodeCpu::Of(*host)->TraceConnectWithoutContext("Turn",
                                                       MakeCallback(&LatenessWatch::OnTurn, this));
    }
    m_next = Simulator::Schedule(Time(0), &LatenessWatch::Measure, this);
}

LatenessWatch::~LatenessWatch()
{
    m_next.Cancel();
}

std::vector<Time>
LatenessWatch::OfSimulator() const
{
    return Sorted(m_measured);
}

std::vector<Time>
LatenessWatch::OfHosts() const
{
    return Sorted(m_turns);
}

std::chrono::system_clock::time_point
LatenessWatch::Began() const
{
    return m_began;
}

void
LatenessWatch::OnTurn(Time took)
{
    m_turns.push_back(took);
}

void
LatenessWatch::Measure()
{
    const auto simulator = DynamicCast<RealtimeSimulatorImpl>(Simulator::GetImplementation());
    const Time now = simulator->RealtimeNow();
    if (m_measured.empty())
    {
        m_began =
            std::chrono::system_clock::now() - std::chrono::microseconds(now.GetMicroSeconds());
    }
    m_measured.push_back(now - Simulator::Now());
    m_next = Simulator::Schedule(MilliSeconds(5), &LatenessWatch::Measure, this);
}

} // namespace ns3
