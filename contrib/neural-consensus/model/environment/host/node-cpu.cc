#include "node-cpu.h"

#include "ns3/abort.h"
#include "ns3/node.h"
#include "ns3/simulator.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(NodeCpu);

TypeId
NodeCpu::GetTypeId()
{
    static TypeId tid = TypeId("ns3::NodeCpu")
                            .SetParent<Object>()
                            .SetGroupName("NeuralConsensus")
                            .AddConstructor<NodeCpu>()
                            .AddAttribute("MessageCost",
                                          "Time that a healthy processor needs for one message",
                                          TimeValue(Time(0)),
                                          MakeTimeAccessor(&NodeCpu::m_messageCost),
                                          MakeTimeChecker(Time(0)));
    return tid;
}

NodeCpu::NodeCpu()
    : m_schedule(CreateObject<ExponentialRandomVariable>())
{
}

NodeCpu::~NodeCpu() = default;

Ptr<NodeCpu>
NodeCpu::Of(Ptr<Node> node)
{
    Ptr<NodeCpu> cpu = node->GetObject<NodeCpu>();
    if (!cpu)
    {
        cpu = CreateObject<NodeCpu>();
        node->AggregateObject(cpu);
    }
    return cpu;
}

void
NodeCpu::Spend(Time span)
{
    NS_ABORT_MSG_IF(span.IsStrictlyNegative(), "work takes at least 0 s, not " << span);
    if (!span.IsZero() && !m_halted)
    {
        m_load += span;
        m_queue.Submit(Time(0), Seconds(span.GetSeconds() * m_factor), []() {});
    }
}

void
NodeCpu::SetSlowdown(double factor, Time meanSchedulingLatency)
{
    NS_ABORT_MSG_IF(!(factor >= 1), "a CPU slowdown is at least 1, not " << factor);
    NS_ABORT_MSG_IF(meanSchedulingLatency.IsStrictlyNegative(),
                    "a scheduling latency is at least 0, not " << meanSchedulingLatency);
    if (factor != m_factor)
    {
        m_queue.ScaleCosts(factor / m_factor);
        m_factor = factor;
    }
    if (meanSchedulingLatency == m_latencyMean)
    {
        return;
    }
    m_latencyMean = meanSchedulingLatency;
    if (m_turn > Simulator::Now())
    {
        DrawTurn(); // as good as the old one: such waits have no memory
        m_queue.MakeReady(m_turn);
    }
}

void
NodeCpu::DrawTurn()
{
    m_turn = Simulator::Now();
    if (m_latencyMean.IsStrictlyPositive())
    {
        m_turn += Seconds(m_schedule->GetValue(m_latencyMean.GetSeconds(), 0));
    }
}

void
NodeCpu::PauseFor(Time span)
{
    NS_ABORT_MSG_IF(span.IsStrictlyNegative(), "a pause lasts at least 0 s, not " << span);
    if (!m_halted)
    {
        m_queue.StallFor(span);
    }
}

bool
NodeCpu::IsPaused() const
{
    return m_queue.IsStalled();
}

void
NodeCpu::Halt()
{
    m_halted = true;
    m_queue.Clear();
}

void
NodeCpu::Resume()
{
    m_halted = false;
}

bool
NodeCpu::IsHalted() const
{
    return m_halted;
}

std::size_t
NodeCpu::GetBacklog() const
{
    return m_queue.Size();
}

const NodeServiceQueue&
NodeCpu::GetQueue() const
{
    return m_queue;
}

Time
NodeCpu::GetLoad() const
{
    return m_load;
}

int64_t
NodeCpu::AssignStreams(int64_t stream)
{
    m_schedule->SetStream(stream);
    return 1;
}

void
NodeCpu::DoDispose()
{
    m_halted = true;
    m_queue.Clear();
    m_schedule = nullptr;
    Object::DoDispose();
}

bool
NodeCpu::RunsAtOnce() const
{
    return m_mayRunAtOnce && !m_halted && m_messageCost.IsZero() && m_latencyMean.IsZero() &&
           m_queue.IsFree();
}

void
NodeCpu::Enqueue(std::function<void()> work)
{
    if (m_turn < Simulator::Now())
    {
        DrawTurn();
    }
    m_load += m_messageCost;
    m_queue.Submit(m_turn - Simulator::Now(),
                   Seconds(m_messageCost.GetSeconds() * m_factor),
                   std::move(work));
}

} // namespace ns3
