// SPDX-License-Identifier: MIT
#include "run-heartbeats.h"

#include "json-lists.h"

#include <algorithm>
#include <cmath>

namespace ns3
{

namespace
{

using Json = nlohmann::ordered_json;

constexpr int64_t SECOND = 1000000; // in microseconds

/** How heartbeats of one pair fared in one second after the other. */
class LinkHistory
{
  public:
    /** @param sent in order of time; @param delay -1 for a lost heartbeat */
    void Add(int64_t sent, int64_t delay)
    {
        while (sent / SECOND > m_second)
        {
            EndSecond();
        }
        if (delay >= 0)
        {
            m_delays.push_back(delay);
        }
        else
        {
            ++m_lost;
        }
    }

    Json Take()
    {
        EndSecond();
        return {{"delay", std::move(m_medians)}, {"lost", std::move(m_losses)}};
    }

  private:
    void EndSecond()
    {
        const auto middle = m_delays.begin() + static_cast<std::ptrdiff_t>(m_delays.size() / 2);
        std::nth_element(m_delays.begin(), middle, m_delays.end());
        m_medians.push_back(m_delays.empty() ? -1 : *middle);
        m_losses.push_back(m_lost);
        m_delays.clear();
        m_lost = 0;
        ++m_second;
    }

    int64_t m_second{0};
    std::vector<int64_t> m_delays; // of this second
    int m_lost{0};                 // in this second
    Json m_medians = Json::array();
    Json m_losses = Json::array();
};

} // namespace

std::string
NameOf(const WatchedPair& pair)
{
    return std::to_string(pair.first) + ">" + std::to_string(pair.second);
}

int64_t
MicrosOf(const codec::CsvTable& table, std::size_t column)
{
    return table.Cell(column).empty() ? -1 : std::llround(table.Number<double>(column) * 1e6);
}

Json
ReadHeartbeats(const std::string& path,
               int64_t begin,
               const Alarms& alarms,
               const PassListener& progress)
{
    constexpr int64_t BEFORE = 5 * SECOND;
    constexpr int64_t AFTER = SECOND;

    struct Beats
    {
        std::size_t alarm{0}; // first one that heartbeats from here on may belong to
        Steps sent;
        Json sequences = Json::array();
        Json delays = Json::array();
        LinkHistory link;
    };

    codec::CsvTable table(path, {"observer", "target", "seq", "sent_s", "arrived_s"});
    table.Watch(progress);
    std::map<WatchedPair, Beats> all;
    while (table.Next())
    {
        const WatchedPair pair{table.Number<uint32_t>(0), table.Number<uint32_t>(1)};
        Beats& beats = all[pair];
        const int64_t sent = MicrosOf(table, 3);
        const int64_t arrived = MicrosOf(table, 4);
        const int64_t delay = arrived < 0 ? -1 : arrived - sent;
        if (sent >= begin)
        {
            beats.link.Add(sent - begin, delay);
        }
        const auto alarm = alarms.find(pair);
        if (alarm == alarms.end())
        {
            continue;
        }
        const std::vector<int64_t>& times = alarm->second;
        while (beats.alarm < times.size() && times[beats.alarm] + AFTER < sent)
        {
            ++beats.alarm;
        }
        if (beats.alarm < times.size() && sent >= times[beats.alarm] - BEFORE)
        {
            beats.sent.Add(sent);
            beats.sequences.push_back(table.Number<uint32_t>(2));
            beats.delays.push_back(delay);
        }
    }
    Json result = Json::object();
    for (auto& [pair, beats] : all)
    {
        result["links"][NameOf(pair)] = beats.link.Take();
        if (!beats.delays.empty())
        {
            result["heartbeats"][NameOf(pair)] = {{"sent", beats.sent.Take()},
                                                  {"sequence", std::move(beats.sequences)},
                                                  {"delay", std::move(beats.delays)}};
        }
    }
    return result;
}

} // namespace ns3
