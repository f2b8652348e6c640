// SPDX-License-Identifier: MIT
#include "random-network.h"

#include "model/codec/draws.h"
#include "model/environment/stalls/random-life.h"
#include "stall-distribution.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <functional>
#include <optional>
#include <utility>

namespace ns3::forecast
{

namespace
{

/** Pauses at fixed times, as when a dish changes its satellite. All times are in seconds. */
struct Cycle
{
    explicit Cycle(Draws& draws)
        : length(draws.Chance(0.15) ? draws.Scale(3, 40) : NEVER),
          phase(draws.Share()),
          common(draws.Chance(0.7)),
          pause(draws.Between(0.05, 0.25)),
          loss(draws.Between(0.1, 1)),
          delay(draws.Scale(1e-4, 0.01)),
          outages(draws.Chance(0.6) ? draws.Scale(0.005, 1) : 0),
          outage(draws.Scale(0.1, 2))
    {
    }

    double length;
    double phase;   //!< share of it until the first pause
    bool common;    //!< whether all paths have this phase
    double pause;   //!< its length
    double loss;    //!< share of packets lost in it
    double delay;   //!< highest extra delay until the next one
    double outages; //!< share of pauses that lose all packets
    double outage;  //!< for so long
};

/** Times in which a peer has bad reception: its packets are slow, and stalls are frequent. */
struct Spells
{
    explicit Spells(Draws& draws)
        : gap(draws.Chance(0.25) ? draws.Scale(20, 1000) : NEVER),
          length(draws.Scale(2, 60)),
          slower(draws.Scale(1, 6) - 1),
          loss(draws.Chance(0.5) ? draws.Scale(1e-3, 0.1) : 0),
          stalls(StallDistribution::Long(1, draws))
    {
        stalls.gap = draws.Scale(1, 30);
        stalls.least = draws.Scale(0.02, 0.2);
    }

    double gap;    //!< mean time between two
    double length; //!< mean
    double slower; //!< mean extra delay, over that of the queue
    double loss;   //!< share of packets
    StallDistribution stalls;
};

/** What the paths of a network have in common. */
struct Network
{
    explicit Network(Draws& draws)
        : peers(std::array<uint32_t, 6>{1, 1, 2, 4, 4, 6}[draws.Below(6)]),
          period(draws.Chance(0.5) ? 0.1 : draws.Scale(0.03, 1)),
          delay(draws.Scale(1e-4, 0.2)),
          queue(draws.Chance(0.7) ? draws.Scale(draws.Chance(0.5) ? 1e-5 : 1e-3, 0.08) : 0),
          queueSpread(draws.Between(0.1, 1)),
          queueMemory(draws.Scale(0.01, 10)),
          jitter(draws.Chance(0.5) ? draws.Scale(draws.Chance(0.5) ? 1e-5 : 1e-3, 0.02) : 0),
          sending(draws.Chance(0.7) ? 0.01 : draws.Scale(1e-3, 0.2)),
          loss(draws.Chance(0.4) ? draws.Scale(1e-5, 0.05) : 0),
          route(draws.Chance(0.2) ? draws.Scale(20, 600) : NEVER),
          routeDelay(draws.Scale(0.002, 0.2)),
          cycle(draws),
          spells(draws),
          path(StallDistribution::Long(0.25, draws)),
          host(StallDistribution::Long(0.3, draws)),
          burst(StallDistribution::Burst(0.4, draws)),
          handover(StallDistribution::Handover(0.3, draws)),
          difference(draws.Chance(0.5) ? 0 : draws.Between(0, 1))
    {
    }

    /** Leaves little of the troubles, as in a data centre. */
    void Calm(Draws& draws)
    {
        queue = draws.Scale(1e-5, 2e-3);
        jitter = 0;
        sending = draws.Chance(0.6) ? 0.01 : draws.Scale(1e-4, 0.02);
        loss = draws.Chance(0.2) ? draws.Scale(1e-5, 1e-3) : 0;
        EndOutages();
    }

    /**
     * In the recordings, paths without queues or radios rarely have outages, and phones in cars
     * have long ones.
     */
    void TieOutagesToJitter(Draws& draws)
    {
        constexpr double HALF_ARE_ROUGH = 6e-4;
        constexpr double LIKE_A_RADIO = 0.015;
        const double varies = std::max(queue * queueSpread + jitter, 1e-9);
        if (!draws.Chance(0.03 + 0.9 / (1 + std::pow(HALF_ARE_ROUGH / varies, 1.25))))
        {
            loss = draws.Chance(0.04) ? draws.Scale(1e-5, 1e-2) : 0;
            EndOutages();
        }
        else if (varies > LIKE_A_RADIO && draws.Chance(0.5))
        {
            path = StallDistribution::Long(1, draws);
            path.gap = draws.Scale(20, 500);
            path.lengths = StallDistribution::Lengths::POWER_LAW;
            path.tail = draws.Between(1.2, 2.2);
            path.least = draws.Scale(0.1, 0.6);
            path.most = draws.Scale(5, 60);
        }
    }

