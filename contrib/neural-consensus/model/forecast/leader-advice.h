// SPDX-License-Identifier: MIT
#ifndef LEADER_ADVICE_H
#define LEADER_ADVICE_H

#include "forecaster.h"
#include "path-record.h"

#include "ns3/heartbeat-order.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3::forecast
{

/**
 * Advises one server of a cluster whose hosts pause, so that clients wait as little as possible:
 * as a follower when to stop waiting for the leader, and as the leader when to transfer leadership
 * before a pause. It has no advice on a host that has not been seen to pause, so late or lost
 * packets alone lead to nothing.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class LeaderAdvice
{
  public:
    /**
     * @param forecaster not null
     * @param period of the heartbeats
     */
    LeaderAdvice(std::shared_ptr<Forecaster> forecaster, Nanos period);

    /** The server's process starts anew. What it has learned of the hosts stays. */
    void Restart();

    /** Takes a heartbeat of a peer, or its answer to one. */
    void OnArrival(const detection::PeerArrival& arrival);

    /**
     * Takes a timer of the own host that fires once a period, and is late if the host pauses.
     * @param now when it fires
     * @param heap of the own host, if it is known
     * @param write how long the own disk needs for a write
     * @param leads whether the own server does
     */
    void OnTimer(Nanos now,
                 const std::optional<detection::HeapReading>& heap,
                 Nanos write,
                 bool leads);

    /**
     * @return when waiting for a peer that leads is expected to cost more than an election; nothing
     *         if the peer does not lead or pause, or has answered since its heartbeat was due
     */
    std::optional<Nanos> OverdueAt(uint32_t peer) const;

    /** @return a round trip to the farthest peer and a write; 0 if `peer` does not pause */
    Nanos RoundFor(uint32_t peer) const;

    /**
     * @return for a leader, right after OnTimer(): the peers that expect far less of a pause than
     *         it does, the best first; none if a transfer would cost more than it saves
     */
    std::vector<uint32_t> Heirs(Nanos now) const;

    /**
     * Leadership is transferred. That has helped if this host pauses before the heir does,
     * and leads no longer by then.
     * Otherwise the time until the next transfer grows.
     */
    void OnTransfer(uint32_t heir, Nanos now);

  private:
    /** What is known of a peer's host, or of the own one. */
    struct Host
    {
        explicit Host(Nanos period)
            : path(period)
        {
        }

        PathRecord path;
        detection::HeartbeatOrder order;
        std::optional<detection::PeerArrival> last; //!< heartbeat in this life of the server
        std::optional<Nanos> overdue;               //!< OverdueAt()
        std::optional<Nanos> roundTrip;             //!< typical one
        float pauses{0}; //!< fading count of its late heartbeats that left late, less the others
        Nanos paused{};  //!< when the last of these arrived
        std::optional<Nanos> pausedBefore; //!< and the one before
    };

    bool Hear(Host& host, const detection::PeerArrival& heartbeat) const;
    bool Pauses(const Host& host) const;
    Nanos Round() const;
    double ElectionCost() const;
    double ExpectedLoss(const Host& host) const;
    void JudgeTransfer(bool hasHelped);

    std::shared_ptr<Forecaster> m_forecaster;
    Nanos m_period;
    float m_noticed; //!< lateness from which on a pause counts
    Host m_own;
    std::map<uint32_t, Host> m_peers;
    Nanos m_write{};
    std::optional<uint32_t> m_heir;     //!< of a transfer that is not judged yet
    std::optional<Nanos> m_transferred; //!< when the last one was
    int m_backOff{0};                   //!< the next one waits for 2 to the power of this periods
    int m_needless{0}; //!< leaders that were overdue and soon back; two double an election's cost
};

} // namespace ns3::forecast

#endif /* LEADER_ADVICE_H */
