// SPDX-License-Identifier: MIT
#include "election-adviser.h"

#include "model/host/host-stalls.h"
#include "model/host/nanos.h"
#include "model/neural/forecast-factory.h"
#include "neural-observer.h"

#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/node.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{

ElectionAdviser::ElectionAdviser(Ptr<NeuralObserver> observer,
                                 const std::string& model,
                                 detection::SuspicionSource::Transfer transfer,
                                 std::function<void(uint32_t peer)> onChange)
    : m_observer(observer),
      m_clock(observer->GetClock()),
      m_cpu(NodeCpu::Of(observer->GetObject<Node>())),
      m_disk(NodeDisk::Of(observer->GetObject<Node>())),
      m_advice(neural::ForecasterOf(model), ToNanos(observer->GetHeartbeatInterval())),
      m_transfer(std::move(transfer)),
      m_onChange(std::move(onChange))
{
    if (observer->GetProfile() == neural::Profile::VITALS)
    {
        m_stalls = observer->GetObject<HostStalls>();
    }
}

ElectionAdviser::~ElectionAdviser()
{
    SetUp(false);
}

void
ElectionAdviser::SetUp(bool up)
{
    ++m_life;
    m_tick.Cancel();
    for (auto& [peer, wait] : m_waits)
    {
        wait.timer.Cancel();
    }
    m_waits.clear();
    if (up)
    {
        m_advice.Restart();
        m_due = Simulator::Now();
        AwaitTick();
    }
}

/** As for heartbeats, a pause delays one tick and does not pile them up. */
void
ElectionAdviser::AwaitTick()
{
    const Time now = Simulator::Now();
    const Time period = m_clock->ToSimulated(ToNanos(m_observer->GetHeartbeatInterval()));
    m_due = (m_due + period < now ? now : m_due) + period;
    m_tick = Simulator::Schedule(m_due - now, [this] {
        m_cpu->ExecuteLast([this, life = m_life] {
            if (life == m_life)
            {
                OnTick();
            }
        });
    });
}

void
ElectionAdviser::OnTick()
{
    AwaitTick();
    const detection::Nanos now = m_clock->Monotonic();
    const bool leads = m_observer->GetStatus().coordinator;
    m_advice.OnTimer(now,
                     m_stalls ? m_stalls->ReadHeap() : std::nullopt,
                     ToNanos(m_disk->UsualLatency()),
                     leads);
    if (!leads)
    {
        return;
    }
    for (const uint32_t heir : m_advice.Heirs(now))
    {
        if (m_transfer(heir))
        {
            m_advice.OnTransfer(heir, now);
            return;
        }
    }
}

void
ElectionAdviser::OnArrival(const detection::PeerArrival& arrival)
{
    m_advice.OnArrival(arrival);
    const uint32_t peer = arrival.peer;
    Wait& wait = m_waits[peer];
    ++wait.arrivals;
    wait.timer.Cancel();
    if (const auto overdue = m_advice.OverdueAt(peer))
    {
        // After a pause of the own host, the heartbeats that came meanwhile are read first.
        const auto conclude = [this, peer, arrivals = wait.arrivals, life = m_life] {
            if (life == m_life && arrivals == m_waits[peer].arrivals)
            {
                SetOverdue(peer, true);
            }
        };
        wait.timer = Simulator::Schedule(m_clock->UntilMonotonic(*overdue),
                                         [this, conclude] { m_cpu->ExecuteLast(conclude); });
    }
    SetOverdue(peer, false);
}

void
ElectionAdviser::SetOverdue(uint32_t peer, bool isOverdue)
{
    if (std::exchange(m_waits[peer].isOverdue, isOverdue) != isOverdue)
    {
        m_onChange(peer);
    }
}

void
ElectionAdviser::Complete(uint32_t peer, detection::Opinion& opinion) const
{
    const auto wait = m_waits.find(peer);
    opinion.overdue = wait != m_waits.end() && wait->second.isOverdue;
    opinion.round = m_advice.RoundFor(peer);
}

} // namespace ns3
