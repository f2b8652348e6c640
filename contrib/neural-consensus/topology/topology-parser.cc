// What the three forms of topology files have in common.
#include "topology-parser.h"

#include "misspelt-places.h"
#include "model/codec/format.h"
#include "model/codec/recording-table.h"
#include "model/codec/table-cells.h"
#include "model/codec/text-letters.h"
#include "model/codec/text-values.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

constexpr std::size_t MAX_NAME = 64;
constexpr std::chrono::nanoseconds MAX_DELAY = std::chrono::seconds(60);

bool
IsMatrix(const codec::TextTable::Row& header)
{
    const auto isOneOf = [](std::string_view cell, std::initializer_list<const char*> words) {
        return std::ranges::contains(words, codec::LowerCase(cell));
    };
    return header.size() > 2 && isOneOf(header[0], {"us", "ms", "s"}) &&
           isOneOf(header[1], {"one-way", "rtt"});
}

/** @return the digits of a whole number that NumPy has written as 1.20e+01, or else the name */
std::string
WithoutExponent(const std::string& name)
{
    const bool hasExponent = codec::LowerCase(name).find("e+0") != std::string::npos;
    const double number = hasExponent ? codec::ParseNumber(name).value_or(-1) : -1;
    const bool isWhole = number >= 0 && number < 1e10 && number == std::floor(number);
    return isWhole ? std::to_string(static_cast<uint64_t>(number)) : name;
}

} // namespace

int64_t
StepsIn(std::chrono::nanoseconds time)
{
    constexpr int64_t NANOS = 1000000000;
    static const int64_t second = Seconds(1).GetTimeStep();
    return second == NANOS
               ? time.count()
               : (int64x64_t(time.count()) / int64x64_t(NANOS) * int64x64_t(second)).Round();
}

TopologyParser::TopologyParser(std::istream& in,
                               const std::string& name,
                               uint32_t servers,
                               uint64_t size)
    : m_lines(in, name),
      m_table(m_lines),
      m_servers(servers),
      m_size(size)
{
    m_file.name = name;
}

void
TopologyParser::Reject(const std::string& what) const
{
    Reject(what, m_lines.Number());
}

void
TopologyParser::Reject(const std::string& what, std::size_t line) const
{
    throw std::invalid_argument(
        m_file.name + ":" + std::to_string(line) + ": " + what +
        (m_mayHideNames ? "; a # begins a comment, so put a name with one into double quotes"
                        : ""));
}

void
TopologyParser::RejectHeader(const Row& header) const
{
    if (m_hasRoundTrips)
    {
        Reject("no recording: " + codec::RecordingTable::ExpectedHeader());
    }
    if (header.size() > 2 && header[0].empty())
    {
        Reject(
            "the first cell is empty, expected the unit and the kind of the latencies, as ms,rtt," +
            std::string(header[1]) + ",...");
    }
    Reject("expected a header, from,to,delay,rate,loss, us|ms|s,one-way|rtt,NAME,NAME,... or "
           "time,from,to,delay|rtt,loss; neural-consensus import-network reads other forms, "
           "and import-recording reads pings");
}

void
TopologyParser::CheckSize() const
{
    if (std::max(m_lines.Position(), m_size) > m_mostBytes)
    {
        Reject(Format("the file is too long, expected at most {} MiB", m_mostBytes >> 20));
    }
}

/** Reads the next row, which has as many cells as the header. */
bool
TopologyParser::Next(Row& row)
{
    CheckSize();
    const bool any = m_table.Next(row);
    if (any && row.size() > m_width)
    {
        Reject(Format("{} cells, expected {} as in the header", row.size(), m_width));
    }
    return any;
}

