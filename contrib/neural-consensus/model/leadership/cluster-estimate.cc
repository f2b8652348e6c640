// SPDX-License-Identifier: MIT
#include "cluster-estimate.h"

#include "silence-forecast.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace ns3::leadership
{

using detection::FailureClass;

namespace
{

/** Estimates of equal servers differ by chance. A better one has at most this share of the loss. */
constexpr double CLEARLY_BETTER = 0.25;

/** Or so much less: on a WAN, most of the loss is distance, which no leader avoids. */
constexpr double CLEARLY_LESS = 0.5;

/** Times of writes vary, so that difference also has to exceed so many of the slowest peer's. */
constexpr int WRITES_BY_CHANCE = 3;

/** Queues come and go: on `internet`, equal servers differ by up to so many times their jitter. */
constexpr int JITTERS_BY_CHANCE = 80;

/** A leader that has recovered returns if that saves this share of the loss. */
constexpr double WORTH_A_RETURN = 0.1;

/** A report of `pre-failure` means a crash within about 5 s, in about half of the cases. */
constexpr double PRE_FAILURE_LOSS = 0.15;

/** A report of `slow` counts like 5 ms: a real server's slowness may show in no round trip. */
constexpr double SLOW_LOSS = 0.05;

/** A peer that has been silent for so many periods is no part of a majority. */
constexpr int ANSWERS_WITHIN = 10;

/** From this time of a write on, a disk hangs. etcd's followers give up on such a leader, too. */
constexpr Nanos HANGING_WRITE = std::chrono::seconds(1);

/** The time of a commit for a server that reaches no majority. */
constexpr Nanos NO_MAJORITY = FAILOVER;

// A new leader has failed if most requests are late in its last reports, and its whole record is by
// this share worse than that of another.
constexpr int JUDGED_REPORTS = 2;
constexpr double FAILED_EXCESS = 0.01;

/** @return the time at this place, counted from 0, if the times were sorted */
Nanos
NthShortest(std::vector<Nanos> times, std::ptrdiff_t place)
{
    std::nth_element(times.begin(), times.begin() + place, times.end());
    return times[place];
}

} // namespace

ClusterEstimate::ClusterEstimate(const Settings& settings,
                                 std::shared_ptr<forecast::Forecaster> forecaster,
                                 std::shared_ptr<forecast::ObserverRecord> paths)
    : m_settings(settings),
      m_forecaster(std::move(forecaster)),
      m_paths(std::move(paths)),
      m_own(settings.period),
      m_changes(settings.changeInterval)
{
}

void
ClusterEstimate::Start(Nanos now)
{
    if (m_own.LastHeartbeat())
    {
        m_own.AddCrash(now);
    }
    m_own.Restart();
    m_bottleneck = {};
    m_diagnosis = {}; // the crash has proved it right
    m_own.fitness.condition = Condition::HEALTHY;
    m_own.fitness.commit = m_own.fitness.commitAsSuccessor = NO_MAJORITY;
    for (auto& [id, peer] : m_peers)
    {
        peer.Restart();
    }
}

Nanos
ClusterEstimate::OnMessage(const detection::PeerArrival& message)
{
    return Add(message.peer, Peer(message.peer), message);
}

Nanos
ClusterEstimate::OnTimer(Nanos now, const OwnReadings& readings)
{
    detection::PeerArrival timer;
    timer.sequence = ++m_timers;
    timer.arrived = timer.peerClock = now;
    timer.status = readings.status;
    timer.heap = readings.heap;
    const Nanos silence = Add(OWN, m_own, timer);
    m_own.fitness.write = readings.write;
    m_own.fitness.commit = readings.wait + CommitTime(now, readings.write, true);
    m_own.fitness.commitAsSuccessor = readings.wait + CommitTime(now, readings.write, false);
    m_own.fitness.clients = readings.clients;
    m_own.fitness.freshClients = readings.freshClients;
    m_own.fitness.heardClients = readings.heardClients;
    m_own.report = ReportOfMajority(now);
    m_bottleneck.Review(now, m_own, AnsweringPeers(now));
    ReviewChange(now);
    m_own.fitness.condition = m_diagnosis.Review(now, m_own.report);
    CountClients(now, readings.knownClients);
    return silence;
}

/** @return the own record if no leader was seen yet */
const ServerRecord&
ClusterEstimate::LatestLeader() const
{
    return m_leader.value_or(OWN) == OWN ? m_own : m_peers.at(*m_leader);
}

/** A count needs a second server, or clients that this one has known: a liar cannot invent any. */
void
ClusterEstimate::CountClients(Nanos now, uint16_t known)
{
    uint16_t highest = m_own.fitness.freshClients;
    m_clients = 0;
    for (const auto& [id, peer] : m_peers)
    {
        const uint16_t count = peer.IsAwake(now) ? peer.fitness.freshClients : 0;
        m_clients = std::max(m_clients, std::min(highest, count));
        highest = std::max(highest, count);
    }
    m_clients = std::max(m_clients, std::min(highest, known));
}

double
ClusterEstimate::UnheardShare(const ServerRecord& server) const
{
    const double heard = server.fitness.heardClients;
    return heard < m_clients ? 1 - heard / m_clients : 0;
}

void
ClusterEstimate::NoteUnwatchedPeer()
{
    m_watchesAll = false;
}

Nanos
ClusterEstimate::Add(uint32_t id, ServerRecord& server, const detection::PeerArrival& message)
{
    if (message.status.coordinator && message.status.attempt >= m_term)
    {
        if (m_leader && m_leader != id)
        {
            ReviewChange(message.arrived); // the last leader may have told only now why it left
            m_changes.OnChange(message.arrived);
        }
        m_leader = id;
        m_termSince = message.status.attempt > m_term ? message.arrived : m_termSince;
        m_term = message.status.attempt;
    }
    return server.Add(message);
}

std::vector<const ServerRecord*>
ClusterEstimate::VotingPeers() const
{
    std::vector<const ServerRecord*> voters;
    voters.reserve(m_peers.size());
    for (const auto& [id, peer] : m_peers)
    {
        if (peer.votes)
        {
            voters.push_back(&peer);
        }
    }
    return voters;
}

/** @return those that vote, and are not silent */
std::vector<const ServerRecord*>
ClusterEstimate::AnsweringPeers(Nanos now) const
{
    std::vector<const ServerRecord*> peers = VotingPeers();
    const auto isSilent = [&](const ServerRecord* peer) { return !Answers(*peer, now); };
    std::erase_if(peers, isSilent);
    return peers;
}

bool
ClusterEstimate::Answers(const ServerRecord& peer, Nanos now) const
{
    return peer.LastMessage() && now - *peer.LastMessage() < ANSWERS_WITHIN * m_settings.period;
}

/** @return the time until the disks that a commit needs have an entry */
Nanos
ClusterEstimate::CommitTime(Nanos now, Nanos write, bool countsLeader) const
{
    std::vector<Nanos> times;
    times.reserve(m_peers.size());
    for (const ServerRecord* peer : VotingPeers())
    {
        const std::optional<Nanos> roundTrip = peer->RoundTrip();
        const bool answers = roundTrip && Answers(*peer, now) && (countsLeader || !peer->Leads());
        if (m_watchesAll)
        {
            times.push_back(answers ? *roundTrip + peer->fitness.write : NO_MAJORITY);
        }
        else if (answers)
        {
            // A few peers say nothing of the way to a majority, only what holds this server up.
            times.push_back(*roundTrip - peer->Distance());
        }
    }
    if (times.empty())
    {
        return m_watchesAll ? NO_MAJORITY : write;
    }
    const auto needed = static_cast<std::ptrdiff_t>(m_watchesAll ? (times.size() - 1) / 2 : 0);
    if (m_watchesAll && !m_settings.needsLeadersDisk)
    {
        // The own disk is one of many, and the next peer can take its place in the majority.
        times.push_back(write);
        return NthShortest(std::move(times), needed + 1);
    }
    return std::max(write, NthShortest(std::move(times), needed));
}

/** @return what the detectors of a majority of the cluster report of this server */
FailureClass
ClusterEstimate::ReportOfMajority(Nanos now) const
{
    const std::vector<const ServerRecord*> voters = VotingPeers();
    std::size_t failing = 0;
    std::size_t slow = 0;
    for (const ServerRecord* peer : voters)
    {
        const FailureClass report =
            Answers(*peer, now) ? peer->fitness.report : FailureClass::HEALTHY;
        failing += report == FailureClass::PRE_FAILURE ? 1 : 0;
        slow += report == FailureClass::SLOW ? 1 : 0;
    }
    if (2 * (failing + slow) <= voters.size() + 1)
    {
        return FailureClass::HEALTHY;
    }
    return failing >= slow ? FailureClass::PRE_FAILURE : FailureClass::SLOW;
}

const Settings&
ClusterEstimate::GetSettings() const
{
    return m_settings;
}

const BottleneckWatch&
ClusterEstimate::GetBottleneck() const
{
    return m_bottleneck;
}

const ServerRecord&
ClusterEstimate::Own() const
{
    return m_own;
}

ServerRecord&
ClusterEstimate::Own()
{
    return m_own;
}

ServerRecord&
ClusterEstimate::Peer(uint32_t id)
{
    return m_peers.try_emplace(id, m_settings.period, m_paths).first->second;
}

const std::map<uint32_t, ServerRecord>&
ClusterEstimate::Peers() const
{
    return m_peers;
}

Loss
ClusterEstimate::LastingLoss(const ServerRecord& server, Nanos now) const
{
    const FailureClass report = server.ReportBesidePauses(now); // these count among the silences
    return {LossOfDelay(server.fitness.commit) + (report == FailureClass::SLOW ? SLOW_LOSS : 0),
            report == FailureClass::PRE_FAILURE ? PRE_FAILURE_LOSS : 0};
}

Loss
ClusterEstimate::OwnLoss(Nanos now) const
{
    Loss loss = LastingLoss(m_own, now);
    loss.slowness +=
        LossOfDelay(m_own.fitness.clients) + LOSS_OF_LATE_REQUESTS * UnheardShare(m_own);
    loss.silences += m_own.FailureLoss(now);
    loss.crashRisk = m_own.report == FailureClass::HEALTHY ? 0 : CrashRisk(m_own, now);
    // The forecast distrusts any heap that fills, but a host that has never paused keeps leading.
    loss.silences += m_own.SilencesInHorizon(now) ? SilenceLoss(m_own, now) : 0;
    return loss;
}

Loss
ClusterEstimate::LeastLossUnder(const ServerRecord& peer, Nanos now) const
{
    Loss loss = LastingLoss(peer, now);
    const bool haveReported = m_own.fitness.clients > Nanos(0);
    if (haveReported)
    {
        const bool reachPeer = peer.fitness.clients > Nanos(0);
        loss.slowness += LossOfDelay(reachPeer ? peer.fitness.clients : FAILOVER);
    }
    if (!haveReported || !m_watchesAll)
    {
        // In the worst case, the clients or the majority are beside this server.
        loss.slowness += LossOfDelay(peer.Distance());
    }
    loss.slowness += LOSS_OF_LATE_REQUESTS * UnheardShare(peer);
    loss.silences += peer.FailureLoss(now);
    loss.crashRisk = CrashRisk(peer, now);
    return loss;
}

double
ClusterEstimate::SilenceLoss(const ServerRecord& server, Nanos now) const
{
    if (!m_forecaster || !server.LastHeartbeat())
    {
        return 0;
    }
    // Followers give up on a longer silence. The forecast sees only the next one.
    const Nanos longest = std::min(m_settings.period + ElectionCost(), FAILOVER);
    return std::max(server.SilencesInHorizon(now).value_or(0), 1.0) *
           ForecastLoss(*m_forecaster, server, m_settings.period, longest);
}

bool
ClusterEstimate::StandsOut(const ServerRecord& peer, Nanos now) const
{
    // Two servers that refuse each other their votes would delay an election.
    if (peer.fitness.report == FailureClass::SLOW ||
        peer.fitness.report == FailureClass::PRE_FAILURE)
    {
        return false;
    }
    std::vector<double> others;
    for (const ServerRecord* other : VotingPeers())
    {
        if (other != &peer)
        {
            others.push_back(LastingLoss(*other, now).Total() + LossOfDelay(other->Distance()));
        }
    }
    if (others.empty())
    {
        return false;
    }
    const auto median = others.begin() + static_cast<std::ptrdiff_t>(others.size()) / 2;
    std::nth_element(others.begin(), median, others.end());
    return IsClearGain({LastingLoss(peer, now).Total()}, {*median});
}

bool
ClusterEstimate::IsStuckLeader(const ServerRecord& peer, Nanos now) const
{
    const bool blocksCommits = m_settings.needsLeadersDisk || peer.fitness.commit >= HANGING_WRITE;
    return peer.Leads() && peer.fitness.write >= HANGING_WRITE && blocksCommits && MayChange(now) &&
           LossOfDelay(m_own.fitness.write) <= CLEARLY_BETTER * LossOfDelay(peer.fitness.write);
}

bool
ClusterEstimate::IsFailedLeader(const ServerRecord& peer, Nanos now) const
{
    const bool isOnTrial =
        m_changes.IsOnTrial(now) && now - m_termSince > JUDGED_REPORTS * TrackRecord::STEP;
    if (!peer.Leads() || !isOnTrial || !MayChange(now) || m_bottleneck.IsSeen(now) ||
        peer.asLeader.LostInLast(JUDGED_REPORTS) < JUDGED_REPORTS * MOST_REQUESTS)
    {
        return false;
    }
    const auto didBetter = [&](const ServerRecord* other) {
        return !other->hasLied && other->IsAwake(now) && other->asLeader.IsKnown(now) &&
               peer.asLeader.ExcessOver(other->asLeader, now) > FAILED_EXCESS &&
               LastingLoss(*other, now).Total() < LastingLoss(peer, now).Total() + CLEARLY_LESS;
    };
    const std::vector<const ServerRecord*> voters = VotingPeers();
    return didBetter(&m_own) || std::ranges::any_of(voters, didBetter);
}

double
ClusterEstimate::GainByChance() const
{
    Nanos write{0};
    Nanos jitter = m_peers.empty() ? Nanos(0) : Nanos::max();
    for (const auto& [id, peer] : m_peers)
    {
        write = std::max(write, peer.fitness.write);
        jitter = std::min(jitter, peer.LastHeartbeat() ? peer.Jitter() : FAILOVER);
    }
    return std::max(WRITES_BY_CHANCE * LossOfDelay(write), JITTERS_BY_CHANCE * LossOfDelay(jitter));
}

bool
ClusterEstimate::MayReturnTo(const ServerRecord& peer, Nanos now) const
{
    return peer.HasLeftFailing() &&
           (peer.fitness.condition == Condition::HEALTHY || IsTroubleCommon(now));
}

bool
ClusterEstimate::IsWorthReturn(const Loss& from, const Loss& to) const
{
    const double cost = InSeconds(TransferCost()) / InSeconds(AFTERMATH);
    return from.Total() - to.Total() >
           std::max({cost, GainByChance(), WORTH_A_RETURN * from.Total()});
}

bool
ClusterEstimate::IsClearGain(const Loss& from, const Loss& to) const
{
    const double margin = std::max(CLEARLY_LESS, GainByChance());
    const double gain = from.Total() - to.Total();
    const double cost = InSeconds(TransferCost()) / InSeconds(HORIZON);
    const bool hasFewerSilences =
        to.silences <= CLEARLY_BETTER * from.silences && from.silences - to.silences > cost;
    return gain > cost && (hasFewerSilences || to.crashRisk < from.crashRisk ||
                           to.Total() <= CLEARLY_BETTER * from.Total() || gain >= margin);
}

std::optional<Nanos>
ClusterEstimate::PatienceWith(const ServerRecord& peer) const
{
    if (!m_forecaster)
    {
        return std::nullopt;
    }
    const double cost = forecast::Ratio(ElectionCost(), m_settings.period);
    const double periods = m_forecaster->Ask(peer.Path().Describe()).Patience(cost);
    return std::chrono::round<Nanos>(periods * m_settings.period);
}

} // namespace ns3::leadership
