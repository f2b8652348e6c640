// SPDX-License-Identifier: MIT
#include "cluster-outages.h"

#include "model/environment/host/nanos.h"
#include "write-pauses.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <ranges>
#include <utility>

/**
 * @file
 * Finds from a run's record who led, the failovers, and when no leader could commit.
 *
 * The start-up lasts until the first commit, and is left out. So that no outage hides in it, it has
 * a limit if that commit never comes, or if a fault or a stall begins before it. The limit is
 * `ElectionTimeoutMax` plus seven round trips and 0.1 s after the warm-up, or 10 s for servers
 * without that attribute.
 *
 * A fault may only weaken the leader, which then serves for a while before it is replaced. Such a
 * failover counts from the last sign that this leader served.
 */

namespace ns3
{

namespace
{

/** @return when which server led; one that dies leads no more */
std::vector<faults::Leadership>
LeadershipsOf(const std::vector<StandingRecord>& standings)
{
    std::vector<faults::Leadership> leaderships;
    std::map<uint32_t, std::size_t> present; // of each server that leads
    for (const StandingRecord& record : standings)
    {
        const bool leads = record.up && record.standing.coordinator;
        const auto known = present.find(record.server);
        if (leads && known == present.end())
        {
            present[record.server] = leaderships.size();
            leaderships.push_back({{ToNanos(record.time), std::nullopt}, record.server});
        }
        else if (!leads && known != present.end())
        {
            leaderships[known->second].span.end = ToNanos(record.time);
            present.erase(known);
        }
    }
    return leaderships;
}

/** @return who votes, from the first servers on */
std::vector<faults::Membership>
MembershipsOf(uint32_t first, uint32_t quorum, const std::vector<RaftOperationOutcome>& operations)
{
    std::vector<uint32_t> voters(first);
    std::iota(voters.begin(), voters.end(), 1);
    std::vector<faults::Membership> memberships{{Nanos::min(), voters, quorum}};
    for (const auto& [operation, done, failure] : operations)
    {
        if (!done || operation.kind == RaftOperation::Kind::TRANSFER)
        {
            continue;
        }
        const auto removed = std::remove(voters.begin(), voters.end(), operation.server);
        voters.erase(removed, voters.end());
        if (operation.kind == RaftOperation::Kind::ADD)
        {
            voters.push_back(operation.server);
        }
        memberships.push_back({ToNanos(*done), voters});
    }
    return memberships;
}

/**
 * A server of a user's protocol may restart as the leader of its old term, and catch up meanwhile.
 * @return the commits of those leaders whose term is the highest that has committed so far
 */
std::vector<LeaderCommits>
WithoutStaleLeaders(const RunRecord& record)
{
    std::vector<LeaderCommits> kept;
    std::map<uint32_t, uint64_t> terms; // in which each server has last led
    uint64_t highest = 0;
    auto next = record.standings.begin();
    for (const LeaderCommits& commits : record.leaders)
    {
        for (; next != record.standings.end() && next->time <= commits.first; ++next)
        {
            if (next->standing.coordinator)
            {
                terms[next->server] = next->standing.attempt;
            }
        }
        if (terms[commits.server] >= highest)
        {
            highest = terms[commits.server];
            kept.push_back(commits);
        }
    }
    return kept;
}

/**
 * A leader that was paused as it was elected may first commit when it wakes, long after it was
 * replaced. That is no tenure.
 */
std::vector<faults::Tenure>
TenuresOf(const std::vector<faults::Leadership>& leaderships,
          const std::vector<LeaderCommits>& commits)
{
    std::vector<faults::Tenure> tenures;
    std::map<uint32_t, const faults::Leadership*> latest; // of each server
    auto leadership = leaderships.begin();
    for (const LeaderCommits& commit : commits)
    {
        const Nanos time = ToNanos(commit.first);
        for (; leadership != leaderships.end() && leadership->span.start <= time; ++leadership)
        {
            latest[leadership->server] = &*leadership;
        }
        const faults::Leadership& own = *latest.at(commit.server);
        if (tenures.empty() || own.span.start >= tenures.back().leadership.span.start)
        {
            tenures.push_back({own, time, ToNanos(commit.last)});
        }
    }
    return tenures;
}

/**
 * Moves each leader's last commit back to its last answer to a write. That is the one before the
 * longest pause of such answers at the time when its successor appears.
 */
void
EndWithLastAnswers(std::vector<faults::Tenure>& tenures, const RunRecord& record)
{
    // A real server is asked for its state every 0.1 s, and serves before it is seen to lead.
    const Time unseen = MilliSeconds(200);
    const std::vector<Time> writes = WritesOf(record);
    for (auto&& [tenure, next] : tenures | std::views::pairwise)
    {
        const Time seen = ToTime(next.leadership.span.start);
        const Time lastAnswer = LongestPause(writes, seen - unseen, seen).start;
        tenure.lastCommit = std::clamp(ToNanos(lastAnswer), tenure.firstCommit, tenure.lastCommit);
    }
}

/** A leader that hands over while no write waits has served until then, whenever it last wrote. */
void
EndWithTransfers(std::vector<faults::Tenure>& tenures, const RunRecord& record)
{
    std::map<Nanos, uint32_t> idleLeaders;
    for (const auto& [time, leader] : record.actions)
    {
        idleLeaders[ToNanos(time)] = leader;
    }
    record.requests.ForEach([&idleLeaders](const RequestRecord& request) {
        if (request.isWrite)
        {
            idleLeaders.erase(idleLeaders.lower_bound(request.call),
                              idleLeaders.lower_bound(request.call + request.waited));
        }
    });
    for (faults::Tenure& tenure : tenures)
    {
        for (auto at = idleLeaders.lower_bound(tenure.lastCommit);
             at != idleLeaders.end() && tenure.leadership.span.Contains(at->first);
             ++at)
        {
            tenure.lastCommit =
                at->second == tenure.leadership.server ? at->first : tenure.lastCommit;
        }
    }
}

std::vector<faults::Campaign>
CampaignsOf(const std::vector<StandingRecord>& standings)
{
    std::vector<faults::Campaign> campaigns;
    std::map<uint32_t, bool> isCampaigning;
    for (const StandingRecord& record : standings)
    {
        const bool asks = record.standing.role.find("candidate") != std::string::npos;
        if (!std::exchange(isCampaigning[record.server], asks) && asks)
        {
            campaigns.push_back({ToNanos(record.time), record.server});
        }
    }
    return campaigns;
}

/** @return when the operator was at work on what was done */
std::vector<faults::Span>
SpansOf(const std::vector<RaftOperationOutcome>& operations)
{
    std::vector<faults::Span> spans;
    for (const RaftOperationOutcome& outcome : operations)
    {
        if (outcome.done)
        {
            spans.push_back({ToNanos(outcome.operation.start), ToNanos(*outcome.done)});
        }
    }
    return spans;
}

/** With a twin, an earlier leader may still answer. Its clients then wait for no failover. */
void
DropNeedlessFailovers(const std::vector<faults::Tenure>& tenures, ClusterOutages& outages)
{
    for (std::optional<faults::Failover>& failover : outages.failovers)
    {
        if (!failover || failover->start < ToNanos(outages.endOfStartUp) ||
            outages.downtime.outages.Contains(failover->start))
        {
            continue;
        }
        const auto stillCommits = [start = failover->start](const faults::Tenure& tenure) {
            return tenure.lastCommit > start;
        };
        if (!failover->isDone ||
            std::ranges::any_of(tenures | std::views::take(failover->tenure), stillCommits))
        {
            failover.reset();
        }
    }
}

/** @return each leader from its first commit on; all servers, where they need no leader */
std::vector<faults::Leadership>
CommittersOf(const std::vector<faults::Tenure>& tenures, uint32_t withoutLeader)
{
    std::vector<faults::Leadership> committers;
    committers.reserve(tenures.size() + withoutLeader);
    for (const faults::Tenure& tenure : tenures)
    {
        committers.push_back(
            {{tenure.firstCommit, tenure.leadership.span.end}, tenure.leadership.server});
    }
    for (uint32_t server = 1; server <= withoutLeader; ++server)
    {
        committers.push_back({{}, server});
    }
    return committers;
}

/** @return what keeps servers from running or from each other, with the stalls of healthy hosts */
faults::FaultLog
WithStalls(const faults::FaultLog& log, const std::vector<faults::PauseSpan>& stalls)
{
    faults::FaultLog all;
    all.downs = log.downs;
    all.cuts = log.cuts;
    all.degradations = log.degradations;
    std::merge(log.pauses.begin(),
               log.pauses.end(),
               stalls.begin(),
               stalls.end(),
               std::back_inserter(all.pauses),
               [](const auto& a, const auto& b) { return a.span.start < b.span.start; });
    return all;
}

faults::StalledDisks
StalledDisksOf(const faults::FaultLog& log, const RunSetting& setting)
{
    faults::StalledDisks disks{{}, setting.leaderWaitsForDisk};
    for (const faults::FaultRecord& fault : log.faults)
    {
        if (fault.kind == faults::FaultKind::DISK_STALL)
        {
            disks.spans.push_back({fault.span, fault.node});
        }
    }
    return disks;
}

} // namespace

Time
EndOfStartUp(std::optional<Time> ready,
             const faults::FaultLog& log,
             const RunSpan& span,
             const RunSetting& setting)
{
    const Time end = ready.value_or(span.end);
    const auto isEarlier = [end](const auto& each) { return ToTime(each.span.start) < end; };
    const bool isDisturbed = !ready || std::ranges::any_of(log.faults, isEarlier) ||
                             std::ranges::any_of(setting.stalls, isEarlier);
    return std::clamp(isDisturbed ? std::min(end, span.begin + setting.longestStartUp) : end,
                      std::min(span.begin, span.end),
                      span.end);
}

ClusterOutages
MeasureOutages(const RunRecord& record,
               const faults::FaultLog& log,
               const RunSpan& span,
               const RunSetting& setting,
               uint32_t voters)
{
    const std::vector<RaftOperationOutcome>& operations = setting.operations;
    faults::LabelOptions cluster;
    cluster.servers = std::max(voters, 1U);
    const bool isChain = setting.protocol.kind == ProtocolTraits::Kind::CHAIN;
    std::vector<faults::Leadership> leaderships;
    std::vector<LeaderCommits> commits;
    if (!isChain) // whose proposers take turns
    {
        leaderships = LeadershipsOf(record.standings);
        commits = setting.protocol.isRegistered ? WithoutStaleLeaders(record) : record.leaders;
    }
    std::vector<faults::Tenure> tenures = TenuresOf(leaderships, commits);
    if (setting.areServersReal)
    {
        EndWithLastAnswers(tenures, record);
    }
    EndWithTransfers(tenures, record);
    const faults::Succession succession{std::move(tenures),
                                        CampaignsOf(record.standings),
                                        MembershipsOf(voters, setting.quorum, operations),
                                        setting.stalls,
                                        SpansOf(operations)};
    const faults::FaultLog withStalls = WithStalls(log, setting.stalls);
    const faults::FaultHistory history(withStalls, cluster);
    const auto timesNotLed = [&](const std::vector<faults::Leadership>& spans,
                                 Time from,
                                 const faults::StalledDisks& disks) {
        const judge::TimeSpan all{ToNanos(from), ToNanos(span.end)};
        judge::TimeSet led;
        for (const faults::Span& each :
             faults::TimesLed(history, spans, succession.memberships, all.start, all.end, disks))
        {
            led.Add({each.start, each.end.value_or(all.end)});
        }
        return judge::TimeSet(all).Without(led);
    };

    ClusterOutages outages;
    outages.needsLeader = setting.protocol.isRegistered
                              ? !leaderships.empty() || (setting.hasLog && !record.firstCommit)
                              : !isChain;
    outages.failovers =
        faults::FindFailovers(faults::FaultHistory(log, cluster), succession, ToNanos(span.end));
    outages.leaderless = ToTime(timesNotLed(leaderships, span.begin, {}).Length());
    // The other servers of a user's protocol may commit before its leader does.
    const bool waitsForLeader = setting.protocol.isRegistered && !record.leaders.empty();
    const auto ready = waitsForLeader   ? record.leaders.front().first
                       : setting.hasLog ? record.firstCommit
                                        : span.begin;
    const Time from = outages.endOfStartUp = EndOfStartUp(ready, log, span, setting);

    judge::TimeSet leaderless =
        timesNotLed(CommittersOf(succession.tenures, outages.needsLeader ? 0 : setting.servers),
                    from,
                    StalledDisksOf(log, setting));
    for (const std::optional<faults::Failover>& failover : outages.failovers)
    {
        if (failover)
        {
            leaderless.Add({failover->start, failover->start + failover->Length()});
        }
    }
    outages.downtime =
        MeasureDowntime(record, setting, leaderless, {ToNanos(from), ToNanos(span.end)});
    DropNeedlessFailovers(succession.tenures, outages);
    if (from < span.end)
    {
        outages.uptime =
            1 - outages.downtime.Length().GetSeconds() / (span.end - from).GetSeconds();
    }
    return outages;
}

} // namespace ns3