/** @return the name with the number of a host alone, so that 1 and server-1 are one place */
std::string
TopologyParser::Canonical(const std::string& text) const
{
    std::string name = WithoutExponent(codec::Composed(text));
    const std::string lower = codec::LowerCase(name);
    for (const bool server : {true, false})
    {
        const std::string prefix = server ? "server-" : "client-";
        if (!lower.starts_with(prefix))
        {
            continue;
        }
        const auto id = HostNumber(name.substr(prefix.size()));
        if (id && server != (*id <= m_servers))
        {
            Reject(name + " with " + std::to_string(m_servers) + " servers, expected " +
                   (server ? "client-" : "server-") + std::to_string(*id));
        }
        if (id)
        {
            return std::to_string(*id);
        }
    }
    return name;
}

/** @return what is equal for all spellings of a name that mean one place */
std::string
TopologyParser::KeyOf(const std::string& name) const
{
    return m_hasExactNames ? name : codec::SpellingKey(name);
}

uint32_t
TopologyParser::Place(std::string_view text)
{
    if (const auto known = m_written.find(text); known != m_written.end())
    {
        ++m_mentions[known->second];
        return known->second;
    }
    if (std::ranges::any_of(text, [](char c) { return std::iscntrl(c) != 0; }))
    {
        Reject("a control character, expected text");
    }
    if (text.empty() || text.size() > MAX_NAME)
    {
        Reject(Format("a name of {} bytes, expected 1 to {}", text.size(), MAX_NAME));
    }
    const std::string name = Canonical(std::string(text));
    const auto [at, isNew] =
        m_places.try_emplace(KeyOf(name), static_cast<uint32_t>(m_places.size()));
    if (isNew)
    {
        if (m_places.size() > TopologyFile::MAX_PLACES)
        {
            Reject("too many names, expected at most " + std::to_string(TopologyFile::MAX_PLACES));
        }
        m_file.places.push_back(name);
    }
    else if (m_file.places[at->second] != name && m_file.alike.empty())
    {
        m_file.alike = m_file.places[at->second] + " and " + name;
    }
    m_written.emplace(text, at->second);
    m_mentions.resize(m_places.size());
    ++m_mentions[at->second];
    return at->second;
}

/** @param remedy how to name a place in a second row */
void
TopologyParser::RefuseMisspelt(const std::string& remedy) const
{
    if (const auto names = MisspeltPlace(m_file.places, m_mentions))
    {
        throw std::invalid_argument(m_file.name + ": '" + names->first +
                                    "' is named in only one row, expected '" + names->second +
                                    "', or " + remedy + " if it is a place of its own");
    }
}

/** Reads 1.0 as server 1, as pandas may write it, unless a name such as 1.5 shows a scheme. */
void
TopologyParser::DropDecimalPoints()
{
    std::vector<std::string> places = m_file.places;
    for (std::string& place : places)
    {
        if (uint64_t number = 0; place.find('.') != std::string::npos && codec::ParseNumber(place))
        {
            if (!codec::ParseWholeCell(place, number))
            {
                return;
            }
            if (m_file.PlaceOf(number))
            {
                throw std::invalid_argument(m_file.name + ": both " + place + " and " +
                                            std::to_string(number) +
                                            ", expected one spelling for a place");
            }
            place = std::to_string(number);
        }
    }
    m_file.places = std::move(places);
}

/** @return the delay of an edge, a path or a cell in nanoseconds */
int64_t
TopologyParser::Delay(const std::string& text)
{
    const std::string number = m_table.WithPoint(text);
    auto delay = codec::ParseTime(number);
    if (!delay)
    {
        delay = codec::ParseTime(codec::CompactQuantity(number));
    }
    // What is seconds in options is more likely milliseconds here.
    const bool hasUnit =
        !number.empty() && std::isalpha(static_cast<unsigned char>(number.back())) != 0;
    if (!delay || delay->count() < 0 || *delay > MAX_DELAY || !(hasUnit || delay->count() == 0))
    {
        Reject("delay '" + text + "', expected a time with its unit such as 5ms, 0 to 60s");
    }
    return StepsIn(*delay);
}

