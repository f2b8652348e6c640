// SPDX-License-Identifier: MIT
#include "cluster-batch.h"

#include <algorithm>
#include <ranges>
#include <span>

namespace ns3::neural
{

namespace
{

using Places = std::vector<std::vector<int64_t>>;

constexpr std::size_t STRETCHES_OF_A_LANE = 4;

/** @return the lists one behind the other, each as long as the longest, or as `least` */
std::vector<int64_t>
FilledUp(Places lists, std::size_t filler, std::size_t least = 1)
{
    const std::size_t longest = std::ranges::max(lists, {}, std::ranges::size).size();
    for (std::vector<int64_t>& list : lists)
    {
        list.resize(std::max(longest, least), static_cast<int64_t>(filler));
    }
    return lists | std::views::join | std::ranges::to<std::vector>();
}

/** Appends one step of a table with a row for each step, or fills that row if the run is over. */
template <typename Value>
void
AppendStep(std::vector<Value>& batch,
           const std::vector<Value>& table,
           std::size_t steps,
           std::optional<std::size_t> step,
           Value filler)
{
    const std::size_t width = table.size() / steps;
    if (step && *step < steps)
    {
        batch.append_range(std::span(table).subspan(*step * width, width));
    }
    else
    {
        batch.insert(batch.end(), width, filler);
    }
}

} // namespace

ClusterLanes::ClusterLanes(const std::vector<ClusterRun>& runs, std::size_t lanes, uint64_t seed)
    : m_runs(runs),
      m_lanes(lanes),
      m_random(seed)
{
    for (const ClusterRun& run : runs)
    {
        m_stepsUpTo.push_back(run.steps + (m_stepsUpTo.empty() ? 0 : m_stepsUpTo.back()));
    }
}

std::size_t
ClusterLanes::BatchesOfEpoch() const
{
    return (m_stepsUpTo.back() - 1) / (m_lanes.size() * ClusterBatch::STEPS) + 1;
}

/** A lane that would begin before its run begins with it, since young features need practice. */
ClusterLanes::Lane
ClusterLanes::Draw()
{
    const auto found = std::ranges::upper_bound(m_stepsUpTo, m_random.Below(m_stepsUpTo.back()));
    const ClusterRun& run = m_runs[found - m_stepsUpTo.begin()];
    const std::size_t end = m_random.Below(run.steps);
    return {&run, end - std::min(end, ClusterBatch::STEPS), STRETCHES_OF_A_LANE, std::nullopt};
}

ClusterBatch
ClusterLanes::Next()
{
    ClusterBatch batch;
    Places about;
    Places by;
    Places ofLinks;
    Places ofRuns;
    for (Lane& lane : m_lanes)
    {
        if (lane.stretchesLeft == 0 || lane.step + ClusterBatch::STEPS / 2 > lane.run->steps)
        {
            lane = Draw();
        }
        const ClusterRun& run = *lane.run;
        const auto first = static_cast<int64_t>(batch.servers);
        ofRuns.emplace_back();
        for (uint32_t server = 0; server < run.servers; ++server)
        {
            ofRuns.back().push_back(first + server);
            batch.runOfServer.push_back(std::ssize(ofRuns) - 1);
            batch.earlierServer.push_back(
                lane.firstServer ? static_cast<int64_t>(1 + *lane.firstServer + server) : 0);
        }
        batch.servers += run.servers;
        about.resize(batch.servers);
        by.resize(batch.servers);
        ofLinks.resize(batch.links + run.links.size());
        for (const auto& [observer, peer] : run.pairs)
        {
            const auto pair = static_cast<int64_t>(batch.pairs++);
            const ClusterRun::Ends ends = std::minmax(observer, peer);
            const auto link = std::ranges::lower_bound(run.links, ends) - run.links.begin();
            about[first + peer].push_back(pair);
            by[first + observer].push_back(pair);
            ofLinks[batch.links + link].push_back(pair);
            batch.peerOfPair.push_back(first + peer);
        }
        for (const auto& [a, b] : run.links)
        {
            batch.endsOfLink.append_range(std::array{first + a, first + b});
        }
        batch.links += run.links.size();
    }
    batch.pairsAbout = FilledUp(about, batch.pairs);
    batch.pairsBy = FilledUp(by, batch.pairs);
    batch.pairsOfLink = FilledUp(ofLinks, batch.pairs, 2);
    batch.serversOfRun = FilledUp(ofRuns, batch.servers);

    for (std::size_t i = 0; i < ClusterBatch::STEPS; ++i)
    {
        for (const auto& [run, first, left, goesOn] : m_lanes)
        {
            const std::size_t step = first + i;
            const auto labelled =
                goesOn || i >= CLUSTER_FIRST_STEPS ? std::optional(step) : std::nullopt;
            AppendStep<int8_t>(batch.rows, run->rows, run->steps, step, 0);
            AppendStep<int8_t>(batch.isPresent, run->isPresent, run->steps, step, 0);
            AppendStep(batch.serverLabels,
                       run->serverLabels,
                       run->steps,
                       labelled,
                       ClusterRun::ANY);
            AppendStep(batch.linkLabels, run->linkLabels, run->steps, labelled, ClusterRun::ANY);
        }
    }
    for (const auto [index, lane] : std::views::enumerate(m_lanes))
    {
        lane.step += ClusterBatch::STEPS;
        --lane.stretchesLeft;
        lane.firstServer = ofRuns[index].front();
    }
    return batch;
}

} // namespace ns3::neural
