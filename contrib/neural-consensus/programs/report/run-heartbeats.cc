// SPDX-License-Identifier: MIT
#include "run-heartbeats.h"

#include "json-lists.h"
#include "model/codec/format.h"

#include <algorithm>
#include <cmath>
#include <deque>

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

/** The heartbeats of one pair around its suspicions, from before the silence that led to each. */
class BeatsAroundAlarms
{
  public:
    struct Beat
    {
        int64_t sent{0};
        uint32_t sequence{0};
        int64_t delay{0}; //!< -1 for a lost heartbeat
    };

    /** @param alarms when the observer began to suspect the target, in order */
    explicit BeatsAroundAlarms(const std::vector<int64_t>& alarms)
        : m_alarms(alarms.begin(), alarms.end())
    {
    }

    /** @param beat in the order of sending */
    void Add(const Beat& beat)
    {
        constexpr int64_t BEFORE = 2 * SECOND; // the last arrival
        constexpr int64_t AFTER = SECOND;      // the alarm
        constexpr std::size_t FEWEST = 5;
        for (; !m_alarms.empty() && m_alarms.front() < beat.sent; m_alarms.pop_front())
        {
            m_keptUntil = m_alarms.front() + AFTER;
            KeepRecent();
        }
        if (beat.sent <= m_keptUntil)
        {
            Keep(beat);
        }
        else if (!m_alarms.empty())
        {
            m_recent.push_back(beat);
            const bool isInTime = beat.delay >= 0 && beat.sent + beat.delay <= m_alarms.front();
            while (isInTime && m_recent.size() > FEWEST &&
                   m_recent.front().sent < beat.sent - BEFORE)
            {
                m_recent.pop_front();
            }
        }
    }

    Json Take()
    {
        KeepRecent();
        return {{"sent", m_sent.Take()},
                {"sequence", std::move(m_sequences)},
                {"delay", std::move(m_delays)}};
    }

  private:
    void Keep(const Beat& beat)
    {
        m_sent.Add(beat.sent);
        m_sequences.push_back(beat.sequence);
        m_delays.push_back(beat.delay);
    }

    void KeepRecent()
    {
        for (; !m_recent.empty(); m_recent.pop_front())
        {
            Keep(m_recent.front());
        }
    }

    std::deque<int64_t> m_alarms; //!< that are still to come
    std::deque<Beat> m_recent;    //!< which the next alarm will keep
    int64_t m_keptUntil{-1};
    Steps m_sent;
    Json m_sequences = Json::array();
    Json m_delays = Json::array();
};

} // namespace

std::string
NameOf(const WatchedPair& pair)
{
    return Format("{}>{}", pair.first, pair.second);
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
    codec::CsvTable table(path, {"observer", "target", "seq", "sent_s", "arrived_s"});
    table.Watch(progress);
    std::map<WatchedPair, LinkHistory> links;
    std::map<WatchedPair, BeatsAroundAlarms> suspected;
    for (const auto& [pair, times] : alarms)
    {
        suspected.emplace(pair, times);
    }
    while (table.Next())
    {
        const WatchedPair pair{table.Number<uint32_t>(0), table.Number<uint32_t>(1)};
        const int64_t sent = MicrosOf(table, 3);
        const int64_t arrived = MicrosOf(table, 4);
        const int64_t delay = arrived < 0 ? -1 : arrived - sent;
        if (sent >= begin)
        {
            links[pair].Add(sent - begin, delay);
        }
        if (const auto beats = suspected.find(pair); beats != suspected.end())
        {
            beats->second.Add({sent, table.Number<uint32_t>(2), delay});
        }
    }
    Json result = Json::object();
    for (auto& [pair, link] : links)
    {
        result["links"][NameOf(pair)] = link.Take();
    }
    for (auto& [pair, beats] : suspected)
    {
        result["heartbeats"][NameOf(pair)] = beats.Take();
    }
    return result;
}

} // namespace ns3
