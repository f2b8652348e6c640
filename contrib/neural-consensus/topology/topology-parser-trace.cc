// The third form of topology files: ways as they were measured.
#include "model/codec/text-values.h"
#include "topology-parser.h"

#include "ns3/int64x64.h"
#include "ns3/nanoseconds.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <utility>

namespace ns3
{

namespace
{

constexpr double MAX_SECONDS = 9e9; // what ns-3's time holds, and the year 2255

/** @return the seconds that a time with a unit is, negative where it is none */
double
SecondsWithUnit(const std::string& text)
{
    if (const auto time = codec::ParseTime(text))
    {
        return InSeconds(*time);
    }
    const std::size_t unit = std::min(text.find_first_not_of("0123456789."), text.size());
    return codec::ParseNumber(codec::InSeconds(text.substr(0, unit), text.substr(unit)))
        .value_or(-1);
}

/** As Seconds(), to the last bit, but without a Time. */
int64_t
ToTimeSteps(double seconds)
{
    static const int64x64_t second(Seconds(1).GetTimeStep());
    int64x64_t steps(seconds);
    steps *= second;
    return steps.Round();
}

} // namespace

/** @return when something was measured: time steps from any moment, or since 1970 for a date */
int64_t
TopologyParser::Moment(const std::string& text)
{
    const auto moment = codec::ParseMoment(text);
    if (moment && moment->count() >= 0)
    {
        return StepsIn(*moment);
    }
    const std::string number = m_table.WithPoint(text);
    double seconds = codec::ParseNumber(number).value_or(-1);
    if (seconds < 0)
    {
        seconds = SecondsWithUnit(codec::CompactQuantity(number));
    }
    if (seconds < 0 || seconds > MAX_SECONDS)
    {
        Reject("time '" + text +
               "', expected a number of seconds from 0 to 9000000000, or a moment "
               "such as 2024-05-31T12:00:00");
    }
    return ToTimeSteps(seconds);
}

void
TopologyParser::ParseTrace(const codec::TableColumns& columns, int64_t ways)
{
    enum Column
    {
        TIME,
        FROM,
        TO,
        DELAY,
        LOSS
    };

    m_file.form = TopologyFile::Form::TRACE;
    Ways samples;
    Row row;
    while (Next(row))
    {
        const std::string_view from = columns.Cell(row, FROM);
        if (from.size() == 4 && codec::LowerCase(from) == "from")
        {
            continue; // files of several hosts, one behind the other
        }
        const std::string delay = columns.Quantity(row, DELAY);
        Sample sample{};
        sample.at = Moment(columns.Quantity(row, TIME));
        const uint32_t begin = Place(from); // first, as names are numbered in their order
        const uint32_t end = Place(columns.Cell(row, TO));
        if (begin == end)
        {
            Reject("a way from " + std::string(from) + " to itself, expected two places");
        }
        const double loss = Loss(columns.Quantity(row, LOSS));
        sample.loss = ways == 2 ? 1.0 - std::sqrt(1.0 - loss) : loss; // of each half of the way
        // Nobody knows how long what was lost would have taken.
        const bool unknown = delay.empty() && sample.loss == 1.0;
        sample.delay = unknown ? -1 : Delay(delay);
        samples[{begin, end}].push_back(sample);
    }
    if (samples.empty())
    {
        Reject("no way, expected at least one");
    }
    RefuseMisspelt("a second row");
    for (auto& [way, measured] : samples)
    {
        Order(measured);
    }
    AlignTrace(samples);
    const std::size_t places = m_file.places.size();
    m_file.samples.resize(places * places);
    for (auto& [way, measured] : samples)
    {
        if (ways == 2)
        {
            HalveRoundTrips(measured);
        }
        measured.shrink_to_fit();
        m_file.samples[way.first * places + way.second] = NetemSamples(std::move(measured));
    }
    CompleteTrace();
}

/**
 * Puts samples in order of time. Of several at one time the last one counts. Where a delay is
 * unknown, the one before goes on.
 */
void
TopologyParser::Order(std::vector<Sample>& samples)
{
    const auto isBefore = [](const Sample& a, const Sample& b) { return a.at < b.at; };
    if (!std::ranges::is_sorted(samples, isBefore))
    {
        std::ranges::stable_sort(samples, isBefore);
    }
    std::size_t count = 0; // of those that stay, at the beginning
    for (const Sample sample : samples)
    {
        count -= count > 0 && samples[count - 1].at == sample.at ? 1 : 0;
        samples[count] = sample;
        if (sample.delay < 0 && count > 0)
        {
            samples[count].delay = samples[count - 1].delay;
        }
        ++count;
    }
    samples.resize(count);
}

/** Keeps the time in which all ways were measured, and counts from its beginning. */
void
TopologyParser::AlignTrace(Ways& ways)
{
    constexpr int64_t NEVER = std::numeric_limits<int64_t>::max();
    int64_t begin = 0;
    int64_t end = NEVER;
    for (const auto& [way, measured] : ways)
    {
        if (measured.size() > 1) // else it is the same all the time
        {
            const auto gaps = static_cast<int64_t>(measured.size()) - 1;
            const int64_t last = measured.back().at;
            begin = std::max(begin, measured.front().at);
            // The last sample holds as long as the others did on average.
            end = std::min(end, last + (last - measured.front().at) / gaps);
        }
    }
    if (begin >= end)
    {
        Reject("no time in which all ways were measured, expected one");
    }
    m_file.period = end == NEVER ? Seconds(1) : Time(end - begin);
    for (auto& [way, measured] : ways)
    {
        if (measured.size() > 1)
        {
            const auto isBefore = [](const Sample& sample, int64_t at) { return sample.at < at; };
            measured.erase(std::lower_bound(measured.begin(), measured.end(), end, isBefore),
                           measured.end());
            const auto later =
                std::lower_bound(measured.begin(), measured.end(), begin + 1, isBefore);
            measured.erase(measured.begin(), std::prev(later));
        }
        for (Sample& sample : measured)
        {
            sample.at = std::max<int64_t>(sample.at - begin, 0);
        }
        measured.front().at = 0;
        // What is lost before anything arrived takes as long as that.
        const auto known =
            std::ranges::find_if(measured, [](const auto& sample) { return sample.delay >= 0; });
        const int64_t delay = known == measured.end() ? 0 : known->delay;
        std::for_each(measured.begin(), known, [delay](auto& sample) { sample.delay = delay; });
    }
}

/**
 * Fills ways of which nothing is known. A way is as the way back. Where both are unknown, as
 * between hosts that one other host pinged, it is as the slower one of the ways from there: what a
 * triangle allows lies evenly around that.
 */
void
TopologyParser::CompleteTrace()
{
    const std::size_t places = m_file.places.size();
    const std::vector<NetemSamples> known = m_file.samples;
    const auto way = [&](std::size_t from, std::size_t to) {
        const NetemSamples& there = known[from * places + to];
        return there.empty() ? known[to * places + from] : there;
    };
    const auto least = [](const NetemSamples& samples) {
        const auto isLess = [](const auto& a, const auto& b) { return a.delay < b.delay; };
        return std::ranges::min_element(samples, isLess)->delay;
    };
    for (std::size_t from = 0; from < places; ++from)
    {
        for (std::size_t to = 0; to < places; ++to)
        {
            NetemSamples& samples = m_file.samples[from * places + to];
            if (from == to || !samples.empty())
            {
                continue;
            }
            const std::string& a = m_file.places[from];
            const std::string& b = m_file.places[to];
            samples = way(from, to);
            for (std::size_t via = 0; via < places && samples.empty(); ++via)
            {
                const NetemSamples first = way(via, from);
                const NetemSamples second = way(via, to);
                if (!first.empty() && !second.empty())
                {
                    samples = least(first) > least(second) ? first : second;
                }
            }
            if (samples.empty())
            {
                Reject("nothing between " + a + " and " + b +
                       ", expected ways from one place to both at least");
            }
            m_file.gaps.push_back(a + " > " + b);
        }
    }
}

} // namespace ns3
