// SPDX-License-Identifier: MIT
#include "long-silences.h"

#include "model/detector/features/feature-columns.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <span>

namespace ns3::neural
{

void
MarkLongSilences(CorpusRun& run)
{
    using Seconds = std::chrono::duration<float>;
    constexpr Seconds SHORTEST{1};
    constexpr float FEWEST_MISSED = 5;
    constexpr std::chrono::seconds AFTERMATH{1};

    const std::size_t width = FeatureNames(run.profile).size();
    const auto columns = ColumnsOf({"time_since_last_message", "missed_heartbeats"});
    std::map<std::pair<uint32_t, uint32_t>, std::vector<std::size_t>> rowsOfPairs;
    for (const auto [index, row] : std::views::enumerate(run.rows))
    {
        rowsOfPairs[{row.observer, row.target}].push_back(index);
    }
    const auto timeOf = [&run](std::size_t index) { return run.rows[index].time; };
    for (const std::vector<std::size_t>& rows : std::views::values(rowsOfPairs))
    {
        for (const std::size_t index : rows)
        {
            const auto features = std::span(run.features).subspan(index * width, width);
            const Seconds silence{features[columns[0]]};
            if (silence < SHORTEST || features[columns[1]] < FEWEST_MISSED)
            {
                continue;
            }
            const auto start =
                timeOf(index) - std::chrono::floor<std::chrono::nanoseconds>(silence);
            const auto first = std::ranges::upper_bound(rows, start, {}, timeOf);
            const auto last = std::ranges::upper_bound(rows, timeOf(index) + AFTERMATH, {}, timeOf);
            for (const std::size_t silent : std::ranges::subrange(first, last))
            {
                run.rows[silent].naturalSilence = true;
            }
        }
    }
}

} // namespace ns3::neural
