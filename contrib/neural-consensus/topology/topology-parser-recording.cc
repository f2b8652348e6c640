// SPDX-License-Identifier: MIT
// Recordings of heartbeats as networks.

#include "model/codec/recording-table.h"
#include "topology-parser.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>

namespace ns3
{

/**
 * Gives each direction its part of round trips, which is half: a longer route or a full queue
 * delays both. A stall differs in that it is over when the answer returns. The request has then
 * waited alone, and gets all of the round trip but the answer's usual half.
 */
void
TopologyParser::HalveRoundTrips(std::vector<Sample>& samples)
{
    const auto isBefore = [](int64_t at, const Sample& sample) { return at < sample.at; };
    const auto arrives = [](const Sample& sample) { return sample.loss < 1.0; };
    for (auto sample = samples.begin(); sample != samples.end(); ++sample)
    {
        const int64_t roundTrip = sample->delay;
        const auto atReturn =
            std::prev(std::upper_bound(sample, samples.end(), sample->at + roundTrip, isBefore));
        const auto after =
            arrives(*sample) ? std::find_if(atReturn, samples.end(), arrives) : samples.end();
        const bool isStall = after != samples.end() && roundTrip > 2 * after->delay;
        sample->delay = isStall ? roundTrip - after->delay / 2 : roundTrip / 2;
    }
}

/** Each pair of the recording becomes a series of samples of its own, from its first heartbeat on.
 */
void
TopologyParser::ParseRecording(const Row& header)
{
    m_file.form = TopologyFile::Form::RECORDING;
    codec::RecordingTable table(m_lines, m_table, header);
    std::vector<std::vector<Sample>> rows; // by pair of the table
    for (codec::RecordingTable::Heartbeat beat; table.Next(beat);)
    {
        CheckSize();
        Sample sample{};
        sample.at = StepsIn(beat.sent);
        sample.loss = beat.arrived ? 0.0 : 1.0;
        sample.delay = beat.arrived ? StepsIn(*beat.arrived - beat.sent) : 0;
        rows.resize(table.Pairs().size());
        rows[beat.pair].push_back(sample);
    }
    m_notes = table.Notes();
    std::map<std::pair<std::string, std::string>, std::vector<Sample>> pairs;
    for (std::size_t i = 0; i < rows.size(); ++i)
    {
        pairs[{table.Pairs()[i].observer, table.Pairs()[i].target}] = std::move(rows[i]);
    }
    for (auto& [pair, samples] : pairs)
    {
        const auto arrives = [](const Sample& sample) { return sample.loss == 0.0; };
        const auto count = std::count_if(samples.begin(), samples.end(), arrives);
        if (samples.size() < 2 || count == 0)
        {
            Reject("fewer than two heartbeats between " + pair.first + " and " + pair.second +
                   ", or none that arrived, expected some");
        }
        int64_t least = std::numeric_limits<int64_t>::max();
        for (const Sample& sample : samples)
        {
            least = arrives(sample) ? std::min(least, sample.delay) : least;
        }
        for (Sample& sample : samples)
        {
            // Where clocks differ, the quickest heartbeat took no time.
            sample.delay = arrives(sample) ? sample.delay - std::min<int64_t>(least, 0) : -1;
        }
        Order(samples);
        const int64_t first = samples.front().at;
        const int64_t last = samples.back().at;
        const Time period(last - first + (last - first) / static_cast<int64_t>(samples.size() - 1));
        // All begin anew where the shortest one does.
        m_file.period = m_file.period.IsZero() ? period : std::min(m_file.period, period);
        for (Sample& sample : samples)
        {
            sample.at -= first;
            sample.delay = std::max(sample.delay, std::max<int64_t>(least, 0)); // lost at first
        }
        if (m_hasRoundTrips)
        {
            HalveRoundTrips(samples);
        }
    }
    if (pairs.empty())
    {
        Reject("no heartbeat, expected some");
    }
    for (auto& [pair, samples] : pairs)
    {
        const auto isLater = [this](const Sample& sample) {
            return sample.at >= m_file.period.GetTimeStep();
        };
        samples.erase(std::find_if(samples.begin(), samples.end(), isLater), samples.end());
        m_file.samples.emplace_back(std::move(samples));
    }
}

} // namespace ns3
