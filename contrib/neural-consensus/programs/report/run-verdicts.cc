// SPDX-License-Identifier: MIT
#include "run-verdicts.h"

#include "json-lists.h"

#include "ns3/neural-types.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numeric>
#include <optional>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;
using Percents = std::array<int, detection::CLASS_COUNT>;

/**
 * An observer that is down or paused writes no rows, so two missing ticks end a span.
 * @param times of all rows of one pair, at least one
 * @return start and end of each span in which the rows came
 */
Json
SpansOf(const std::vector<int64_t>& times)
{
    std::vector<int64_t> gaps(times.size());
    std::adjacent_difference(times.begin(), times.end(), gaps.begin());
    gaps.front() = 0;
    const auto median = gaps.begin() + static_cast<std::ptrdiff_t>(gaps.size() / 2);
    std::nth_element(gaps.begin(), median, gaps.end());
    const int64_t tick = *median;
    Steps ends;
    ends.Add(times.front());
    for (std::size_t i = 1; i < times.size(); ++i)
    {
        if (2 * (times[i] - times[i - 1]) > 5 * tick)
        {
            ends.Add(times[i - 1] + tick);
            ends.Add(times[i]);
        }
    }
    ends.Add(times.back() + tick);
    return ends.Take();
}

/** The verdicts of one detector on one pair. */
class Verdicts
{
  public:
    /** @param anomaly 0 where the detector has no such score */
    void Add(int64_t time, const Percents& percents, double anomaly)
    {
        m_rows.push_back(time);
        const auto isNear = [](int a, int b) { return std::abs(a - b) <= 2; };
        if (!m_last || !std::equal(percents.begin(), percents.end(), m_last->begin(), isNear))
        {
            m_last = percents;
            m_times.Add(time);
            m_percents.insert(m_percents.end(), percents.begin(), percents.end());
        }
        if (anomaly > 0)
        {
            const long eighths = std::lround(8 * std::log2(anomaly));
            if (m_anomalies.empty() || std::abs(eighths - m_anomalies.back()) > 1)
            {
                m_anomalyTimes.Add(time);
                m_anomalies.push_back(eighths);
            }
        }
    }

    Json Take()
    {
        return {{"live", SpansOf(m_rows)},
                {"time", m_times.Take()},
                {"percent", m_percents},
                {"anomaly_time", m_anomalyTimes.Take()},
                {"anomaly", m_anomalies}};
    }

  private:
    std::vector<int64_t> m_rows; //!< their times
    Steps m_times;
    std::vector<int> m_percents; //!< class by class of one time, then of the next
    std::optional<Percents> m_last;
    Steps m_anomalyTimes;
    std::vector<long> m_anomalies; //!< in eighths of an octave
};

} // namespace

Json
ReadVerdicts(const std::string& path, const PassListener& progress)
{
    std::vector<std::string> columns{"time_s", "observer", "target", "detector", "anomaly"};
    for (std::string name : neural::FailureClassNames())
    {
        std::ranges::replace(name, '-', '_');
        columns.push_back("p_" + name);
    }
    codec::CsvTable table(path, columns);
    table.Watch(progress);
    std::map<std::string, std::map<WatchedPair, Verdicts>, std::less<>> detectors;
    while (table.Next())
    {
        auto detector = detectors.find(table.Cell(3));
        if (detector == detectors.end())
        {
            detector = detectors.try_emplace(std::string(table.Cell(3))).first;
        }
        Percents percents{};
        for (std::size_t i = 0; i < percents.size(); ++i)
        {
            percents[i] = static_cast<int>(std::lround(100 * table.Number<double>(5 + i)));
        }
        const WatchedPair pair{table.Number<uint32_t>(1), table.Number<uint32_t>(2)};
        detector->second[pair].Add(MicrosOf(table, 0), percents, table.Number<double>(4));
    }
    Json result = Json::object();
    for (auto& [name, pairs] : detectors)
    {
        for (auto& [pair, verdicts] : pairs)
        {
            result[name][NameOf(pair)] = verdicts.Take();
        }
    }
    return result;
}

} // namespace ns3