double
TopologyParser::Loss(const std::string& text)
{
    if (text.empty())
    {
        return 0.0;
    }
    std::string number = codec::CompactQuantity(m_table.WithPoint(text));
    const bool isPercent = !number.empty() && number.back() == '%';
    if (isPercent)
    {
        number.pop_back();
    }
    const double share = codec::ParseNumber(number).value_or(-1) / (isPercent ? 100 : 1);
    if (!(share >= 0 && share <= 1))
    {
        Reject("loss '" + text + "', expected a share from 0 to 1, or nothing");
    }
    return share;
}

void
TopologyParser::ExpectRoundTrips(bool areRadios)
{
    m_hasRoundTrips = true;
    m_hasRadios = areRadios;
}

void
TopologyParser::SetComment(std::string comment)
{
    m_comment = std::move(comment);
}

TopologyFile
TopologyParser::Parse()
{
    using codec::TableColumns;
    const auto edgesOf = [](const Row& header) {
        return TableColumns(header, {"from", "to", "delay", "rate", "loss"}, {"rate", "loss"});
    };
    const auto traceOf = [](const Row& header, const char* delay) {
        return TableColumns(header, {"time", "from", "to", delay, "loss"}, {"loss"});
    };
    const auto recordingOf = codec::RecordingTable::ColumnsOf;
    const auto isHeader = [&](const Row& header) {
        return IsMatrix(header) || recordingOf(header).AreThere() || edgesOf(header).AreThere() ||
               traceOf(header, "rtt").AreThere() || traceOf(header, "delay").AreThere();
    };
    Row header;
    if (!m_table.ReadHeader(isHeader, header) ||
        (m_hasRoundTrips && !recordingOf(header).AreThere()))
    {
        RejectHeader(header);
    }
    m_width = header.size();
    m_mayHideNames = IsMatrix(header) && m_table.MayHideCells();
    const auto checked = [this](const TableColumns& columns) {
        if (!columns.WhatIsWrong().empty())
        {
            Reject(columns.WhatIsWrong());
        }
        return columns;
    };
    if (IsMatrix(header))
    {
        ParseMatrix(header);
    }
    else if (recordingOf(header).AreThere())
    {
        m_mostBytes = TopologyFile::MAX_TRACE_BYTES;
        ParseRecording(header);
    }
    else if (traceOf(header, "rtt").AreThere() || traceOf(header, "delay").AreThere())
    {
        const bool isRoundTrip = traceOf(header, "rtt").AreThere();
        m_mostBytes = TopologyFile::MAX_TRACE_BYTES;
        ParseTrace(checked(traceOf(header, isRoundTrip ? "rtt" : "delay")), isRoundTrip ? 2 : 1);
    }
    else
    {
        ParseEdges(checked(edgesOf(header)));
        RefuseMisspelt("a row for each direction of its link");
    }
    DropDecimalPoints();
    for (uint32_t id = 1; m_file.NamesHosts() && id <= m_servers; ++id)
    {
        if (!m_file.PlaceOf(id))
        {
            const std::string names = "other names for all places";
            const std::string fewer = Format("fewer servers (--nodes={})", id - 1);
            throw std::invalid_argument(
                m_file.name + ": no place for server " + std::to_string(id) +
                ", expected all of 1 to " + std::to_string(m_servers) +
                (id == 1 ? " or " + names : ", " + names + ", or " + fewer));
        }
    }
    if (m_file.LacksPlacesFor(m_servers))
    {
        m_file.notes.push_back(
            std::to_string(m_servers) +
            " servers have 2 places, so all their paths are like the measured one");
    }
    else if (m_file.form == TopologyFile::Form::TRACE && m_file.places.size() < m_servers)
    {
        // A matrix has the delay within a place on its diagonal, but a trace has none.
        m_file.notes.push_back(std::to_string(m_servers) + " servers share " +
                               std::to_string(m_file.places.size()) +
                               " places, and get a steady 0.1 ms within a place");
    }
    return std::move(m_file);
}

} // namespace ns3