    void EndOutages()
    {
        route = cycle.length = spells.gap = path.gap = host.gap = burst.gap = handover.gap = NEVER;
    }

    uint32_t peers;
    double period;      //!< of heartbeats
    double delay;       //!< constant part
    double queue;       //!< median of the log-normal part
    double queueSpread; //!< deviation of its logarithm
    double queueMemory; //!< its correlation time
    double jitter;      //!< deviation of a part that is independent
    double sending;     //!< heartbeats leave early or late by up to this share of a period
    double loss;        //!< share of packets
    double route;       //!< mean time between two changes of a route
    double routeDelay;  //!< highest extra delay of a route
    Cycle cycle;
    Spells spells;
    StallDistribution path;
    StallDistribution host; //!< of the observer, and of each peer
    StallDistribution burst;
    StallDistribution handover; //!< of the observer, and of each peer
    double difference;          //!< between peers, deviation of a logarithm
};

/** The path from one peer. */
class Path
{
  public:
    /** @param stalls of the observer */
    Path(const Network& network, double duration, std::vector<Stall> stalls, Draws& draws)
        : m_network(network),
          m_draws(draws),
          m_factor(std::exp(network.difference * draws.Normal())),
          m_stalls(std::move(stalls)),
          m_queue(draws.Normal()),
          m_loss(network.loss * m_factor),
          m_nextRoute(draws.Exponential(network.route)),
          m_nextCycle(network.cycle.length *
                      (1 - (network.cycle.common ? network.cycle.phase : draws.Share())))
    {
        AddStalls(duration);
    }

    /** @return when a packet arrives, if it does; packets are sent in order */
    std::optional<double> Carry(double sent)
    {
        constexpr double LONGEST_WARNING = 3;
        ChangeRoute(sent);
        for (; m_next < m_stalls.size() && m_stalls[m_next].from - LONGEST_WARNING < sent; ++m_next)
        {
            m_near.push_back(m_stalls[m_next]);
        }
        const auto isOver = [sent](const Stall& stall) { return stall.to < sent; };
        std::erase_if(m_near, isOver);
        const double constant = m_network.delay * m_factor + m_routeDelay + m_cycleDelay;
        bool lost = m_draws.Chance(m_loss);
        double arrived = sent + constant + DrawQueueing();
        for (const Stall& stall : m_near)
        {
            if (sent >= stall.from)
            {
                lost = m_draws.Chance(stall.loss) || lost;
                arrived = stall.holds
                              ? std::max(arrived, stall.to + constant + m_draws.Between(0, 0.002))
                              : arrived + m_draws.Exponential(m_slower);
            }
            else if (sent >= stall.from - stall.warning)
            {
                arrived += (m_network.queue + 0.02) * m_draws.Between(0.5, 4);
            }
        }
        if (lost)
        {
            return std::nullopt;
        }
        m_latest = std::max(m_latest, arrived); // none overtakes another one
        return m_latest;
    }

  private:
    void AddStalls(double duration)
    {
        StallDistribution path = m_network.path;
        StallDistribution burst = m_network.burst;
        path.gap /= m_factor;
        burst.gap /= m_factor;
        for (const StallDistribution& distribution :
             {path, m_network.host, burst, m_network.handover})
        {
            distribution.Append(0, duration, m_draws, m_stalls);
        }
        const Cycle& cycle = m_network.cycle;
        for (double at = m_nextCycle; at < duration; at += cycle.length)
        {
            const bool fails = m_draws.Chance(cycle.outages);
            const double lasts = fails ? cycle.outage * m_draws.Between(0.8, 1) : cycle.pause;
            m_stalls.push_back({at, at + lasts, fails ? 1 : cycle.loss, 0, false});
        }
        const Spells& spells = m_network.spells;
        for (double at = m_draws.Exponential(spells.gap); at < duration;)
        {
            const double end = at + m_draws.Exponential(spells.length);
            m_stalls.push_back({at, end, spells.loss, 0, false});
            spells.stalls.Append(at, end, m_draws, m_stalls);
            m_slower = spells.slower * (m_network.queue + 0.003);
            at = end + m_draws.Exponential(spells.gap);
        }
        std::ranges::stable_sort(m_stalls,
                                 [](const Stall& a, const Stall& b) { return a.from < b.from; });
    }

    void ChangeRoute(double now)
    {
        if (now > m_nextRoute)
        {
            m_nextRoute += m_draws.Exponential(m_network.route);
            m_routeDelay = m_draws.Between(0, m_network.routeDelay);
            m_loss = m_draws.Chance(0.5) ? m_draws.Scale(1e-5, 0.05) : m_loss;
        }
        if (now > m_nextCycle)
        {
            m_nextCycle += m_network.cycle.length;
            m_cycleDelay = m_draws.Between(0, m_network.cycle.delay);
        }
    }

