// SPDX-License-Identifier: MIT
#include "host-stalls.h"

#include "nanos.h"
#include "node-cpu.h"

#include "ns3/node.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(HostStalls);

TypeId
HostStalls::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::HostStalls").SetParent<Object>().SetGroupName("NeuralConsensus");
    return tid;
}

HostStalls::HostStalls() = default;

HostStalls::~HostStalls() = default;

void
HostStalls::Install(Ptr<Node> node, std::shared_ptr<const stalls::HostLife> life, Nanos offset)
{
    const auto made = CreateObject<HostStalls>();
    made->m_cpu = NodeCpu::Of(node);
    made->m_life = std::move(life);
    made->m_offset = offset;
    node->AggregateObject(made);
    made->Await(ToNanos(Simulator::Now()));
}

std::optional<stalls::Pause>
HostStalls::NextPause(Nanos time) const
{
    auto pause = m_life->NextPause(time + m_offset);
    if (pause)
    {
        pause->start -= m_offset;
    }
    return pause;
}

std::optional<stalls::HeapReading>
HostStalls::ReadHeap() const
{
    return m_life->HeapAt(ToNanos(Simulator::Now()) + m_offset);
}

void
HostStalls::Await(Nanos from)
{
    if (const auto pause = NextPause(from))
    {
        m_next = Simulator::Schedule(ToTime(pause->start) - Simulator::Now(), [this, pause] {
            m_cpu->PauseFor(ToTime(pause->length));
            Await(pause->start + Nanos(1));
        });
    }
}

void
HostStalls::DoDispose()
{
    m_next.Cancel();
    m_cpu = nullptr;
    Object::DoDispose();
}

} // namespace ns3
