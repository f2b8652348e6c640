// SPDX-License-Identifier: MIT
// Costs and losses are in periods.
#include "leader-advice.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

namespace ns3::forecast
{

namespace
{

/** Clients hardly notice a pause that makes a heartbeat less late, in periods and in time. */
constexpr float NOTICED = 0.25F;
constexpr Nanos LEAST_NOTICED = std::chrono::milliseconds(25);

/** An election takes a pre-vote, a vote and a first entry; clients then have to find the leader. */
constexpr double ELECTION_ROUNDS = 4;
constexpr double FINDING_THE_LEADER = 2; //!< times the lateness that is noticed

/** A transfer takes a message to the heir, a vote and a first entry, and is never quite free. */
constexpr double TRANSFER_ROUNDS = 3;
constexpr double LEAST_TRANSFER_COST = 0.05;

/** A forecast is taken to hold for so many periods. */
constexpr double HORIZON = 20;

/** An heir expects at most this share of the leader's loss. */
constexpr double CLEARLY_BETTER = 0.25;

constexpr int LONGEST_BACK_OFF = 15;

} // namespace

LeaderAdvice::LeaderAdvice(std::shared_ptr<Forecaster> forecaster, Nanos period)
    : m_forecaster(std::move(forecaster)),
      m_period(period),
      m_noticed(std::max(NOTICED, Ratio(LEAST_NOTICED, period))),
      m_own(period)
{
}

void
LeaderAdvice::Restart()
{
    m_own.last.reset();
    m_heir.reset();
    for (auto& [id, peer] : m_peers)
    {
        peer.last.reset();
        peer.overdue.reset();
        peer.order = {};
    }
}

void
LeaderAdvice::OnArrival(const detection::PeerArrival& arrival)
{
    Host& peer = m_peers.try_emplace(arrival.peer, m_period).first->second;
    detection::PeerArrival delivered = arrival; // a pause of the own host is none of the peer
    delivered.arrived -= arrival.waited;
    if (arrival.kind == detection::PeerArrival::Kind::REPLY)
    {
        // Near the median, since answers that a pause held up say nothing of the network.
        const Nanos took = std::max(arrival.roundTrip - arrival.waited, Nanos(0));
        const Nanos usual = peer.roundTrip.value_or(took);
        peer.roundTrip = usual + (std::min(took, 2 * usual + Nanos(1000)) - usual) / 8;
        if (peer.last && delivered.arrived > peer.last->arrived + m_period)
        {
            peer.overdue.reset(); // its host runs, so its heartbeat is lost or held up
        }
        return;
    }
    const auto order = peer.order.Take(arrival);
    if (order == detection::HeartbeatOrder::Verdict::RESTART)
    {
        peer.last.reset();
    }
    if (order == detection::HeartbeatOrder::Verdict::LATE)
    {
        return;
    }
    if (peer.last && peer.overdue && delivered.arrived > *peer.overdue)
    {
        // Giving up on the leader has helped if an election could end before the pause did.
        const bool hasHelped = Ratio(delivered.arrived - *peer.overdue, m_period) > ElectionCost();
        m_needless = std::clamp(m_needless + (hasHelped ? -1 : 1), 0, LONGEST_BACK_OFF);
    }
    if (Hear(peer, delivered) && m_heir == arrival.peer)
    {
        JudgeTransfer(false);
    }
    peer.overdue.reset();
    if (arrival.status.coordinator && Pauses(peer))
    {
        const double cost = ElectionCost() * std::exp2(m_needless / 2.0);
        const double patience = m_forecaster->Ask(peer.path.Describe()).Patience(cost);
        // From the arrival on, since a clock that is set back would make the next one due sooner.
        peer.overdue = delivered.arrived + std::chrono::round<Nanos>((1 + patience) * m_period);
    }
}

void
LeaderAdvice::OnTimer(Nanos now,
                      const std::optional<detection::HeapReading>& heap,
                      Nanos write,
                      bool leads)
{
    m_write = write;
    detection::PeerArrival beat;
    beat.sequence = m_own.last ? m_own.last->sequence + 1 : 1;
    beat.arrived = beat.peerClock = now;
    beat.heap = heap;
    if (Hear(m_own, beat) && m_heir)
    {
        JudgeTransfer(!leads);
    }
}

/** @return whether the heartbeat ends a pause of the host */
bool
LeaderAdvice::Hear(Host& host, const detection::PeerArrival& heartbeat) const
{
    const auto before = std::exchange(host.last, heartbeat);
    const auto silence = host.path.Add(heartbeat, !before);
    if (!before || !silence || silence->lateness < m_noticed)
    {
        return false;
    }
    // A heartbeat that the network held up or lost has left in time.
    const bool hasPaused =
        heartbeat.sequence == before->sequence + 1 &&
        Ratio(heartbeat.peerClock - before->peerClock, m_period) - 1 > silence->lateness / 2;
    host.pauses = 0.9F * host.pauses + (hasPaused ? 1.0F : -1.0F);
    if (hasPaused)
    {
        host.pausedBefore = std::exchange(host.paused, heartbeat.arrived);
    }
    return hasPaused;
}

bool
LeaderAdvice::Pauses(const Host& host) const
{
    return host.last && host.pauses > 1.5F &&
           host.last->arrived - host.paused < std::chrono::hours(2);
}

Nanos
LeaderAdvice::Round() const
{
    Nanos farthest{0};
    for (const auto& [id, peer] : m_peers)
    {
        farthest = std::max(farthest, peer.roundTrip.value_or(Nanos(0)));
    }
    return farthest + m_write;
}

Nanos
LeaderAdvice::RoundFor(uint32_t peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() && Pauses(found->second) ? Round() : Nanos(0);
}

double
LeaderAdvice::ElectionCost() const
{
    return FINDING_THE_LEADER * m_noticed + ELECTION_ROUNDS * Ratio(Round(), m_period);
}

std::optional<Nanos>
LeaderAdvice::OverdueAt(uint32_t peer) const
{
    const auto found = m_peers.find(peer);
    return found != m_peers.end() ? found->second.overdue : std::nullopt;
}

/** @return what clients would lose in the next period if this host led, until an election */
double
LeaderAdvice::ExpectedLoss(const Host& host) const
{
    return m_forecaster->Ask(host.path.Describe()).ExpectedWait(m_noticed, 1 + ElectionCost());
}

std::vector<uint32_t>
LeaderAdvice::Heirs(Nanos now) const
{
    if (!Pauses(m_own) || (m_transferred && now - *m_transferred < (1 << m_backOff) * m_period))
    {
        return {};
    }
    const double own = ExpectedLoss(m_own);
    const double cost = LEAST_TRANSFER_COST + TRANSFER_ROUNDS * Ratio(Round(), m_period);
    const double most = std::min(CLEARLY_BETTER * own, own - cost / HORIZON);
    std::vector<std::pair<double, uint32_t>> better;
    for (const auto& [id, peer] : m_peers)
    {
        // The forecast is for one period, and a host that pauses all the time is never good for
        // long.
        const bool isRestless =
            peer.pausedBefore && Ratio(now - *peer.pausedBefore, m_period) < 2 * HORIZON;
        const bool isAwake =
            most > 0 && !isRestless && peer.last && peer.path.LatenessAt(now) < m_noticed;
        if (const double loss = isAwake ? ExpectedLoss(peer) : own; loss < most)
        {
            better.emplace_back(loss, id);
        }
    }
    std::sort(better.begin(), better.end());
    std::vector<uint32_t> heirs(better.size());
    std::transform(better.begin(), better.end(), heirs.begin(), [](auto& each) {
        return each.second;
    });
    return heirs;
}

void
LeaderAdvice::OnTransfer(uint32_t heir, Nanos now)
{
    if (m_heir)
    {
        JudgeTransfer(false); // no pause has come since the last one
    }
    m_heir = heir;
    m_transferred = now;
}

void
LeaderAdvice::JudgeTransfer(bool hasHelped)
{
    // By chance alone, every second transfer would seem to help.
    m_backOff = std::clamp(m_backOff + (hasHelped ? -1 : 2), 0, LONGEST_BACK_OFF);
    m_heir.reset();
}

} // namespace ns3::forecast
