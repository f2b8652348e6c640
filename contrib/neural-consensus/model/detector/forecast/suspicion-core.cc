// SPDX-License-Identifier: MIT
#include "suspicion-core.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>
#include <tuple>
#include <utility>

namespace ns3::forecast
{

namespace
{

using detection::PeerArrival;
using detection::Reason;

constexpr float PERIODS_BEFORE_FIRST_HEARTBEAT = 20;

/** Shares of the false-positive target in a cluster. Many silences mislead both rules at once. */
constexpr double SHARE_ALONE = 0.5;
constexpr double SHARE_TOGETHER = 0.6;

/** A sender's timers are late by up to so many periods, which is no surprise. */
constexpr double TIMER_SLACK = 0.022;

constexpr int LEAST_SURPRISE = 3;      //!< in a small cluster: one heartbeat in twenty
constexpr int HIGHEST_SURPRISE = 16;   //!< no forecast has seen enough data to say more
constexpr double HEARSAY_PERIODS = 10; //!< for which a doubt counts unless it is repeated

/** A peer that lives and is reached sends a heartbeat and a reply within so many periods. */
constexpr double RECENT_PERIODS = 2;

// A doubt of s nats should be wrong once in e^s periods. A wrong one is held against its observer
// for a share of that time, and an observer with too long a record is not believed.
constexpr double REFUTATION_SHARE = 0.1;
constexpr double LONGEST_REFUTATION_PERIODS = 300;
constexpr double DISBELIEF_PERIODS = 2.5 * LONGEST_REFUTATION_PERIODS;

// These bound the news of a server, whatever the size of the cluster.
constexpr std::size_t MOST_REPORTED = 8;    //!< peers
constexpr double NEWS_PACKETS_A_PERIOD = 4; //!< on each of them, on average
constexpr double NEWS_BURST_PERIODS = 200;  //!< whose packets may be sent at once

/** News go to all peers, so a large cluster tells only rarer surprises. */
int
LeastSurpriseAmong(std::size_t peers)
{
    return LEAST_SURPRISE + static_cast<int>(std::log(std::max(1.0, peers / 4.0)));
}

/** The sum leaves out the lowest quarter, so that one of four observers may be down or mute. */
std::size_t
TermsAmong(std::size_t observers)
{
    return observers - observers / 4;
}

/** @return the peers that follow the observer in the ring of ids */
std::vector<uint32_t>
ReportedBy(uint32_t self, std::vector<uint32_t> peers)
{
    std::rotate(peers.begin(), std::ranges::upper_bound(peers, self), peers.end());
    peers.resize(std::min(peers.size(), MOST_REPORTED));
    return peers;
}

} // namespace

SuspicionCore::SuspicionCore(Config config,
                             std::shared_ptr<Forecaster> forecaster,
                             std::shared_ptr<ObserverRecord> paths)
    : m_config(std::move(config)),
      m_forecaster(std::move(forecaster)),
      m_paths(std::move(paths)),
      m_leastSurprise(LeastSurpriseAmong(m_config.cluster.size())),
      m_reported(ReportedBy(m_config.self, m_config.cluster)),
      m_terms(TermsAmong(m_reported.size()))
{
}

SuspicionCore::Update
SuspicionCore::Watch(uint32_t id, Nanos now)
{
    const double target = m_config.falsePositives;
    const Peer fresh{
        FalsePositiveCost(target * (IsTogether() ? SHARE_ALONE : 1), m_config.period),
        EvidenceThreshold({target * SHARE_TOGETHER, m_config.period, m_terms, m_leastSurprise}),
        RoundTripRecord(),
        LongestWait(m_config.period),
        std::ranges::contains(m_reported, id)};
    Peer& peer = m_peers.try_emplace(id, fresh).first->second;
    peer.state = State();
    peer.state.deadline = FirstDeadline(now);
    return Conclude(peer, {}, now);
}

SuspicionCore::Update
SuspicionCore::OnHeartbeat(const PeerArrival& heartbeat)
{
    using Order = detection::HeartbeatOrder::Verdict;
    Peer& peer = m_peers.at(heartbeat.peer);
    State& state = peer.state;
    const Nanos now = heartbeat.arrived;
    const Order order = state.order.Take(heartbeat);
    if (order == Order::LATE)
    {
        return Conclude(peer, AddUp(peer, now), now);
    }

    // Learn from the silence that has ended, unless it was a failure.
    PeerArrival delivered = heartbeat;
    delivered.arrived -= heartbeat.waited; // a pause of the observer is no silence of the peer
    const bool restarted = !std::exchange(state.wasHeard, true) || order == Order::RESTART;
    const std::optional<Silence> silence = m_paths->Add(delivered, m_config.period, restarted);
    const PathRecord& path = m_paths->PathOf(heartbeat.peer);
    peer.longestWait.Add(heartbeat, silence);
    if (silence && !silence->isFailure)
    {
        peer.cost.Add(path.Age(), silence->length, state.outlook.GetWaits(), silence->lateness);
        if (IsTogether())
        {
            peer.threshold.Add(Span(silence->length), state.peak);
            NoteRefuted(peer, now);
        }
    }

    if (heartbeat.peerClock < state.own.lastSent)
    {
        state.hearsay.clear(); // the peer's clock was set back, so the times in doubts mislead
    }

    // Forecast the next one.
    state.outlook = m_forecaster->Ask(m_paths->Describe(heartbeat.peer));
    state.due = delivered.arrived + path.UntilDue();
    state.deadline = ChooseDeadline(peer, heartbeat);
    state.withdraws = state.own.surprise > 0;
    state.own = {heartbeat.peer, 0, heartbeat.peerClock};
    state.nextSurprise = NextSurprise(state);
    state.peak = 0;

    // A heartbeat that was already on its way refutes neither the hearsay nor the probe.
    const Evidence evidence = AddUp(peer, now);
    if (state.probed && now >= *state.probed + peer.roundTrips.WaitFor(1))
    {
        state.probed.reset();
    }
    state.mayProbe = !state.probed;
    if (ConvincesAt(peer, evidence).value_or(Nanos::max()) > now)
    {
        state.suspicion = Reason::NONE;
    }
    Update update = Conclude(peer, evidence, now);
    update.sendNews = state.withdraws && MaySendNews(peer, now);
    return update;
}

SuspicionCore::Update
SuspicionCore::Decide(uint32_t id, Nanos now)
{
    Peer& peer = m_peers.at(id);
    State& state = peer.state;
    const bool hasRisen = RaiseSurprise(state, now);
    const Evidence evidence = AddUp(peer, now);
    if (state.suspicion == Reason::NONE)
    {
        if (now >= state.deadline.at)
        {
            state.suspicion = state.deadline.reason;
        }
        else if (now >= ConvincesAt(peer, evidence).value_or(Nanos::max()))
        {
            state.suspicion = evidence.strongest > 0 ? Reason::OTHER_OBSERVERS : Reason::FORECAST;
        }
    }
    Update update = Conclude(peer, evidence, now);
    update.sendNews = hasRisen && MaySendNews(peer, now);
    return update;
}

bool
SuspicionCore::OnDoubt(uint32_t observer, const Doubt& doubt, Nanos now)
{
    const auto peer = m_peers.find(doubt.peer);
    if (!IsTogether() || peer == m_peers.end() || observer == doubt.peer)
    {
        return false;
    }
    State& state = peer->second.state;
    Hearsay heard{observer, doubt, now + Span(HEARSAY_PERIODS)};
    heard.doubt.surprise =
        doubt.surprise < m_leastSurprise ? 0 : std::min(doubt.surprise, HIGHEST_SURPRISE);
    if (!IsCurrent(state, heard, now))
    {
        return false;
    }
    const auto isOfObserver = [observer](const Hearsay& each) { return each.observer == observer; };
    auto known = std::ranges::find_if(state.hearsay, isOfObserver);
    if (known == state.hearsay.end())
    {
        known = state.hearsay.insert(known, {observer, {doubt.peer, 0, doubt.lastSent}});
    }
    if (std::tie(heard.doubt.lastSent, heard.doubt.surprise) <
        std::tie(known->doubt.lastSent, known->doubt.surprise))
    {
        return false; // overtaken by newer news
    }
    heard.peak = std::max(known->peak, heard.doubt.surprise);
    return std::exchange(*known, heard).doubt.surprise < heard.doubt.surprise;
}

void
SuspicionCore::OnReply(const PeerArrival& reply)
{
    if (IsTogether())
    {
        Peer& peer = m_peers.at(reply.peer);
        peer.roundTrips.Add(reply.sequence, reply.roundTrip - reply.waited);
        peer.state.reachedUntil = reply.arrived + Span(RECENT_PERIODS);
    }
}

void
SuspicionCore::OnProbeReply(uint32_t id)
{
    if (const auto peer = m_peers.find(id); peer != m_peers.end())
    {
        peer->second.state.probed.reset();
    }
}

std::vector<Doubt>
SuspicionCore::GetDoubts() const
{
    std::vector<Doubt> doubts;
    for (const uint32_t id : m_reported)
    {
        const auto peer = m_peers.find(id);
        if (peer != m_peers.end() &&
            (peer->second.state.own.surprise > 0 || peer->second.state.withdraws))
        {
            doubts.push_back(peer->second.state.own);
        }
    }
    return doubts;
}

const SuspicionCore::Deadline&
SuspicionCore::DeadlineOf(uint32_t id) const
{
    return m_peers.at(id).state.deadline;
}

SuspicionCore::Deadline
SuspicionCore::FirstDeadline(Nanos now) const
{
    return WithTimeout({now, now + Span(PERIODS_BEFORE_FIRST_HEARTBEAT), Reason::LONGEST_WAIT});
}

/** @return the forecast's deadline, unless the longest wait or the user's timeout ends earlier */
SuspicionCore::Deadline
SuspicionCore::ChooseDeadline(const Peer& peer, const PeerArrival& heartbeat) const
{
    const State& state = peer.state;
    const Nanos now = heartbeat.arrived;
    const Nanos soonest = now + m_config.period / 100;
    const double cost = m_config.fixedCost ? *m_config.fixedCost : peer.cost.For(state.outlook);
    const Nanos forecast = std::max(soonest, state.due + Span(state.outlook.Find(cost).chosen));

    const double periods =
        peer.longestWait.Periods(m_paths->PathOf(heartbeat.peer), peer.cost.Youth());
    const Nanos longest = std::max(soonest, now - heartbeat.waited + Span(periods));
    if (longest < forecast && !m_config.fixedCost)
    {
        return WithTimeout({now, longest, Reason::LONGEST_WAIT});
    }
    return WithTimeout({now, forecast, Reason::FORECAST});
}

SuspicionCore::Deadline
SuspicionCore::WithTimeout(Deadline deadline) const
{
    if (m_config.timeout && *m_config.timeout < deadline.at - deadline.since)
    {
        return {deadline.since, deadline.since + *m_config.timeout, Reason::TIMEOUT};
    }
    return deadline;
}

/** @return whether the observer's own surprise has risen by now */
bool
SuspicionCore::RaiseSurprise(State& state, Nanos now) const
{
    const int before = state.own.surprise;
    while (state.nextSurprise <= now)
    {
        state.own.surprise = std::max(m_leastSurprise, state.own.surprise + 1);
        state.nextSurprise = NextSurprise(state);
    }
    return state.own.surprise > before;
}

Nanos
SuspicionCore::NextSurprise(const State& state) const
{
    if (!IsTogether() || state.own.surprise >= HIGHEST_SURPRISE)
    {
        return Nanos::max();
    }
    const double lateness =
        state.outlook.LatenessAt(std::max(m_leastSurprise, state.own.surprise + 1));
    return std::max(state.due + Span(std::max(lateness, TIMER_SLACK)),
                    state.deadline.since + Span(TIMER_SLACK));
}

/**
 * A doubt is void once this observer has a heartbeat that left after the missing one. It is also
 * void if it names a heartbeat of the future, as after a step of the peer's clock.
 */
bool
SuspicionCore::IsCurrent(const State& state, const Hearsay& hearsay, Nanos now) const
{
    if (now >= hearsay.expires)
    {
        return false;
    }
    if (!state.wasHeard)
    {
        return now >= state.deadline.since + Span(RECENT_PERIODS); // a living peer comes first
    }
    // In floating point, since a liar may name any time.
    using Duration = std::chrono::duration<long double, std::nano>;
    const Duration ahead = Duration(hearsay.doubt.lastSent) - Duration(state.own.lastSent);
    const bool isVoid = ahead <= -Span(1 + TIMER_SLACK) ||
                        ahead > now - state.deadline.since + Span(HEARSAY_PERIODS);
    return !isVoid;
}

/** A heartbeat that did not surprise this observer refutes the doubts of the others. */
void
SuspicionCore::NoteRefuted(Peer& peer, Nanos now) const
{
    for (Hearsay& each : peer.state.hearsay)
    {
        const int surprise = std::max(std::exchange(each.peak, 0), each.doubt.surprise);
        if (surprise > 0 && peer.state.own.surprise == 0)
        {
            const double periods =
                std::min(REFUTATION_SHARE * std::exp(surprise), LONGEST_REFUTATION_PERIODS);
            Nanos& until = peer.refutedUntil.try_emplace(each.observer, now).first->second;
            until =
                std::min(std::max(until, now) + Span(periods), now + Span(2 * DISBELIEF_PERIODS));
        }
    }
}

/** Drops the hearsay that is void or too old, and adds up what is believed. */
SuspicionCore::Evidence
SuspicionCore::AddUp(Peer& peer, Nanos now) const
{
    State& state = peer.state;
    const auto isStale = [&](const Hearsay& each) { return !IsCurrent(state, each, now); };
    std::erase_if(state.hearsay, isStale);
    std::vector<int> surprises;
    for (const Hearsay& each : state.hearsay)
    {
        const auto refuted = peer.refutedUntil.find(each.observer);
        if (each.doubt.surprise > 0 &&
            (refuted == peer.refutedUntil.end() || refuted->second < now + Span(DISBELIEF_PERIODS)))
        {
            surprises.push_back(each.doubt.surprise);
        }
    }
    if (surprises.empty())
    {
        return {0, state.own.surprise, state.own.surprise};
    }
    const bool isOfMinority =
        state.wasHeard && state.own.surprise == 0 && 2 * surprises.size() <= m_reported.size();
    const int strongest = std::exchange(*std::ranges::max_element(surprises), state.own.surprise);
    std::ranges::sort(surprises, std::greater<>());
    surprises.resize(std::min(surprises.size(), m_terms - 1));
    return {strongest,
            std::accumulate(surprises.begin(), surprises.end(), 0),
            surprises.front(),
            isOfMinority};
}

/** @return when the evidence reaches the threshold if only the probe stays unanswered */
std::optional<Nanos>
SuspicionCore::ConvincesAt(const Peer& peer, const Evidence& evidence)
{
    const int missing = peer.threshold.Get() - evidence.rest;
    if (missing <= std::min(evidence.strongest, evidence.runnerUp))
    {
        if (!evidence.isOfMinority)
        {
            return Nanos::min();
        }
        const Nanos wait = peer.roundTrips.WaitFor(peer.roundTrips.HighestSurprise());
        return peer.state.probed ? std::optional(*peer.state.probed + wait) : std::nullopt;
    }
    if (peer.state.probed && missing <= evidence.strongest &&
        missing <= peer.roundTrips.HighestSurprise())
    {
        return *peer.state.probed + peer.roundTrips.WaitFor(missing);
    }
    return std::nullopt;
}

/**
 * Notes the peak of the evidence, and plans the probe and the next decision. The peak ignores
 * replies to probes. So a liar gets only few tries, and probes never lower the threshold.
 */
SuspicionCore::Update
SuspicionCore::Conclude(Peer& peer, const Evidence& evidence, Nanos now)
{
    State& state = peer.state;
    const int confirmable = std::max(evidence.runnerUp, peer.roundTrips.HighestSurprise());
    const int ifUnanswered = evidence.rest + std::min(evidence.strongest, confirmable);
    state.peak = std::max(state.peak, ifUnanswered);

    Update update;
    update.suspicion = state.suspicion;
    Nanos next = state.nextSurprise;
    if (state.suspicion == Reason::NONE)
    {
        // A probe proves nothing if the path to the peer is cut, or if all servers send one at
        // once.
        const bool canProve = peer.isReported && now < state.reachedUntil;
        if (canProve && ifUnanswered >= peer.threshold.Get() &&
            std::exchange(state.mayProbe, false))
        {
            state.probed = now;
            update.sendProbe = true;
        }
        next = std::min({next, state.deadline.at, ConvincesAt(peer, evidence).value_or(next)});
    }
    if (next != Nanos::max())
    {
        update.next = std::max(next, now);
    }
    return update;
}

/** A token bucket for each peer. News that it holds back travel with the next heartbeats. */
bool
SuspicionCore::MaySendNews(Peer& peer, Nanos now) const
{
    const auto packets = static_cast<double>(m_config.cluster.size());
    const Nanos paidAt = std::max(peer.newsPaidAt, now) + Span(packets / NEWS_PACKETS_A_PERIOD);
    if (!peer.isReported || paidAt > now + Span(NEWS_BURST_PERIODS))
    {
        return false;
    }
    peer.newsPaidAt = paidAt;
    return true;
}

bool
SuspicionCore::IsTogether() const
{
    return m_config.cluster.size() > 1;
}

Nanos
SuspicionCore::Span(double periods) const
{
    return Nanos(std::llround(periods * static_cast<double>(m_config.period.count())));
}

} // namespace ns3::forecast