    double DrawQueueing()
    {
        double delay = m_network.jitter > 0 ? m_network.jitter * std::abs(m_draws.Normal()) : 0;
        if (m_network.queue > 0)
        {
            m_queue = m_kept * m_queue + std::sqrt(1 - m_kept * m_kept) * m_draws.Normal();
            delay += m_network.queue * std::exp(m_network.queueSpread * m_queue);
        }
        return delay;
    }

    const Network& m_network;
    Draws& m_draws;
    double m_factor;             //!< by which it is worse than the usual path
    std::vector<Stall> m_stalls; //!< by their beginning
    std::size_t m_next{0};       //!< first one that is not near yet
    std::vector<Stall> m_near;
    double m_queue; //!< logarithm of its delay, in deviations
    double m_kept{std::exp(-m_network.period / m_network.queueMemory)}; //!< of it, in a period
    double m_loss;
    double m_nextRoute;
    double m_nextCycle;
    double m_routeDelay{0};
    double m_cycleDelay{0};
    double m_slower{0}; //!< mean extra delay in stalls that hold no packet back
    double m_latest{0}; //!< arrival
};

/** The host of a peer. */
struct Sender
{
    stalls::HostLife life{{}, {}, Nanos(1)};
    bool tellsHeap{false};
    //! Whether all heartbeats that are due in a pause leave at its end; otherwise only one does
    bool catchesUp{false};
};

/** @return what arrives of the heartbeats of one peer */
std::vector<Heard>
Send(uint32_t peer,
     const Sender& sender,
     Path& path,
     const Network& network,
     double end,
     Draws& draws)
{
    std::vector<Heard> heard;
    auto pause = sender.life.Pauses().begin();
    double resumes = 0;
    uint64_t sequence = 0;
    for (double due = network.period * draws.Share(); due < end; due += network.period)
    {
        const double planned =
            std::max(0.0, due + network.sending * network.period * draws.Between(-1, 1));
        for (; pause != sender.life.Pauses().end() &&
               InSeconds(pause->start) <= std::max(planned, resumes);
             ++pause)
        {
            resumes = std::max(resumes, InSeconds(pause->start + pause->length));
        }
        const double sent = std::max(planned, resumes);
        due = sender.catchesUp || sent < due + network.period ? due : sent;
        ++sequence;
        if (const auto arrived = path.Carry(sent))
        {
            heard.push_back({peer,
                             sequence,
                             ToNanos(sender.catchesUp ? planned : sent),
                             ToNanos(*arrived),
                             std::nullopt});
            if (const auto heap =
                    sender.tellsHeap ? sender.life.HeapAt(ToNanos(sent)) : std::nullopt)
            {
                heard.back().heap = detection::HeapReading{heap->young, heap->old};
            }
        }
    }
    return heard;
}

/** @param makeSender for a peer and the seconds that it has to live */
Observed
Observe(const Network& network,
        double hours,
        Draws& draws,
        const std::function<Sender(uint32_t, double)>& makeSender)
{
    constexpr double USUAL_PERIOD = 0.1;
    const double duration = hours * 3600 * network.period / USUAL_PERIOD / network.peers;
    std::vector<Stall> own;
    network.host.Append(0, duration, draws, own);
    network.handover.Append(0, duration, draws, own);
    Observed made{ToNanos(network.period), {}};
    for (uint32_t peer = 1; peer <= network.peers; ++peer)
    {
        Path path(network, duration, own, draws);
        made.AddPeer(Send(peer, makeSender(peer, duration), path, network, duration, draws));
    }
    return made;
}

} // namespace

Observed
MakeRandomNetwork(uint64_t seed, double hours)
{
    Draws draws(seed);
    return Observe(Network(draws), hours, draws, [](uint32_t, double) { return Sender{}; });
}

Observed
MakeYoungNetwork(uint64_t seed, int periods)
{
    Draws draws(seed);
    Network network(draws);
    network.TieOutagesToJitter(draws);
    const double hours = periods * network.peers / 36000.0; // of ten heartbeats a second
    return Observe(network, hours, draws, [](uint32_t, double) { return Sender{}; });
}

Observed
MakeRandomHosts(uint64_t seed, double hours)
{
    Draws draws(seed);
    Network network(draws);
    network.peers = draws.Chance(0.7) ? 1 : 2 + static_cast<uint32_t>(draws.Below(3));
    network.period = draws.Chance(0.7) ? 0.1 : draws.Scale(0.03, 0.5);
    if (draws.Chance(0.85))
    {
        network.Calm(draws);
    }
    const bool tellsHeap = draws.Chance(0.55);
    const bool isMeasured = tellsHeap && draws.Chance(0.5);
    const bool catchesUp = draws.Chance(0.4);
    const bool areAlike = draws.Chance(0.6);
    return Observe(network, hours, draws, [&](uint32_t peer, double duration) {
        const uint64_t own = ~(8 * seed + peer);
        return Sender{stalls::MakeRandomLife(areAlike ? ~(8 * seed) : own,
                                             3 * own,
                                             ToNanos(duration + 60),
                                             isMeasured),
                      tellsHeap,
                      catchesUp};
    });
}

} // namespace ns3::forecast
