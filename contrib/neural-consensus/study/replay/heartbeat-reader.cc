#include "heartbeat-reader.h"

#include "model/codec/text-values.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <stdexcept>
#include <utility>

namespace ns3
{

using detection::Nanos;

namespace
{

/** 95 years: detectors can add what they like to times within it. */
constexpr int64_t LATEST_SECONDS = 3000000000;

constexpr int64_t NANOS_PER_SECOND = 1000000000;
constexpr std::size_t NANO_DECIMALS = 9;
constexpr int MOST_PLACES = 30; // that an exponent moves the point
constexpr int64_t POWERS_OF_TEN[] =
    {1, 10, 100, 1000, 10000, 100000, 1000000, 10000000, 100000000, 1000000000};

bool
IsDigit(char c)
{
    return c >= '0' && c <= '9';
}

/** Reads what is written with an exponent, to the last digit. */
std::optional<Nanos>
ParseScientific(std::string_view text)
{
    const std::size_t mark = text.find_first_of("eE");
    std::string_view power = text.substr(mark + 1);
    power.remove_prefix(power.substr(0, 1) == "+" ? 1 : 0);
    const int places = codec::ParseAs<int>(power).value_or(MOST_PLACES + 1);
    if (places < -MOST_PLACES || places > MOST_PLACES)
    {
        return std::nullopt;
    }
    return ParseFileTime(codec::ShiftPoint(text.substr(0, mark), places));
}

/** A found text as part of a message, cut where it is long. */
std::string
Quoted(std::string_view text)
{
    constexpr std::size_t LONGEST = 40;
    std::string quoted = "\"";
    for (char c : text.substr(0, LONGEST))
    {
        quoted += c >= ' ' && c <= '~' ? c : '?';
    }
    return quoted + (text.size() > LONGEST ? "...\"" : "\"");
}

/** Reads 7, and 7.0 as some programs write it. */
template <typename Number>
bool
ParseWhole(std::string_view text, Number& number)
{
    if (text.size() > 2 && text.substr(text.size() - 2) == ".0")
    {
        text.remove_suffix(2);
    }
    const std::optional<Number> value = codec::ParseAs<Number>(text);
    number = value.value_or(number);
    return value.has_value();
}

} // namespace

std::optional<Nanos>
ParseFileTime(std::string_view text)
{
    const char* at = text.data();
    const char* const end = at + text.size();
    const bool negative = at != end && *at == '-';
    at += negative ? 1 : 0;
    const char* const digits = at;
    int64_t seconds = 0;
    for (; at != end && IsDigit(*at) && seconds <= LATEST_SECONDS; ++at)
    {
        seconds = 10 * seconds + (*at - '0');
    }
    const bool whole = at != digits;
    int64_t nanos = 0;
    std::size_t decimals = 0;
    bool roundsUp = false;
    if (at != end && *at == '.')
    {
        for (++at; at != end && IsDigit(*at); ++at, ++decimals)
        {
            if (decimals < NANO_DECIMALS)
            {
                nanos = 10 * nanos + (*at - '0');
            }
            else if (decimals == NANO_DECIMALS)
            {
                roundsUp = *at >= '5';
            }
        }
        nanos = nanos * POWERS_OF_TEN[NANO_DECIMALS - std::min(decimals, NANO_DECIMALS)];
        nanos += roundsUp ? 1 : 0;
    }
    if (at != end)
    {
        return *at == 'e' || *at == 'E' ? ParseScientific(text) : std::nullopt;
    }
    if ((!whole && decimals == 0) || seconds > LATEST_SECONDS)
    {
        return std::nullopt;
    }
    const int64_t total = seconds * NANOS_PER_SECOND + nanos;
    if (total > LATEST_SECONDS * NANOS_PER_SECOND)
    {
        return std::nullopt;
    }
    return Nanos(negative ? -total : total);
}

std::optional<Nanos>
ParseTimeCell(codec::TextTable& table, std::string_view cell, const std::string& unit)
{
    const std::optional<Nanos> seconds = unit.empty() ? ParseFileTime(cell) : std::nullopt;
    if (const std::optional<Nanos> time = seconds ? seconds : codec::ParseMoment(cell))
    {
        return time;
    }
    const std::string time = codec::CompactQuantity(table.WithPoint(cell));
    const std::size_t end = std::min(time.find_first_not_of("0123456789.-+eE"), time.size());
    return ParseFileTime(
        codec::InSeconds(time.substr(0, end), end < time.size() ? time.substr(end) : unit));
}

bool
ParseWholeCell(std::string_view cell, uint64_t& number)
{
    return ParseWhole(cell, number);
}

HeartbeatReader::HeartbeatReader(const std::string& path)
    : m_lines(path, "a heartbeats.csv"),
      m_table(m_lines.Lines()),
      m_columns(FindColumns(path)),
      m_width(m_row.size())
{
}

/** Reads the header: all columns, or all but the two servers and no unknown ones. */
codec::TableColumns
HeartbeatReader::FindColumns(const std::string& path)
{
    if (!std::filesystem::is_regular_file(path))
    {
        throw std::runtime_error("cannot read " + path + " twice: expected a file, no pipe");
    }
    const std::string expected = "the header observer,target,seq,sent_s,arrived_s or "
                                 "seq,sent_s,arrived_s";
    if (codec::InputFile(path).peek() == std::istream::traits_type::eof())
    {
        throw std::runtime_error(path + ":1: the file is empty: expected " + expected);
    }
    const std::vector<std::string> servers{"observer", "target"};
    const auto columnsOf = [&](const codec::TextTable::Row& header) {
        std::vector<std::string> names{"observer", "target", "seq", "sent_s", "arrived_s"};
        m_hasHeap = codec::TableColumns(header, {"young", "old"}).AreThere();
        if (m_hasHeap)
        {
            names.insert(names.end(), {"young", "old"});
        }
        return codec::TableColumns(header, names, servers);
    };
    const auto isHeader = [&](const codec::TextTable::Row& header) {
        const codec::TableColumns columns = columnsOf(header);
        return columns.WhatIsWrong().empty() && columns.Has(OBSERVER) == columns.Has(TARGET);
    };
    if (!m_table.ReadHeader(isHeader, m_row))
    {
        m_lines.Refuse(Quoted(codec::Join(m_row, ",")),
                       expected + "; scripts/import-recording.py reads other columns");
    }
    return columnsOf(m_row);
}

uint32_t
HeartbeatReader::Server(Column column)
{
    const std::string_view cell = Cell(column);
    uint32_t server = 0;
    if (!ParseWhole(cell, server) || server == 0)
    {
        m_lines.Refuse(std::string(column == OBSERVER ? "observer" : "target") + " is " +
                           Quoted(cell),
                       "the number of a server, from 1 up");
    }
    return server;
}

std::optional<Nanos>
HeartbeatReader::Time(Column column)
{
    return ParseTimeCell(m_table, Cell(column), m_columns.Unit(column));
}

float
HeartbeatReader::Share(Column column)
{
    const float share =
        codec::ParseAs<float>(m_table.WithPoint(m_columns.Quantity(m_row, column))).value_or(-1);
    if (!(share >= 0 && share <= 1))
    {
        m_lines.Refuse((column == YOUNG ? "young is " : "old is ") + Quoted(Cell(column)),
                       "a share of the heap from 0 to 1");
    }
    return share;
}

bool
HeartbeatReader::Next(RecordedHeartbeat& heartbeat)
{
    if (!m_table.Next(m_row))
    {
        return false;
    }
    if (m_row.size() != m_width)
    {
        m_lines.Refuse("a row of " + std::to_string(m_row.size()) + " cells",
                       std::to_string(m_width) + " as in the header");
    }
    if (HasPairs())
    {
        heartbeat.observer = Server(OBSERVER);
        heartbeat.target = Server(TARGET);
    }
    const std::string_view sequence = Cell(SEQUENCE);
    if (!ParseWhole(sequence, heartbeat.sequence))
    {
        m_lines.Refuse("seq is " + Quoted(sequence), "a whole number from 0 up");
    }
    const auto sent = Time(SENT);
    if (!sent)
    {
        m_lines.Refuse("sent_s is " + Quoted(Cell(SENT)), "a time in seconds, as 1.250000000");
    }
    heartbeat.sent = *sent;
    heartbeat.heap.reset();
    if (m_hasHeap && !(codec::IsMissing(Cell(YOUNG)) && codec::IsMissing(Cell(OLD))))
    {
        heartbeat.heap = {Share(YOUNG), Share(OLD)};
    }
    heartbeat.arrived.reset();
    const std::string_view arrived = Cell(ARRIVED);
    if (!arrived.empty())
    {
        heartbeat.arrived = Time(ARRIVED);
        if (!heartbeat.arrived)
        {
            m_lines.Refuse("arrived_s is " + Quoted(arrived),
                           "a time in seconds, as 1.250000000, or nothing where it is lost");
        }
        const bool isMark =
            *heartbeat.arrived == Nanos(0) || *heartbeat.arrived == -Nanos(1000000000);
        if (isMark && m_hasArrivals)
        {
            m_lines.Refuse("arrived_s is " + Quoted(arrived) + " after others",
                           "nothing where a heartbeat is lost");
        }
        m_hasArrivals = m_hasArrivals || *heartbeat.arrived > Nanos(0);
    }
    return true;
}

bool
HeartbeatReader::HasPairs() const
{
    return m_columns.Has(OBSERVER);
}

const LineReader&
HeartbeatReader::Lines() const
{
    return m_lines;
}

} // namespace ns3
