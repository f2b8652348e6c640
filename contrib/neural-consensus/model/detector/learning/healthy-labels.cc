// SPDX-License-Identifier: MIT
#include "healthy-labels.h"

#include "model/detector/features/feature-columns.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace ns3::neural
{

namespace
{

/** @param rows the indices of one pair's rows, in the order of time */
void
LabelCutsOfPair(CorpusRun& run, const std::vector<std::size_t>& rows)
{
    using Seconds = std::chrono::duration<float>;
    constexpr Seconds SHORTEST_CUT{1};
    constexpr float MISSED_IN_A_CUT = 5;
    constexpr float MISSED_TO_SHOW = 2;
    constexpr std::chrono::seconds AFTERMATH{1};

    const std::size_t width = FeatureNames(run.profile).size();
    const auto columns = ColumnsOf({"time_since_last_message", "missed_heartbeats"});
    const auto missedAt = [&](std::size_t row) { return run.features[row * width + columns[1]]; };
    const auto timeOf = [&run](std::size_t row) { return run.rows[row].time; };
    for (const std::size_t now : rows)
    {
        const Seconds silence{run.features[now * width + columns[0]]};
        if (silence < SHORTEST_CUT || missedAt(now) < MISSED_IN_A_CUT)
        {
            continue;
        }
        const auto start = timeOf(now) - std::chrono::floor<std::chrono::nanoseconds>(silence);
        const auto first = std::ranges::upper_bound(rows, start, {}, timeOf);
        const auto last = std::ranges::upper_bound(rows, timeOf(now) + AFTERMATH, {}, timeOf);
        for (const std::size_t index : std::ranges::subrange(first, last))
        {
            CorpusRow& row = run.rows[index];
            if (index <= now && missedAt(index) >= MISSED_TO_SHOW)
            {
                row.label = FailureClass::PARTITIONED;
            }
            row.naturalSilence = row.label == FailureClass::HEALTHY;
        }
    }
}

} // namespace

void
LabelAsHealthy(CorpusRun& run)
{
    run.subtypes = {"none"};
    run.hasOracle = false;
    std::map<std::pair<uint32_t, uint32_t>, std::vector<std::size_t>> rowsOfPairs;
    for (const auto [index, row] : std::views::enumerate(run.rows))
    {
        row = HealthyRowLike(row);
        rowsOfPairs[{row.observer, row.target}].push_back(index);
    }
    for (const std::vector<std::size_t>& rows : std::views::values(rowsOfPairs))
    {
        LabelCutsOfPair(run, rows);
    }
}

CorpusRow
HealthyRowLike(const CorpusRow& other)
{
    CorpusRow row;
    row.time = other.time;
    row.observer = other.observer;
    row.target = other.target;
    row.label = FailureClass::HEALTHY;
    row.identifiable.fill(true);
    row.weight = 1;
    return row;
}

} // namespace ns3::neural
