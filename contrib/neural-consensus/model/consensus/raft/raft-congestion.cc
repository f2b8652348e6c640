// SPDX-License-Identifier: MIT
// How much a leader may send to each follower. Three limits apply, and none of them holds anything
// back until a loss or a queue shows that it must:
//
// - The loss window of each follower protects small buffers on its path. As in Relentless TCP
//   (Mathis 2009), it shrinks in proportion to what is lost, so random loss leaves it open.
// - The queue window, which is the same for all followers, keeps the queues on the paths to a
//   majority short. As in FAST TCP (Wei et al. 2006), it follows the ratio of a target to the round
//   trip. Heartbeats and replies to clients thus get through under any load.
// - A follower that lags, and that the majority can do without, yields. It takes only the capacity
//   that is left, as LEDBAT does (RFC 6817). The leader sends to it only while all its own traffic
//   stays below a pace, which falls while round trips are longer than without that follower.
//
// A leader that still cannot keep up drops new writes, so that a jam ends soon after its cause.

#include "raft-core.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace ns3::raft
{

namespace
{

/// The least batch: what fits into one Ethernet frame.
constexpr uint64_t PACKET = 1300;
/// The least loss window and queue window (RFC 6928).
constexpr uint64_t LEAST_WINDOW = 10 * PACKET;
/// One lost byte weighs as much as so many that arrive, so the loss window closes above 20 % loss.
constexpr uint64_t WEIGHT_OF_LOSS = 4;
/// A window holds at least so many batches, so that answers come evenly and reveal losses.
constexpr uint64_t BATCHES_IN_A_WINDOW = 4;
/// The mean round trip beside a follower that yields, over the usual one. A request also takes
/// time that no queue lengthens, so its wait grows by less.
constexpr double TOLERATED_STRETCH = 1.22;
/// By how much a pace follows the distance of one round trip from that.
constexpr double PACE_GAIN = 0.2;
/// While queues are long, the usual round trips are measured again after so many heartbeats.
constexpr int HEARTBEATS_BETWEEN_DOUBTS = 40;
/// Faster than any link.
constexpr double MOST_PACE = 1e6;
/// A follower is lossy if it loses this share of its heartbeats, and several times more than
/// others.
constexpr double TOLERATED_LOSS = 1.0 / 32;

using Seconds = std::chrono::duration<double>;

uint64_t
Scale(uint64_t bytes, double factor)
{
    constexpr double MOST = 1e18; // fits into the result
    return static_cast<uint64_t>(std::min(static_cast<double>(bytes) * factor, MOST));
}

} // namespace

uint64_t
RaftCore::WindowOf(const Peer& peer) const
{
    uint64_t window = m_queueWindow;
    if (peer.yields)
    {
        // This bounds the queue while the pace is too high.
        const Seconds roundTrip = peer.meter.GetLeast().value_or(Duration()) + m_config.clockStep;
        window = std::max(PACKET, Scale(2, peer.pace * LeastRateOf(peer) * roundTrip.count()));
    }
    return std::min({m_config.maxInFlightBytes, peer.lossWindow, window});
}

/** @return bytes a second: a packet in each round trip, and at most ten in a heartbeat interval */
double
RaftCore::LeastRateOf(const Peer& peer) const
{
    return PACKET / Seconds(std::max(peer.meter.GetLeast().value_or(Duration()),
                                     m_config.heartbeatInterval / 10 + Duration(1)))
                        .count();
}

/** Takes note of bytes to any receiver. A follower that yields waits until they have left. */
void
RaftCore::Pace(uint64_t bytes)
{
    for (auto peer = m_peers.begin(); bytes > 0 && peer != m_peers.end(); ++peer)
    {
        if (peer->yields)
        {
            const Seconds takes(static_cast<double>(bytes) / (peer->pace * LeastRateOf(*peer)));
            const TimePoint latest = m_now + m_config.clockStep + TargetRoundTrip(*peer);
            peer->idleAt =
                std::clamp(peer->idleAt, m_now, latest) + std::chrono::ceil<Duration>(takes);
        }
    }
}

uint64_t
RaftCore::BatchBytesOf(const Peer& peer) const
{
    // A small maxInFlightBytes means one message at a time, and no small messages.
    const uint64_t window = WindowOf(peer);
    return window == m_config.maxInFlightBytes
               ? m_config.maxBatchBytes
               : std::min<uint64_t>(m_config.maxBatchBytes,
                                    std::max(PACKET, window / BATCHES_IN_A_WINDOW));
}

bool
RaftCore::HasRoom(Peer& peer, bool isResent)
{
    // What the leader has sent beyond the pace is forgiven after a while.
    peer.idleAt = std::min(peer.idleAt, m_now + m_config.clockStep + TargetRoundTrip(peer));
    const auto isBelow = [this](Scoreboard::Amount amount, uint64_t windows, uint64_t bytes) {
        return amount.messages == 0 || (amount.messages / windows < m_config.maxInFlightMessages &&
                                        amount.bytes / windows < bytes);
    };
    const bool fits =
        isBelow(peer.sent.GetInFlight(), 1, WindowOf(peer)) &&
        (isResent ||
         isBelow(peer.sent.GetOutstanding(), WINDOWS_BEHIND_A_GAP, m_config.maxInFlightBytes));
    const bool isEarly = peer.yields && peer.idleAt - m_config.clockStep > m_now;
    if (fits && isEarly)
    {
        m_paceDeadline = std::min(m_paceDeadline, peer.idleAt - m_config.clockStep);
    }
    peer.pacedAt = peer.yields && fits && !isEarly ? m_now : peer.pacedAt;
    return fits && !isEarly;
}

void
RaftCore::NoteDelivery(Peer& peer, uint64_t acknowledged)
{
    const uint64_t lost = peer.sent.DeclareLosses(m_now, TargetRoundTrip(peer));
    const uint64_t open = m_config.maxInFlightBytes;
    const uint64_t grown =
        std::min(peer.lossWindow, open - std::min(open, acknowledged)) + acknowledged;
    peer.lossWindow = std::max(LEAST_WINDOW, grown - std::min(grown, WEIGHT_OF_LOSS * lost));
}

/** Twice the shortest round trip lets a window double. The rest tolerates noise and bursts. */
Duration
RaftCore::TargetRoundTrip(const Peer& peer) const
{
    const auto least = peer.meter.GetLeast();
    return least ? 2 * *least + m_config.heartbeatInterval : m_config.electionTimeoutMin;
}

bool
RaftCore::IsDelayed(const Peer& peer) const
{
    return peer.meter.GetCurrent(m_now) > TargetRoundTrip(peer);
}

bool
RaftCore::IsSilent(const Peer& peer) const
{
    return m_now - peer.heardAt > TargetRoundTrip(peer) && IsDelayed(peer);
}

/** Whether the traffic to others has used up a follower's pace, so that it is sent nothing. */
bool
RaftCore::IsStarved(const Peer& peer, TimePoint at) const
{
    return peer.pacedAt < at - TargetRoundTrip(peer);
}

void
RaftCore::MeasureQueues(Peer& peer, uint64_t round)
{
    const Duration previous = peer.meter.GetLatest();
    const auto probe = peer.meter.Stop(round, m_now);
    if (!probe)
    {
        return;
    }
    const bool isExact = probe->round == round; // otherwise the heartbeat or its answer is lost
    const bool isQuiet = std::ranges::all_of(m_peers, [&](const Peer& each) {
        return !each.yields || each.pace == 1 || IsStarved(each, probe->sentAt);
    });
    if (isExact && isQuiet)
    {
        peer.meter.LearnUsual();
    }
    // A delay that holds steady although this leader fills no queue belongs to the path.
    const auto [messages, bytes] = peer.sent.GetInFlight();
    const bool isThrottled =
        probe->inFlight <= 2 * std::max(LEAST_WINDOW, bytes / std::max<uint64_t>(messages, 1)) &&
        (peer.yields ? peer.pace == 1 && IsMajority([this](const Peer& other) {
                           return other.meter.GetLatest() < TargetRoundTrip(other) / 2;
                       })
                     : m_queueWindow <= LEAST_WINDOW);
    const bool isSteady = abs(peer.meter.GetLatest() - previous) < previous / 8;
    if (isExact && isThrottled && isSteady && IsDelayed(peer))
    {
        peer.meter.RestartLeast();
    }
    const double headroom =
        Seconds(TargetRoundTrip(peer)) / std::max(peer.meter.GetLatest(), Duration(1));
    peer.affordableWindow =
        peer.yields ? 0 : Scale(headroom < 1 ? probe->inFlight : probe->window, headroom);
    m_queueWindow =
        std::max(LEAST_WINDOW,
                 ReachedByQuorum(std::numeric_limits<uint64_t>::max(), &Peer::affordableWindow));
    if (peer.yields && (isExact || headroom < 1))
    {
        AdjustPace(peer);
    }
}

void
RaftCore::AdjustPace(Peer& peer)
{
    // The nearest follower shows the queue on the leader's own link best.
    const Peer* nearest = &peer;
    for (const Peer& other : m_peers)
    {
        if (!other.lags && !IsSilent(other) && other.meter.GetLeast() &&
            (nearest == &peer || other.meter.GetLeast() < nearest->meter.GetLeast()))
        {
            nearest = &other;
        }
    }
    if (!peer.meter.KnowsUsual() || !nearest->meter.KnowsUsual())
    {
        for (Peer& each : m_peers)
        {
            each.pace = 1; // so that they can be measured
        }
        return;
    }
    const double room =
        TOLERATED_STRETCH - (peer.meter.GetStretch() + nearest->meter.GetStretch()) / 2;
    double factor = std::exp(PACE_GAIN * room);
    if (IsStarved(peer, m_now) && peer.idleAt > m_now)
    {
        factor = 1 + PACE_GAIN; // it has no part in this round trip
    }
    if (peer.stretchedInARow < 2 || peer.pace == 1)
    {
        peer.stretchedInARow = room < 0 ? std::min(peer.stretchedInARow + 1, 2) : 0;
        factor = room < 0 ? factor : 2;
    }
    const auto [messages, bytes] = peer.sent.GetInFlight();
    const bool wantsMore =
        IsOwedCommitted(peer) && messages < m_config.maxInFlightMessages &&
        (bytes == 0 || bytes < std::min(m_config.maxInFlightBytes, peer.lossWindow));
    factor = IsDelayed(peer) ? 0.5 : wantsMore ? factor : std::min(factor, 1.0);
    const double before = std::exchange(peer.pace, std::clamp(peer.pace * factor, 1.0, MOST_PACE));
    const Duration left = std::max(peer.idleAt, m_now) - m_now;
    peer.idleAt = m_now + std::chrono::ceil<Duration>(left * before / peer.pace);
}

/** Whether something that the follower lacks has yet to be sent, although a majority has it. */
bool
RaftCore::IsOwedCommitted(const Peer& peer) const
{
    return peer.state != ProgressState::REPLICATE || peer.nextIndex <= m_commitIndex ||
           peer.sent.FindLost();
}

bool
RaftCore::IsLossy(const Peer& peer) const
{
    // Where all paths lose alike, each follower is needed whenever another one has a gap.
    const double excess = peer.meter.GetLoss() - (peer.lags ? TOLERATED_LOSS / 2 : TOLERATED_LOSS);
    return excess > 0 && IsMajority([&](const Peer& other) {
               return WEIGHT_OF_LOSS * other.meter.GetLoss() < excess;
           });
}

void
RaftCore::ReviewWindows()
{
    for (Peer& peer : m_peers)
    {
        peer.lags = (IsOwedCommitted(peer) && peer.lags) || IsLossy(peer) ||
                    (peer.matchIndex < m_commitIndex &&
                     (IsSilent(peer) || (IsDelayed(peer) && IsOwedCommitted(peer))));
        if (IsSilent(peer))
        {
            peer.affordableWindow = 0;
        }
    }
    // What was usual during a jam would keep its queue for as long as a follower catches up.
    const bool isInDoubt = m_now % (HEARTBEATS_BETWEEN_DOUBTS * m_config.heartbeatInterval) <
                               m_config.heartbeatInterval &&
                           IsMajority([this](const Peer& peer) {
                               return peer.meter.GetLatest() >
                                      TargetRoundTrip(peer) - m_config.heartbeatInterval * 3 / 4;
                           });
    const bool hasBegun = ChooseWhoYields();
    for (Peer& peer : m_peers)
    {
        if (hasBegun || isInDoubt)
        {
            peer.meter.ForgetUsual(); // it was measured behind entries that now have to wait
        }
        peer.meter.Start({m_round + 1, m_now, peer.sent.GetInFlight().bytes, WindowOf(peer)});
    }
}

bool
RaftCore::ChooseWhoYields()
{
    const bool canDoWithout = IsMajority([this](const Peer& peer) {
        // One whose disk hangs still answers heartbeats.
        const Duration unacknowledged = m_now - peer.sent.GetOldest().value_or(m_now);
        return !peer.lags && !IsSilent(peer) && unacknowledged < 2 * TargetRoundTrip(peer);
    });
    bool hasBegun = false;
    for (Peer& peer : m_peers)
    {
        const bool yields = peer.lags && (canDoWithout || !peer.voter) && peer.id != m_transferee;
        if (yields && !peer.yields)
        {
            hasBegun = true;
            peer.pace = 1;
            peer.lossWindow = LEAST_WINDOW; // it grows with answers, as in TCP's slow start
        }
        peer.yields = yields;
    }
    return hasBegun;
}

/** As in CoDel (RFC 8289), a burst may wait, and only a standing backlog is limited. */
bool
RaftCore::IsOverloaded()
{
    const Index next = ReachedByQuorum(LastToSend() + 1, &Peer::nextIndex);
    m_keptUpAt = next > LastToSend() ? m_now : m_keptUpAt;
    if (m_now - m_keptUpAt <= m_config.electionTimeoutMin)
    {
        return false;
    }
    uint64_t window = LEAST_WINDOW;
    for (const Peer& peer : m_peers)
    {
        window = peer.voter && !peer.yields ? std::max(window, WindowOf(peer)) : window;
    }
    // The last entry stands for all, so that this takes the same time for any backlog.
    const Payload& last =
        m_log.Holds(LastToSend()) ? m_log.GetEntry(LastToSend()).command : nullptr;
    return last && (LastToSend() + 1 - next) * last->size() > window;
}

} // namespace ns3::raft
