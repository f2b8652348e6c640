// SPDX-License-Identifier: MIT
#include "election-adviser.h"

#include "model/detector/neural/forecast-factory.h"
#include "model/detector/observer/heap-section.h"
#include "model/environment/host/host-stalls.h"
#include "model/environment/host/nanos.h"

#include "ns3/abort.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/log.h"
#include "ns3/neural-failure-detector.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"
#include "ns3/node.h"
#include "ns3/raft-application.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace ns3
{

using detection::FailureClass;

NS_LOG_COMPONENT_DEFINE("ElectionAdviser");

namespace
{

/** A ranking asks the forecast of each peer, so it is not made in each period. */
constexpr Nanos RANKING_LASTS = std::chrono::seconds(1);

/** So many heartbeats tell a peer that the operator has chosen it, since some may be lost. */
constexpr int PERIODS_OF_A_CHOICE = 8;

/** @return the parts of an opinion that a server acts on */
auto
ActedOn(const detection::Opinion& opinion)
{
    return std::make_tuple(opinion.suspected,
                           opinion.failureClass.value_or(FailureClass::HEALTHY),
                           opinion.standsOut,
                           opinion.overdue);
}

} // namespace

/** Carries a leadership::Fitness with each heartbeat. */
class ElectionAdviser::Section : public HeartbeatSection
{
  public:
    explicit Section(ElectionAdviser& adviser)
        : m_adviser(adviser)
    {
    }

    Id GetId() const override
    {
        return FITNESS;
    }

    void Write(uint32_t to, std::string& out) override
    {
        if (m_adviser.m_up)
        {
            leadership::ClusterEstimate& estimate = *m_adviser.m_estimate;
            leadership::Fitness fitness = estimate.Own().fitness;
            if (m_adviser.Watches(to))
            {
                fitness.report = estimate.Peer(to).report;
            }
            else
            {
                estimate.NoteUnwatchedPeer();
            }
            fitness.isChosen = m_adviser.OperatorsChoice() == to;
            fitness.Write(out);
        }
    }

    bool Read(const detection::PeerArrival& heartbeat, std::string_view bytes) override
    {
        const auto fitness = leadership::Fitness::Read(bytes);
        if (fitness && m_adviser.m_up && m_adviser.Watches(heartbeat.peer))
        {
            m_adviser.m_estimate->Peer(heartbeat.peer).SetFitness(*fitness);
        }
        if (fitness && m_adviser.m_up && fitness->isChosen)
        {
            m_adviser.m_hold.Begin(heartbeat.arrived);
        }
        return fitness.has_value();
    }

  private:
    ElectionAdviser& m_adviser;
};

ElectionAdviser::ElectionAdviser()
    : SuspicionSource("none"),
      m_transfer([this](uint32_t successor, raft::TransferCause cause) {
          const auto server = FindRaft();
          return server && server->AdviseTransfer(successor, cause);
      })
{
}

ElectionAdviser::~ElectionAdviser() = default;

void
ElectionAdviser::Install(Ptr<Node> node, NeuralFailureDetector& detector)
{
    m_detector = &detector;
    m_label = detector.Label();
    detector.Listen([this](uint32_t peer, const detection::Opinion&) { Review(peer); });
    Install(node, Basis::NOTHING);
}

void
ElectionAdviser::Install(Ptr<Node> node, Basis basis)
{
    m_basis = basis;
    m_label = basis == Basis::HEAP ? "heap" : m_label;
    m_monitor = FindApplication<HeartbeatMonitor>(node);
    NS_ABORT_MSG_IF(!m_monitor, "node " << node->GetId() << " needs a HeartbeatMonitor");
    m_clock = NodeClock::Of(node);
    m_cpu = NodeCpu::Of(node);
    m_disk = NodeDisk::Of(node);
    node->AggregateObject(this);
    m_monitor->AddSection(std::make_shared<Section>(*this));
    if (basis == Basis::HEAP && !m_monitor->HasSection(HeartbeatSection::HEAP))
    {
        m_monitor->AddSection(std::make_shared<HeapSection>(node->GetObject<HostStalls>()));
    }
    if (m_monitor->HasSection(HeartbeatSection::HEAP))
    {
        m_stalls = node->GetObject<HostStalls>();
    }
    m_monitor->TraceConnectWithoutContext("Liveness",
                                          MakeCallback(&ElectionAdviser::OnLiveness, this));
    m_monitor->TraceConnectWithoutContext("Arrival",
                                          MakeCallback(&ElectionAdviser::OnArrival, this));
    m_disk->TraceConnectWithoutContext("Written", MakeCallback(&ElectionAdviser::OnWritten, this));
    OnLiveness(0, m_monitor->IsUp());
}

void
ElectionAdviser::TransferBy(Transfer transfer)
{
    m_transfer = std::move(transfer);
}

void
ElectionAdviser::DoDispose()
{
    OnLiveness(0, false);
    m_detector = nullptr;
    m_monitor = nullptr;
    m_clock = nullptr;
    m_cpu = nullptr;
    m_disk = nullptr;
    m_stalls = nullptr;
    Object::DoDispose();
}

void
ElectionAdviser::OnLiveness(uint32_t /* host */, bool up)
{
    ++m_life;
    m_up = up;
    m_tick.Cancel();
    for (auto& [peer, wait] : m_waits)
    {
        wait.timer.Cancel();
    }
    m_rankedAt.reset();
    m_hold = {};
    m_waits.clear(); // the server forgets its opinions in a crash, too
    if (!up)
    {
        return;
    }
    if (!m_estimate)
    {
        const std::string model = m_detector ? m_detector->GetSettings().forecast : "";
        m_estimate.emplace(MakeSettings(),
                           model.empty() ? nullptr : neural::ForecasterOf(model),
                           model.empty() ? nullptr : m_detector->GetPaths());
        m_patience.emplace(*m_estimate);
    }
    m_estimate->Start(m_clock->Monotonic());
    for (const uint32_t peer : m_monitor->GetWatched())
    {
        m_estimate->Peer(peer); // also one that never answers counts for the majority
    }
    m_due = m_diskMoved = Simulator::Now();
    AwaitTick();
}

bool
ElectionAdviser::Watches(uint32_t peer) const
{
    return m_estimate->Peers().contains(peer);
}

void
ElectionAdviser::OnArrival(const detection::PeerArrival& arrival)
{
    if (!m_up)
    {
        return;
    }
    detection::PeerArrival delivered = arrival; // a pause of the own host is none of the peer
    delivered.arrived -= arrival.waited;
    delivered.status.coordinator = arrival.status.coordinator && MayLead(arrival);
    Wait& wait = m_waits[arrival.peer];
    ++wait.arrivals;
    wait.patience = m_patience->OnMessage(delivered);
    wait.isOverdue = false;
    wait.isTolerated = wait.patience.toleratedUntil.has_value();
    AwaitPatience(arrival.peer);
    Review(arrival.peer);
}

/** Sets a timer for the next moment of a peer's Patience that has not come yet. */
void
ElectionAdviser::AwaitPatience(uint32_t peer)
{
    Wait& wait = m_waits[peer];
    wait.timer.Cancel();
    const Nanos deadline =
        std::min(wait.isOverdue ? Nanos::max() : wait.patience.overdueAt.value_or(Nanos::max()),
                 wait.isTolerated ? *wait.patience.toleratedUntil : Nanos::max());
    if (deadline == Nanos::max() || !m_detector)
    {
        return;
    }
    // After a pause of the own host, the messages that came meanwhile are read first.
    const auto conclude = [this, peer, deadline, arrivals = wait.arrivals, life = m_life] {
        if (life == m_life && arrivals == m_waits[peer].arrivals)
        {
            Wait& ended = m_waits[peer];
            ended.isOverdue = ended.patience.overdueAt.value_or(Nanos::max()) <= deadline;
            ended.isTolerated = ended.patience.toleratedUntil.value_or(deadline) > deadline;
            AwaitPatience(peer);
            Review(peer);
        }
    };
    wait.timer = Simulator::Schedule(m_clock->UntilMonotonic(deadline),
                                     [this, conclude] { m_cpu->ExecuteLast(conclude); });
}

/** Tells the server of a peer, if something has changed that it acts on. */
void
ElectionAdviser::Review(uint32_t peer)
{
    if (!m_up)
    {
        return;
    }
    if (m_detector)
    {
        leadership::ServerRecord& record = m_estimate->Peer(peer);
        const std::optional<NeuralVerdict> verdict = m_detector->GetVerdict(peer);
        // This alarm adds only cases with bad disks on most servers, where no leader is better.
        const bool counts = verdict && verdict->reason != neural::ReportReason::DISK_ALARM;
        record.report = counts ? verdict->failureClass : FailureClass::HEALTHY;
    }
    const detection::Opinion opinion = OpinionOf(peer);
    if (ActedOn(opinion) != ActedOn(std::exchange(m_waits[peer].announced, opinion)))
    {
        NS_LOG_INFO("At time "
                    << Simulator::Now().As(Time::S) << " server " << m_monitor->GetHostId()
                    << " tells Raft of server " << peer << ": "
                    << (opinion.suspected ? "it is suspected"
                        : m_estimate->IsFailedLeader(m_estimate->Peer(peer), m_clock->Monotonic())
                            ? "clients lose far more under it than under an earlier leader"
                        : opinion.overdue ? "an election costs less than waiting for it"
                                          : "it is not suspected, or may only pause")
                    << ", class " << detection::FailureClassName(m_estimate->Peer(peer).report));
        Announce(peer, opinion);
    }
}

detection::Opinion
ElectionAdviser::OpinionOf(uint32_t server) const
{
    if (!m_up)
    {
        return {};
    }
    const leadership::ClusterEstimate& estimate = *m_estimate;
    detection::Opinion opinion = m_detector ? m_detector->OpinionOf(server) : detection::Opinion{};
    const auto wait = m_waits.find(server);
    const auto record = estimate.Peers().find(server);
    opinion.overdue = record != estimate.Peers().end() &&
                      estimate.IsFailedLeader(record->second, m_clock->Monotonic());
    if (!m_detector || wait == m_waits.end() || record == estimate.Peers().end())
    {
        return opinion;
    }
    const leadership::ServerRecord& peer = record->second;
    if (peer.report == FailureClass::SLOW || peer.report == FailureClass::PRE_FAILURE)
    {
        // A leader learns of such reports with the heartbeats, and decides by its own estimate.
        opinion.standsOut = !peer.Leads() && estimate.StandsOut(peer, m_clock->Monotonic());
    }
    opinion.suspected = opinion.suspected && !wait->second.isTolerated;
    opinion.overdue = opinion.overdue || wait->second.isOverdue ||
                      estimate.IsStuckLeader(peer, m_clock->Monotonic());
    if (opinion.overdue || (opinion.suspected && wait->second.patience.toleratedUntil))
    {
        opinion.round = estimate.Round(); // the wait has been long enough already
    }
    return opinion;
}

/** As for heartbeats, a pause delays one tick and does not pile them up. */
void
ElectionAdviser::AwaitTick()
{
    const Time now = Simulator::Now();
    const Time period = m_clock->ToSimulated(ToNanos(m_monitor->GetInterval()));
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
    // While the own host paused, the disk was not seen to hang.
    m_diskMoved = std::min(m_diskMoved + (Simulator::Now() - m_due), Simulator::Now());
    AwaitTick();
    MarkVoters();
    const Nanos now = m_clock->Monotonic();
    m_patience->OnPause(now, m_estimate->OnTimer(now, ReadOwnHost()));
    RecordOutcomes(now);
    ReviewSuccessors(now);
    ReviewHold(now);
    if (m_estimate->Own().Leads())
    {
        ConsiderTransfer(now);
    }
}

void
ElectionAdviser::ReviewSuccessors(Nanos now)
{
    const leadership::ClusterEstimate& estimate = *m_estimate;
    if (!estimate.Own().Leads() || !estimate.GetSettings().namesSuccessors)
    {
        m_rankedAt.reset();
    }
    else if (!m_rankedAt || now - *m_rankedAt >= RANKING_LASTS)
    {
        m_rankedAt = now;
        m_ranking = leadership::RankSuccessors(estimate, m_ranking, now);
        FindRaft()->PreferSuccessors(m_ranking);
    }
}

/** @return the server that the operator has asked this one to transfer to in the last periods, or 0
 */
uint32_t
ElectionAdviser::OperatorsChoice() const
{
    const auto server = FindRaft();
    return server ? server->GetOperatorsChoice(PERIODS_OF_A_CHOICE * m_monitor->GetInterval()) : 0;
}

void
ElectionAdviser::ReviewHold(Nanos now)
{
    if (OperatorsChoice() == m_monitor->GetHostId())
    {
        m_hold.Begin(now);
    }
    if (const char* end = m_hold.Review(*m_estimate, now); end && !m_operatorHold.IsZero())
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S)
                               << " the operator's choice of server " << m_monitor->GetHostId()
                               << " ends: " << end);
    }
}

void
ElectionAdviser::ConsiderTransfer(Nanos now)
{
    const leadership::ClusterEstimate& estimate = *m_estimate;
    const leadership::Advice advice =
        m_hold.Holds()           ? leadership::Advice{{}, "the operator has chosen this leader"}
        : m_basis == Basis::HEAP ? leadership::AdviseByHeap(estimate, now)
                                 : leadership::AdviseTransfer(estimate, now);
    if (std::exchange(m_loggedReason, advice.reason) != advice.reason)
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " server "
                               << m_monitor->GetHostId()
                               << (advice.successors.empty() ? " should stay" : " should transfer")
                               << " at a loss of " << estimate.OwnLoss(now).Total() << ": "
                               << advice.reason);
    }
    for (const uint32_t successor : advice.successors)
    {
        if (m_transfer(successor, advice.cause))
        {
            return;
        }
    }
}

} // namespace ns3
