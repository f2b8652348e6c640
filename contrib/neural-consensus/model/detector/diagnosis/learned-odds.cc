// SPDX-License-Identifier: MIT
#include "learned-odds.h"

#include "class-reporter.h"

#include <algorithm>
#include <functional>
#include <ranges>
#include <utility>

namespace ns3::neural
{

namespace
{

/**
 * By output. A single row of a healthy server has odds near -5. One of a faulty memory or disk has
 * over 0, since hosts report these. The other faults may show only in many rows together.
 */
constexpr ClusterNetwork::ServerOdds ABOVE_SECOND_OBSERVER{4, 2.5, 2.5, 4, 4, 4};
/** To accuse an honest server is worse than to call a healthy one slow. */
constexpr float BENEFIT_OF_DOUBT = 3;
/** A liar is a witness, too, and its reports make honest peers seem to contradict themselves. */
constexpr float BENEFIT_BESIDE_LIAR = 6;
/** Many servers recover at the last moment, so these odds stay low even before a crash. */
constexpr float ODDS_OF_WARNING = -2;
/** A second, over which an explanation scores again and a link has to stay slow. */
constexpr std::size_t REMEMBERED_STEPS = 5;

ClusterNetwork::ServerOdds
Corroborated(ClusterNetwork::ServerOdds odds, std::vector<ClusterNetwork::ServerOdds> alone)
{
    for (std::size_t i = 0; alone.size() >= 3 && i < odds.size(); ++i)
    {
        std::ranges::nth_element(alone, alone.begin() + 1, std::greater(), [i](const auto& each) {
            return each[i];
        });
        if (const float most = alone[1][i] + ABOVE_SECOND_OBSERVER[i]; !OddsThreshold().Opens(most))
        {
            odds[i] = std::min(odds[i], most);
        }
    }
    return odds;
}

} // namespace

LearnedOdds::LearnedOdds(ClusterNetwork network, Nanos tick)
    : m_network(std::move(network)),
      m_tick(tick),
      m_past(REMEMBERED_STEPS)
{
}

void
LearnedOdds::TakeRow(Nanos time, Path path, const std::vector<float>& row, bool hasDiskAlarm)
{
    LatestRow& latest = m_rows[path];
    latest.time = time;
    latest.features = row;
    latest.hasDiskAlarm = hasDiskAlarm;
}

const ClusterOdds&
LearnedOdds::Step(const ClusterView& view)
{
    if (view.Now() - m_lastStep < CLUSTER_STEP)
    {
        return m_odds;
    }
    m_lastStep = view.Now();
    Rows rows;
    std::ranges::copy_if(m_rows, std::back_inserter(rows), [&](const auto& each) {
        return view.Now() - each.second.time <= m_tick + DIAGNOSIS_STEP &&
               !view.IsRemoved(each.first.to);
    });
    m_steps += rows.empty() ? 0 : 1;
    m_past.push_back({m_network.GetStates(), std::move(rows)});
    m_odds = Judge(m_network, m_past.back().rows);
    m_past.back().links = m_odds.links;
    for (auto& [link, odds] : m_odds.links)
    {
        odds = LowestOddsOf(link);
    }
    if (m_steps <= CLUSTER_FIRST_STEPS)
    {
        m_odds = {{}, {}, true};
    }
    return m_odds;
}

float
LearnedOdds::LowestOddsOf(Link link) const
{
    return std::ranges::min(m_past | std::views::transform([link](const PastStep& step) {
                                const auto found = step.links.find(link);
                                return found == step.links.end() ? -CERTAIN_ODDS : found->second;
                            }));
}

std::vector<float>
LearnedOdds::Rescore(const std::set<uint32_t>& servers,
                     const Incident& incident,
                     std::span<const Counterfactual> cases) const
{
    const auto isAmong = [&servers](const auto& row) {
        return servers.contains(row.first.from) && servers.contains(row.first.to);
    };
    ClusterNetwork network = m_network;
    Rows rows;
    std::vector<float> odds;
    for (const Counterfactual& each : cases)
    {
        const bool hasUsualDisks = each.putBack[std::to_underlying(Measured::WRITE_TIME)];
        ClusterOdds last;
        network.SetStates(m_past.front().before);
        for (const PastStep& step : m_past)
        {
            rows.assign_range(step.rows | std::views::filter(isAmong));
            for (auto& [path, row] : rows)
            {
                each.Apply(path, row.features);
                row.hasDiskAlarm = row.hasDiskAlarm && !hasUsualDisks;
            }
            last = Judge(network, rows);
        }
        odds.push_back(last.Of(incident).value_or(-CERTAIN_ODDS));
    }
    return odds;
}

ClusterOdds
LearnedOdds::Judge(ClusterNetwork& network, const Rows& rows)
{
    std::vector<ClusterNetwork::Row> inputs;
    std::map<uint32_t, std::size_t> runningOut; // by server, the rows that show it
    std::map<uint32_t, std::size_t> diskAlarms;
    for (const auto& [path, latest] : rows)
    {
        inputs.push_back({{path.to, path.from}, latest.features.data()});
        runningOut[path.from] += IsRunningOut(latest.features) ? 1 : 0;
        diskAlarms[path.from] += latest.hasDiskAlarm ? 1 : 0;
    }
    ClusterNetwork::Odds found = network.Step(inputs);
    ClusterOdds result{{}, std::move(found.links), true};
    if (rows.empty())
    {
        return result;
    }
    const auto lieOf = [](const auto& server) { return server.second[LIE_OUTPUT]; };
    const uint32_t likeliestLiar = std::ranges::max_element(found.servers, {}, lieOf)->first;
    for (auto& [id, each] : found.servers)
    {
        const bool mayCrash = each[WARNING_OUTPUT] > ODDS_OF_WARNING;
        each[LIE_OUTPUT] -= id == likeliestLiar ? BENEFIT_OF_DOUBT : BENEFIT_BESIDE_LIAR;
        const std::size_t observers = found.alone.at(id).size();
        const ClusterNetwork::ServerOdds odds = Corroborated(each, std::move(found.alone.at(id)));
        ClusterOdds::Server& server = result.servers[id];
        for (const FailureCause cause : {FailureCause::PROCESSOR,
                                         FailureCause::MEMORY,
                                         FailureCause::DISK,
                                         FailureCause::LINK})
        {
            server.slow[cause] = odds[OutputOf(cause)];
        }
        if (2 * diskAlarms[id] > observers)
        {
            server.slow[FailureCause::DISK] =
                std::max(server.slow[FailureCause::DISK], CERTAIN_ODDS);
        }
        server.isFailing = mayCrash && 2 * runningOut[id] >= observers;
        server.lie = odds[LIE_OUTPUT];
    }
    return result;
}

} // namespace ns3::neural
