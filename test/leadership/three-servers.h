// SPDX-License-Identifier: MIT
#ifndef THREE_SERVERS_H
#define THREE_SERVERS_H

#include "model/detector/neural/forecast-factory.h"
#include "model/leadership/cluster-estimate.h"
#include "support/stalling-host.h"

#include <array>
#include <utility>

namespace ns3::leadership::test
{

using namespace std::chrono_literals;
using detection::PeerArrival;
using stalling::Host;
using stalling::PERIOD;
using stalling::Uneven;

constexpr Nanos QUICK_WRITE = 200us;

/** A peer of server 1: when it pauses, where it is, and what it tells. */
struct Peer
{
    explicit Peer(Host stalls)
        : host(std::move(stalls))
    {
    }

    Host host;
    Nanos roundTrip{1ms};
    Fitness fitness{QUICK_WRITE, QUICK_WRITE + 1ms, {}, QUICK_WRITE + 1ms};
    Nanos restartsEvery{}; //!< 0 for never
    PeerArrival coming{host.Next()};
};

/** The estimate of server 1, with the shipped forecast. */
struct ThreeServers
{
    ThreeServers(Host first, Peer second, Peer third, const Settings& settings = {})
        : own(std::move(first)),
          peers{std::move(second), std::move(third)},
          estimate(settings, neural::ForecasterOf("models/core.ncm"))
    {
    }

    /** Lets time pass until the next timer of server 1. @return the time */
    Nanos Step()
    {
        const PeerArrival timer = own.Next();
        m_term += std::exchange(m_leaderOfTerm, leader) != leader ? 1 : 0;
        for (Peer& peer : peers)
        {
            for (; peer.coming.arrived <= timer.arrived; peer.coming = peer.host.Next())
            {
                Deliver(peer);
            }
        }
        estimate.OnTimer(timer.arrived, {StatusOf(1), write, wait, clients, timer.heap});
        return timer.arrived;
    }

    Host own;
    std::array<Peer, 2> peers;
    ClusterEstimate estimate;
    Nanos write{QUICK_WRITE}; //!< on the own disk
    Nanos wait{};             //!< of requests for the own processor
    Nanos clients{};          //!< their round trip to server 1; 0 if they report none
    uint32_t leader{1};

  private:
    detection::PeerStatus StatusOf(uint32_t server) const
    {
        detection::PeerStatus status;
        status.attempt = m_term;
        status.coordinator = server == leader;
        return status;
    }

    void Deliver(const Peer& peer)
    {
        PeerArrival heartbeat = peer.coming;
        heartbeat.status = StatusOf(heartbeat.peer);
        if (peer.restartsEvery > 0s)
        {
            heartbeat.sequence = 1 + heartbeat.sequence % (peer.restartsEvery / PERIOD);
        }
        estimate.OnMessage(heartbeat);
        estimate.Peer(heartbeat.peer).SetFitness(peer.fitness);
        PeerArrival reply = heartbeat;
        reply.kind = PeerArrival::Kind::REPLY;
        reply.roundTrip = peer.roundTrip;
        estimate.OnMessage(reply);
    }

    uint64_t m_term{1};
    uint32_t m_leaderOfTerm{1};
};

} // namespace ns3::leadership::test

#endif /* THREE_SERVERS_H */
