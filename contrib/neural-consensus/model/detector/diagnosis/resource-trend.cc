// SPDX-License-Identifier: MIT
#include "resource-trend.h"

#include "model/detector/features/panel-columns.h"

#include <algorithm>

namespace ns3::neural
{

namespace
{

constexpr std::chrono::seconds SHORTEST_TREND{10};
constexpr std::chrono::seconds LONGEST_TREND{60};

struct Gauge
{
    std::size_t column;
    double leastUsed; //!< from which the resource may be running out
};

/** A healthy processor uses much of its quota at times. */
const std::map<FailureCause, Gauge> GAUGES{{FailureCause::PROCESSOR, {QUOTA_USED, 0.6}},
                                           {FailureCause::MEMORY, {MEMORY_USED, 0.25}},
                                           {FailureCause::DISK, {DISK_USED, 0.25}},
                                           {FailureCause::LINK, {LINK_USED, 0.25}}};

} // namespace

bool
ResourceTrends::IsDue(Nanos time) const
{
    return time >= m_due;
}

void
ResourceTrends::Take(Nanos time, const std::vector<float>& row)
{
    m_due = time + std::chrono::milliseconds(500);
    for (const auto& [cause, gauge] : GAUGES)
    {
        std::deque<Reading>& readings = m_readings[cause];
        readings.push_back({time, row.at(gauge.column)});
        while (readings.front().time < time - LONGEST_TREND)
        {
            readings.pop_front();
        }
    }
}

std::optional<Nanos>
ResourceTrends::TimeLeft(Nanos now, FailureCause cause) const
{
    constexpr double LEAST_RISE = 0.1; // of the line, over its readings
    const auto found = m_readings.find(cause);
    if (found == m_readings.end())
    {
        return std::nullopt;
    }
    const std::deque<Reading>& readings = found->second;
    double count = 0;
    double times = 0;
    double uses = 0;
    double squares = 0;
    double products = 0;
    double oldest = 0;
    for (auto reading = readings.rbegin(); reading != readings.rend(); ++reading)
    {
        if (now - reading->time > SHORTEST_TREND && 2 * reading->used < readings.back().used)
        {
            break;
        }
        oldest = InSeconds(reading->time - now);
        count += 1;
        times += oldest;
        uses += reading->used;
        squares += oldest * oldest;
        products += oldest * reading->used;
    }
    if (count < 2)
    {
        return std::nullopt;
    }
    const double slope = (count * products - times * uses) / (count * squares - times * times);
    const double usedNow = (uses - slope * times) / count;
    const bool hasRecovered = readings.back().used < usedNow - LEAST_RISE;
    if (usedNow < GAUGES.at(cause).leastUsed || slope * -oldest < LEAST_RISE || hasRecovered)
    {
        return std::nullopt;
    }
    const std::chrono::duration<double> left(std::max(1 - usedNow, 0.0) / slope);
    return std::chrono::round<std::chrono::milliseconds>(left);
}

} // namespace ns3::neural
