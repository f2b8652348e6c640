#include "topology-file.h"

#include "model/codec/input-file.h"
#include "model/codec/missing-file.h"
#include "model/codec/text-values.h"
#include "topology-parser.h"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <stdexcept>

namespace ns3
{

namespace
{

/// Before the name of a file that must be a trace.
const std::string TRACE = "trace:";
/// Before that of a recording of round trips.
const std::string ROUND_TRIPS = "round-trips:";
/// Before that of a recording of round trips whose series are the radios of servers.
const std::string RADIOS = "radios:";

bool
BeginsWith(const std::string& name, const std::string& prefix)
{
    return name.starts_with(prefix);
}

/** @return the prefix before the path in a name; empty if it has none */
std::string
PrefixOf(const std::string& name)
{
    for (const std::string& prefix : {TRACE, ROUND_TRIPS, RADIOS})
    {
        if (BeginsWith(name, prefix))
        {
            return prefix;
        }
    }
    return "";
}

/**
 * Cuts a series to the part between two shares of its period.
 * @return the new period
 */
Time
Cut(NetemSamples& samples, Time period, double from, double to)
{
    const auto steps = static_cast<double>(period.GetTimeStep());
    const auto begin = static_cast<int64_t>(from * steps);
    const auto end = std::max(static_cast<int64_t>(to * steps), begin + 1);
    std::vector<NetemSamples::Plain> kept;
    for (const NetemSamples::Plain& sample : samples)
    {
        if (sample.at <= begin || kept.empty()) // the last of these holds at the beginning
        {
            kept = {{0, sample.delay, sample.loss}};
        }
        else if (sample.at < end)
        {
            kept.push_back({sample.at - begin, sample.delay, sample.loss});
        }
    }
    samples = NetemSamples(std::move(kept));
    return Time(end - begin);
}

} // namespace

std::optional<uint32_t>
HostNumber(const std::string& text)
{
    const std::optional<uint32_t> number = codec::ParseAs<uint32_t>(text);
    return number && text.front() != '0' ? number : std::nullopt;
}

std::optional<uint32_t>
TopologyFile::PlaceOf(uint32_t id) const
{
    const auto at = std::ranges::find(places, std::to_string(id));
    return at == places.end() ? std::nullopt
                              : std::optional(static_cast<uint32_t>(at - places.begin()));
}

bool
TopologyFile::NamesHosts() const
{
    return std::ranges::any_of(places, [](const std::string& place) {
        return HostNumber(place).has_value();
    });
}

bool
TopologyFile::LacksPlacesFor(uint32_t servers) const
{
    return form == Form::TRACE && places.size() == 2 && servers > 2;
}

bool
IsTopologyFile(const std::string& name)
{
    return name.find_first_of("./") != std::string::npos || !PrefixOf(name).empty();
}

std::string
PathOfTopologyFile(const std::string& name)
{
    return name.substr(PrefixOf(name).size());
}

TopologyFile
ParseTopologyFile(std::istream& in, const std::string& name, uint32_t servers)
{
    return TopologyParser(in, name, servers, 0).Parse();
}

TopologyFile
ReadTopologyFile(const std::string& name, uint32_t servers)
{
    const std::string prefix = PrefixOf(name);
    const std::string path = PathOfTopologyFile(name);
    codec::InputFile in(path);
    in.AllowGaps();
    if (!in || in.peek() == std::istream::traits_type::eof())
    {
        throw std::runtime_error("option --topology: '" + path +
                                 "', expected a topology's name or a readable file with a network" +
                                 codec::IfMissing(path));
    }
    std::error_code isPipe; // which has no size
    const std::uintmax_t size = std::filesystem::file_size(path, isPipe);
    TopologyParser parser(in, path, servers, isPipe ? 0 : size);
    parser.SetComment(in.Comment());
    if (prefix == ROUND_TRIPS || prefix == RADIOS)
    {
        parser.ExpectRoundTrips(prefix == RADIOS);
    }
    TopologyFile file = parser.Parse();
    const bool isRecording =
        file.form == TopologyFile::Form::RECORDING || file.form == TopologyFile::Form::RADIOS;
    if (prefix == TRACE && file.form != TopologyFile::Form::TRACE)
    {
        throw std::invalid_argument(path + ": no trace, expected the header "
                                           "time,from,to,delay|rtt,loss");
    }
    if (!in.Gaps().empty() && !isRecording)
    {
        throw std::invalid_argument(path +
                                    ": this gzip file is cut off or damaged: expected a whole one");
    }
    if (!in.Gaps().empty())
    {
        file.notes.insert(file.notes.begin(), in.Gaps());
    }
    if (!file.alike.empty())
    {
        file.notes.push_back(file.alike + " are one place");
    }
    for (const std::string& note : file.notes)
    {
        std::cerr << path << ": " << note << std::endl;
    }
    return file;
}

TopologyFile
StretchOf(TopologyFile file, double from, double to)
{
    const Time whole = file.period;
    for (std::size_t i = 0; i < file.samples.size(); ++i)
    {
        Time& period = file.periods.empty() ? file.period : file.periods[i];
        period = Cut(file.samples[i], file.periods.empty() ? whole : period, from, to);
    }
    if (!file.periods.empty())
    {
        file.period = std::ranges::max(file.periods);
    }
    for (RecordedRadio& radio : file.radios)
    {
        Cut(radio.up, radio.period, from, to);
        radio.period = Cut(radio.down, radio.period, from, to);
    }
    return file;
}

} // namespace ns3
