// SPDX-License-Identifier: MIT
#include "cluster-outages.h"

#include "model/faults/fault-kind.h"
#include "model/host/nanos.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <numeric>
#include <utility>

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
MembershipsOf(uint32_t first, const std::vector<RaftOperationOutcome>& operations)
{
    std::vector<uint32_t> voters(first);
    std::iota(voters.begin(), voters.end(), 1);
    std::vector<faults::Membership> memberships{{faults::Nanos::min(), voters}};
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

std::vector<faults::Tenure>
TenuresOf(const std::vector<faults::Leadership>& leaderships,
          const std::vector<FirstCommit>& commits)
{
    std::vector<faults::Tenure> tenures;
    std::map<uint32_t, const faults::Leadership*> latest; // of each server
    auto leadership = leaderships.begin();
    for (const FirstCommit& commit : commits)
    {
        const faults::Nanos time = ToNanos(commit.time);
        for (; leadership != leaderships.end() && leadership->span.start <= time; ++leadership)
        {
            latest[leadership->server] = &*leadership;
        }
        tenures.push_back({*latest.at(commit.server), time});
    }
    return tenures;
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
EndOfStartUp(std::optional<Time> ready, const faults::FaultLog& log, const RunSpan& span)
{
    Time end = ready.value_or(span.begin);
    for (const faults::FaultRecord& fault : log.faults)
    {
        if (!faults::Describe(fault.kind).isMild)
        {
            end = std::min(end, ToTime(fault.span.start));
        }
    }
    return std::clamp(end, std::min(span.begin, span.end), span.end);
}

ClusterOutages
MeasureOutages(const RunRecord& record,
               const faults::FaultLog& log,
               const RunSpan& span,
               const RunSetting& setting,
               uint32_t voters,
               const std::vector<RaftOperationOutcome>& operations)
{
    faults::LabelOptions cluster;
    cluster.servers = std::max(voters, 1U);
    const std::vector<faults::Leadership> leaderships = LeadershipsOf(record.standings);
    const faults::Succession succession{TenuresOf(leaderships, record.firstCommits),
                                        CampaignsOf(record.standings),
                                        MembershipsOf(voters, operations)};
    const faults::FaultLog withStalls = WithStalls(log, setting.stalls);
    const faults::FaultHistory history(withStalls, cluster);
    const auto timeNotLed = [&](const std::vector<faults::Leadership>& spans,
                                Time from,
                                const faults::StalledDisks& disks) {
        return span.end - from -
               ToTime(faults::TimeLed(history,
                                      spans,
                                      succession.memberships,
                                      ToNanos(from),
                                      ToNanos(span.end),
                                      disks));
    };
    std::vector<faults::Leadership> committing;
    committing.reserve(succession.tenures.size());
    for (const auto& [leadership, firstCommit] : succession.tenures)
    {
        committing.push_back({{firstCommit, leadership.span.end}, leadership.server});
    }

    ClusterOutages outages;
    outages.leaderless = timeNotLed(leaderships, span.begin, {});
    const Time from = EndOfStartUp(record.firstCommit, log, span);
    outages.downtime = timeNotLed(committing, from, StalledDisksOf(log, setting));
    if (from < span.end)
    {
        outages.uptime = 1 - outages.downtime.GetSeconds() / (span.end - from).GetSeconds();
    }
    outages.failovers =
        faults::FindFailovers(faults::FaultHistory(log, cluster), succession, ToNanos(span.end));
    return outages;
}

} // namespace ns3
