// SPDX-License-Identifier: MIT
// Recordings of heartbeats as networks.

#include "model/codec/format.h"
#include "model/codec/recording.h"
#include "topology-parser.h"

#include <algorithm>
#include <iterator>
#include <limits>
#include <list>
#include <numeric>
#include <optional>
#include <string>
#include <utility>

namespace ns3
{

namespace
{

using PlainSamples = std::vector<NetemSamples::Plain>;

/** @return the time until which a sample holds; the last one is taken for a moment */
int64_t
EndOfSample(const PlainSamples& samples, std::size_t i)
{
    return i + 1 < samples.size() ? samples[i + 1].at : samples[i].at + 1;
}

/** @return the longest round trip while the answers of a sample return; nothing if all are lost */
std::optional<int64_t>
RoundTripAtReturn(const PlainSamples& samples, std::size_t i)
{
    const auto isBefore = [](int64_t at, const auto& sample) { return at < sample.at; };
    const int64_t roundTrip = samples[i].delay;
    auto later = std::prev(
        std::upper_bound(samples.begin(), samples.end(), samples[i].at + roundTrip, isBefore));
    std::optional<int64_t> longest;
    for (; later != samples.end() && (!longest || later->at < EndOfSample(samples, i) + roundTrip);
         ++later)
    {
        if (later->loss < 1.0)
        {
            longest = std::max(longest.value_or(0), later->delay);
        }
    }
    return longest;
}

/** The requests of one sample, whose answers take the delay of later samples. */
struct Requests
{
    int64_t firstArrival;
    int64_t lastArrival;
    int64_t delay;
    int64_t roundTrip;
};

/** @return the length of a series that begins at 0; its last sample holds for the mean time */
Time
PeriodOf(const PlainSamples& samples)
{
    const int64_t last = samples.back().at;
    return Time(last + last / static_cast<int64_t>(samples.size() - 1));
}

/**
 * Divides lost pings between the two directions of a radio. A ping is lost if either direction
 * loses it, so the bursts of loss go to the directions in turn. A long burst is an outage, which
 * also stops the other direction, except at its first and last ping: there it would hit the
 * requests and answers of pings that arrived.
 * @param samples with one-way delays, of which at least one arrives
 */
RecordedRadio
RadioOf(const PlainSamples& samples)
{
    const auto arrives = [](const NetemSamples::Plain& sample) { return sample.loss == 0.0; };
    PlainSamples directions[] = {samples, samples};
    std::size_t bursts = 0;
    for (auto end = samples.begin();;)
    {
        const auto first = std::find_if_not(end, samples.end(), arrives);
        if (first == samples.end())
        {
            break;
        }
        end = std::find_if(first, samples.end(), arrives);
        // A lost ping has no delay. The quicker of its neighbours prolongs no stall.
        const auto before = first == samples.begin() ? end : std::prev(first);
        const int64_t delay = std::min(before->delay, (end == samples.end() ? before : end)->delay);
        PlainSamples& other = directions[bursts++ % 2];
        for (const auto edge : {first, std::prev(end)})
        {
            other[edge - samples.begin()] = {edge->at, delay, 0.0};
        }
    }
    return {NetemSamples(std::move(directions[0])),
            NetemSamples(std::move(directions[1])),
            PeriodOf(samples)};
}

/**
 * Each series has a time axis of its own, so it also leaves out the times in which only its own
 * pair has no rows.
 * @return the heartbeats of each pair; the delay of a lost one is negative
 */
std::vector<PlainSamples>
SeriesOf(const codec::Recording& recording)
{
    std::vector<PlainSamples> series(recording.Pairs().size());
    std::vector<int64_t> leftOut(series.size());
    recording.ForEach([&](const codec::Recording::Heartbeat& beat) {
        const codec::Recording::Pair& pair = recording.Pairs()[beat.pair];
        PlainSamples& samples = series[beat.pair];
        const int64_t sent = StepsIn(beat.sent);
        if (samples.empty())
        {
            leftOut[beat.pair] = sent;
        }
        else if (const int64_t step = sent - leftOut[beat.pair] - samples.back().at;
                 step - samples.back().delay > StepsIn(pair.LongestStep()))
        {
            leftOut[beat.pair] += step - StepsIn(pair.period);
        }
        samples.push_back({sent - leftOut[beat.pair],
                           beat.arrived ? StepsIn(*beat.arrived - beat.sent) : -1,
                           beat.arrived ? 0.0 : 1.0});
    });
    return series;
}

} // namespace

/**
 * Gives each direction its part of round trips, which is half: a longer route or a full queue
 * delays both. A stall differs in that it is over when the answer returns, so a packet waits for
 * all of it in one direction. No request and its answer together take longer than was measured.
 */
void
TopologyParser::HalveRoundTrips(std::vector<Sample>& samples)
{
    std::list<Requests> underWay;
    for (std::size_t i = 0; i < samples.size(); ++i)
    {
        Sample& sample = samples[i];
        const int64_t roundTrip = sample.delay;
        const int64_t end = EndOfSample(samples, i);
        const auto after = sample.loss < 1.0 ? RoundTripAtReturn(samples, i) : std::nullopt;
        const bool isStall =
            after && roundTrip > 2 * *after && sample.at + roundTrip - *after / 2 >= end;
        sample.delay = isStall ? roundTrip - *after / 2 : roundTrip / 2;
        underWay.remove_if(
            [&sample](const Requests& each) { return each.lastArrival <= sample.at; });
        for (const Requests& requests : underWay)
        {
            if (requests.firstArrival < end)
            {
                sample.delay = std::min(sample.delay,
                                        std::max(roundTrip, requests.roundTrip) - requests.delay);
            }
        }
        if (sample.loss < 1.0)
        {
            underWay.push_back(
                {sample.at + sample.delay, end + sample.delay, sample.delay, roundTrip});
        }
    }
}

/** @return a series for each pair, from its first heartbeat on, in the order of the names */
std::vector<PlainSamples>
TopologyParser::ReadSeries(const Row& header)
{
    codec::RecordingTable table(m_lines, m_table, header);
    const codec::Recording recording(m_file.name, table, m_comment, [this] { CheckSize(); });
    m_file.notes = recording.Notes();
    if (recording.Pairs().empty())
    {
        Reject("no heartbeat, expected some");
    }
    const auto namesOf = [&recording](std::size_t pair) {
        return std::pair(recording.Hosts()[recording.Pairs()[pair].observer].name.value_or(""),
                         recording.Hosts()[recording.Pairs()[pair].target].name.value_or(""));
    };
    std::vector<std::size_t> order(recording.Pairs().size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::sort(order, [&](auto a, auto b) { return namesOf(a) < namesOf(b); });
    std::vector<PlainSamples> byPair = SeriesOf(recording);
    std::vector<PlainSamples> series;
    for (const std::size_t pair : order)
    {
        const auto [observer, target] = namesOf(pair);
        CompleteSeries(byPair[pair], observer + " and " + target);
        if (m_hasRoundTrips || recording.Pairs()[pair].kind == codec::Recording::Kind::ROUND_TRIP)
        {
            HalveRoundTrips(byPair[pair]);
        }
        series.push_back(std::move(byPair[pair]));
    }
    return series;
}

void
TopologyParser::ParseRecording(const Row& header)
{
    m_file.form = m_hasRadios ? TopologyFile::Form::RADIOS : TopologyFile::Form::RECORDING;
    std::vector<PlainSamples> series = ReadSeries(header);
    if (m_hasRadios)
    {
        std::ranges::transform(series, std::back_inserter(m_file.radios), RadioOf);
    }
    else
    {
        KeepPairs(series);
    }
}

/** Checks the series of a pair, and gives its lost heartbeats a delay. */
void
TopologyParser::CompleteSeries(std::vector<Sample>& samples, const std::string& hosts) const
{
    const auto arrives = [](const Sample& sample) { return sample.loss == 0.0; };
    int64_t least = std::numeric_limits<int64_t>::max();
    for (const Sample& sample : samples)
    {
        least = arrives(sample) ? std::min(least, sample.delay) : least;
    }
    if (samples.size() < 2 || std::ranges::none_of(samples, arrives))
    {
        Reject("fewer than two heartbeats between " + hosts +
               ", or none that arrived, expected some");
    }
    Order(samples);
    if (samples.size() < 2 || std::ranges::none_of(samples, arrives))
    {
        Reject("heartbeats between " + hosts +
               " were sent at the same time, expected one after another");
    }
    for (Sample& sample : samples)
    {
        sample.delay = std::max(sample.delay, least); // lost at first
    }
}

/** Keeps the series for paths, each of which begins anew at its own end. */
void
TopologyParser::KeepPairs(std::vector<std::vector<Sample>>& series)
{
    for (std::vector<Sample>& samples : series)
    {
        m_file.periods.push_back(PeriodOf(samples));
        m_file.samples.emplace_back(std::move(samples));
    }
    const auto [shortest, longest] = std::ranges::minmax(m_file.periods);
    m_file.period = longest;
    if (2 * shortest < longest)
    {
        m_file.notes.push_back(Format("one pair lasts only {:g} s of the {:g} s, so its paths "
                                      "begin anew more often",
                                      shortest.GetSeconds(),
                                      longest.GetSeconds()));
    }
}

} // namespace ns3
