// SPDX-License-Identifier: MIT
#include "measured-series.h"

#include <algorithm>
#include <cmath>
#include <ranges>

namespace ns3
{

MeasuredSeries::MeasuredSeries(const std::string& path, std::vector<MicroSpan> spans)
{
    std::vector<std::string> columns{"time_s", "observer", "target"};
    const std::size_t first = columns.size();
    columns.append_range(neural::Measurements() |
                         std::views::transform(&neural::Measurement::Column));
    codec::CsvTable table(path, columns);
    std::ranges::sort(spans, std::greater()); // the next one is the last
    while (!spans.empty() && table.Next())
    {
        const int64_t time = MicrosOf(table, 0);
        while (!spans.empty() && spans.back().second < time)
        {
            spans.pop_back();
        }
        if (spans.empty() || time < spans.back().first)
        {
            continue;
        }
        auto& [pair, readings] = m_rows[time].emplace_back();
        pair = {table.Number<uint32_t>(1), table.Number<uint32_t>(2)};
        for (std::size_t i = 0; i < readings.size(); ++i)
        {
            readings[i] = table.Cell(first + i).empty() ? NAN : table.Number<float>(first + i);
        }
    }
}

MeasuredSeries::Series
MeasuredSeries::MedianOf(std::size_t measurement,
                         MicroSpan span,
                         const std::function<bool(WatchedPair)>& isChosen,
                         std::optional<float> level) const
{
    constexpr std::size_t FIRST_ROWS = 10;
    std::map<WatchedPair, Series> ofPairs;
    for (const auto& [time, rows] :
         std::ranges::subrange(m_rows.lower_bound(span.first), m_rows.upper_bound(span.second)))
    {
        for (const auto& [pair, readings] : rows)
        {
            if (isChosen(pair) && !std::isnan(readings[measurement]))
            {
                ofPairs[pair][time] = readings[measurement];
            }
        }
    }
    std::map<int64_t, std::vector<float>> values;
    for (const Series& own : ofPairs | std::views::values)
    {
        const auto first = own | std::views::values | std::views::take(FIRST_ROWS);
        const float shift =
            level ? *level - neural::QuantileOf(std::ranges::to<std::vector>(first), 0.5) : 0;
        for (const auto& [time, value] : own)
        {
            values[time].push_back(value + shift);
        }
    }
    Series series;
    for (const auto& [time, each] : values)
    {
        series[time] = neural::QuantileOf(each, 0.5);
    }
    return series;
}

} // namespace ns3
