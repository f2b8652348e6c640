// SPDX-License-Identifier: MIT
#include "class-reports.h"

#include <algorithm>
#include <array>
#include <set>

namespace ns3
{

ClassReports::ClassReports(const std::vector<ClassRecord>& changes)
{
    for (const ClassRecord& change : changes)
    {
        std::vector<Report>& reports = m_reports[{change.detector, change.pair}];
        if (!reports.empty())
        {
            reports.back().end = std::min(reports.back().end, change.time);
        }
        if (change.failureClass != detection::FailureClass::HEALTHY)
        {
            reports.push_back({change.time, Time::Max(), change.failureClass});
        }
    }
}

std::vector<ClassReports::Report>
ClassReports::During(const std::string& detector, ObserverPair pair, Time start, Time end) const
{
    const auto found = m_reports.find({detector, pair});
    if (found == m_reports.end())
    {
        return {};
    }
    const std::vector<Report>& all = found->second;
    const auto first = std::ranges::partition_point(all, [&](const Report& report) {
        return report.end <= start;
    });
    return {first, std::partition_point(first, all.end(), [&](const Report& report) {
                return report.start < end;
            })};
}

detection::FailureClass
ClassReports::Longest(const std::string& detector,
                      const std::vector<ObserverPair>& pairs,
                      Time start,
                      Time end) const
{
    std::array<Time, detection::CLASS_COUNT> times; // healthy comes first, and stays at 0
    std::array<std::set<ObserverPair>, detection::CLASS_COUNT> reporters;
    for (const ObserverPair& pair : pairs)
    {
        for (const Report& report : During(detector, pair, start, end))
        {
            const auto place = static_cast<std::size_t>(report.failureClass);
            times.at(place) += std::min(report.end, end) - std::max(report.start, start);
            reporters.at(place).insert(pair);
        }
    }
    for (std::size_t i = 0; i < times.size(); ++i)
    {
        times[i] = 2 * reporters[i].size() >= pairs.size() ? times[i] : Time(0);
    }
    return static_cast<detection::FailureClass>(std::ranges::max_element(times) - times.begin());
}

} // namespace ns3
