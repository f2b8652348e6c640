// SPDX-License-Identifier: MIT
#include "pair-history.h"

#include <algorithm>
#include <ranges>

namespace ns3::neural
{

namespace
{

constexpr std::chrono::seconds RECENT_TIME{1};
constexpr std::size_t MOST_CALM_SAMPLES = 20;
/** The sample then covers five minutes, as the features do. */
constexpr std::chrono::seconds LONGEST_SAMPLE_INTERVAL{16};
/** Features still show a fault for so long after its end. */
constexpr std::chrono::seconds AFTERMATH_OF_TROUBLE{5};

} // namespace

PairHistory::PairHistory(std::size_t ticks)
    : m_recent(ticks),
      m_interval(RECENT_TIME)
{
}

void
PairHistory::Take(Nanos time, const std::vector<float>& row, const Readings& readings)
{
    Sample sample = m_recent.full() ? std::move(m_recent.front()) : Sample(); // for its memory
    sample.time = time;
    sample.row = row;
    sample.readings = readings;
    m_recent.push_back(std::move(sample));
    if (m_calm.empty() || (time >= m_calm.back().time + m_interval && time > m_troubledUntil))
    {
        KeepCalmSample();
    }
}

void
PairHistory::KeepCalmSample()
{
    if (m_calm.size() == MOST_CALM_SAMPLES && m_interval < LONGEST_SAMPLE_INTERVAL)
    {
        m_calm = m_calm | std::views::stride(2) | std::ranges::to<std::vector>();
        m_interval *= 2;
    }
    else if (m_calm.size() == MOST_CALM_SAMPLES)
    {
        m_calm.erase(m_calm.begin());
    }
    m_calm.push_back({LastTime(), m_recent.back().row, RecentReadings()});
}

void
PairHistory::NoteTrouble(Nanos now)
{
    m_troubledUntil = now + AFTERMATH_OF_TROUBLE;
    while (m_calm.size() > 1 && m_calm.back().time >= now - RECENT_TIME)
    {
        m_calm.pop_back();
    }
}

Nanos
PairHistory::LastTime() const
{
    return m_recent.back().time;
}

const std::vector<float>&
PairHistory::RowBefore(std::size_t ticks) const
{
    return m_recent[m_recent.size() - 1 - std::min(ticks, m_recent.size() - 1)].row;
}

Readings
PairHistory::RecentReadings() const
{
    Readings highest = m_recent.back().readings;
    for (const Sample& sample : m_recent)
    {
        if (sample.time > LastTime() - RECENT_TIME)
        {
            highest = Highest(highest, sample.readings);
        }
    }
    return highest;
}

std::vector<float>
PairHistory::UsualRow() const
{
    std::vector<float> row(m_calm.front().row.size());
    std::vector<float> values(m_calm.size());
    for (std::size_t feature = 0; feature < row.size(); ++feature)
    {
        std::ranges::transform(m_calm, values.begin(), [feature](const Sample& sample) {
            return sample.row[feature];
        });
        row[feature] = QuantileOf(values, 0.5);
    }
    return row;
}

PairHistory::Usual
PairHistory::UsualOf(std::size_t measurement) const
{
    const auto readingOf = [measurement](const Sample& each) { return each.readings[measurement]; };
    const auto values = m_calm | std::views::transform(readingOf) | std::ranges::to<std::vector>();
    return {QuantileOf(values, 0.1), QuantileOf(values, 0.5), QuantileOf(values, 0.9)};
}

} // namespace ns3::neural
