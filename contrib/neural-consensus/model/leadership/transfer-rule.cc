// SPDX-License-Identifier: MIT
#include "transfer-rule.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3::leadership
{

namespace
{

/** Each place that a peer had in the last order adds this share of its loss, and this loss. */
constexpr double SHARE_OF_A_PLACE = 0.02;
constexpr double LOSS_OF_A_PLACE = 0.002;

/** A record counts less in the order, or a failing server that has never led would come first. */
constexpr double LOSS_OF_RECORD_IN_ORDER = LOSS_OF_LATE_REQUESTS / 10;

constexpr int SILENT_PERIODS = 8;

constexpr const char* TOO_SOON =
    "ChangeInterval has not passed, or the last changes have not helped";

std::vector<uint32_t>
InOrder(std::vector<std::pair<double, uint32_t>> ranked)
{
    std::ranges::sort(ranked);
    std::vector<uint32_t> ids(ranked.size());
    std::ranges::transform(ranked, ids.begin(), [](const auto& each) { return each.second; });
    return ids;
}

/** A bad record keeps leadership away sooner than it moves it, since a move has risks of its own.
 */
constexpr double WEIGHT_AGAINST_A_MOVE = 3;

/**
 * @return the estimate for the leader, with what clients have really lost under it beyond a peer. A
 *         bad record is a reason to go back, but none to try a server that has never led.
 */
Loss
LossOfStaying(Loss estimated, const TrackRecord& leader, const TrackRecord& peer, Nanos now)
{
    estimated.silences +=
        peer.IsKnown(now) ? LOSS_OF_LATE_REQUESTS * leader.ExcessOver(peer, now) : 0;
    return estimated;
}

/** @return the same for the peer. A leader's first seconds excuse nothing, as it inherits a
 * backlog. */
Loss
LossOfMoving(Loss estimated, const TrackRecord& leader, const TrackRecord& peer, Nanos now)
{
    static const TrackRecord clean;
    const double excess = peer.ExcessOver(leader.IsShort() ? clean : leader, now);
    estimated.silences += WEIGHT_AGAINST_A_MOVE * LOSS_OF_LATE_REQUESTS * excess;
    return estimated;
}

const char*
Explain(const ClusterEstimate& estimate, const Loss& from, const Loss& to)
{
    if (to.crashRisk < from.crashRisk)
    {
        return "a majority reports a failing resource here";
    }
    if (from.silences - to.silences >= from.slowness - to.slowness)
    {
        return "a pause or a failure is likelier here";
    }
    return estimate.UnheardShare(estimate.Own()) > 0 ? "some clients do not reach this server"
                                                     : "requests would be clearly quicker there";
}

/** @return the urgency of a move from the leader's estimated loss to that under a peer */
Urgency
UrgencyOf(const ClusterEstimate& estimate, const Loss& own, const Loss& there, bool hasLostMore)
{
    const bool pausesMore =
        own.silences - there.silences >=
        std::max(own.slowness - there.slowness, own.crashRisk - there.crashRisk);
    return hasLostMore || pausesMore || estimate.UnheardShare(estimate.Own()) >= MOST_REQUESTS
               ? Urgency::DOWNTIME
               : Urgency::SLOWNESS;
}

} // namespace

Advice
AdviseTransfer(const ClusterEstimate& estimate, Nanos now)
{
    const bool expectsCrash = estimate.Own().report == detection::FailureClass::PRE_FAILURE;
    if (!estimate.MayChange(now, expectsCrash ? Urgency::CRASH : Urgency::DOWNTIME))
    {
        return {{}, TOO_SOON};
    }
    const Loss own = estimate.OwnLoss(now);
    std::vector<std::pair<double, uint32_t>> better;
    std::map<uint32_t, const char*> whyLeave;
    const BottleneckWatch& bottleneck = estimate.GetBottleneck();
    const char* whyStay = bottleneck.IsSeen(now) ? "a bottleneck may make each leader slow"
                                                 : "no peer would be a clearly better leader";
    for (const auto& [id, peer] : estimate.Peers())
    {
        const bool mayReturn = estimate.MayReturnTo(peer, now);
        const auto pays = [&estimate, mayReturn](const Loss& from, const Loss& to) {
            return estimate.IsClearGain(from, to) ||
                   (mayReturn && estimate.IsWorthReturn(from, to));
        };
        const bool isAsSlow = bottleneck.IsSeen(now) && !bottleneck.Spares(peer, now);
        const Loss here =
            isAsSlow ? own : LossOfStaying(own, estimate.Own().asLeader, peer.asLeader, now);
        Loss estimated = estimate.LeastLossUnder(peer, now);
        if (isAsSlow)
        {
            // The delays would move with the leadership, and so would the late requests.
            estimated.slowness += std::max(0.0, estimate.Own().DelayLoss() - peer.DelayLoss());
        }
        if (!peer.votes || peer.hasLied || !peer.IsAwake(now) || !pays(here, estimated))
        {
            continue;
        }
        estimated.silences += estimate.SilenceLoss(peer, now);
        const Loss there = LossOfMoving(estimated, estimate.Own().asLeader, peer.asLeader, now);
        const bool seemsBetter = pays(own, estimated);
        // Under load, each new leader soon has a worse record than one that led before the load.
        const bool hasLostMore = here.silences > own.silences && !estimate.IsOnTrial(now);
        const Urgency urgency =
            expectsCrash ? Urgency::CRASH : UrgencyOf(estimate, own, estimated, hasLostMore);
        if (pays(here, there) && !estimate.MayChange(now, urgency))
        {
            whyStay = TOO_SOON;
        }
        else if (pays(here, there))
        {
            better.emplace_back(there.Total() - here.Total(), id);
            whyLeave[id] = seemsBetter ? Explain(estimate, own, estimated)
                                       : "clients have lost less under an earlier leader";
        }
        else if (seemsBetter)
        {
            whyStay = "a peer seems better, but clients have lost more under it";
        }
    }
    if (better.empty())
    {
        return {{}, whyStay};
    }
    const std::vector<uint32_t> successors = InOrder(better);
    using enum raft::TransferCause;
    return {successors,
            whyLeave.at(successors.front()),
            own.slowness > own.silences + own.crashRisk ? SLOWNESS : EXPECTED_OUTAGE};
}

Advice
AdviseByHeap(const ClusterEstimate& estimate, Nanos now)
{
    const auto heapOf = [](const ServerRecord& server) {
        return server.LastHeartbeat() ? server.LastHeartbeat()->heap : std::nullopt;
    };
    const float limit = estimate.GetSettings().heapLimit;
    if (const auto own = heapOf(estimate.Own()); own && own->young > limit)
    {
        std::vector<std::pair<double, uint32_t>> emptier;
        for (const auto& [id, peer] : estimate.Peers())
        {
            if (const auto heap = heapOf(peer);
                peer.IsAwake(now) && heap && heap->young < limit &&
                estimate.UnheardShare(peer) <= estimate.UnheardShare(estimate.Own()))
            {
                emptier.emplace_back(heap->young, id);
            }
        }
        return estimate.MayChange(now) ? Advice{InOrder(std::move(emptier)), "the heap is full"}
                                       : Advice{{}, TOO_SOON};
    }
    Advice advice = estimate.GetSettings().namesSuccessors ? AdviseTransfer(estimate, now)
                                                           : Advice{{}, "the heap has room"};
    const auto isFull = [&](uint32_t id) {
        const auto heap = heapOf(estimate.Peers().at(id));
        return heap && heap->young >= limit;
    };
    auto& peers = advice.successors;
    std::erase_if(peers, isFull);
    return advice;
}

std::vector<uint32_t>
RankSuccessors(const ClusterEstimate& estimate, const std::vector<uint32_t>& before, Nanos now)
{
    std::vector<std::pair<double, uint32_t>> ranked;
    for (const auto& [id, peer] : estimate.Peers())
    {
        // Without a silent peer, the others may lack a majority. Its own last word is no better.
        const bool isSilent =
            now - peer.LastMessage().value_or(now) > SILENT_PERIODS * estimate.GetSettings().period;
        const Nanos commit = isSilent ? FAILOVER : peer.fitness.commitAsSuccessor;
        const double loss =
            estimate.LeastLossUnder(peer, now).Total() + estimate.SilenceLoss(peer, now) +
            LossOfDelay(commit - peer.fitness.commit) +
            LOSS_OF_RECORD_IN_ORDER * peer.asLeader.ExcessOver(estimate.Own().asLeader, now);
        const auto place = static_cast<double>(std::ranges::find(before, id) - before.begin());
        if (peer.LastHeartbeat())
        {
            ranked.emplace_back(loss + place * (SHARE_OF_A_PLACE * loss + LOSS_OF_A_PLACE), id);
        }
    }
    return InOrder(std::move(ranked));
}

} // namespace ns3::leadership
