// SPDX-License-Identifier: MIT
#include "table-cells.h"

#include "text-values.h"

#include <algorithm>

namespace ns3::codec
{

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
IsDecimalDigit(char c)
{
    return c >= '0' && c <= '9';
}

/** Reads what is written with an exponent, to the last digit. */
std::optional<std::chrono::nanoseconds>
ParseScientific(std::string_view text)
{
    const std::size_t mark = text.find_first_of("eE");
    std::string_view power = text.substr(mark + 1);
    power.remove_prefix(power.substr(0, 1) == "+" ? 1 : 0);
    const int places = ParseAs<int>(power).value_or(MOST_PLACES + 1);
    if (places < -MOST_PLACES || places > MOST_PLACES)
    {
        return std::nullopt;
    }
    return ParseFileTime(ShiftPoint(text.substr(0, mark), places));
}

} // namespace

std::optional<std::chrono::nanoseconds>
ParseFileTime(std::string_view text)
{
    const char* at = text.data();
    const char* const end = at + text.size();
    const bool negative = at != end && *at == '-';
    at += negative ? 1 : 0;
    const char* const digits = at;
    int64_t seconds = 0;
    for (; at != end && IsDecimalDigit(*at) && seconds <= LATEST_SECONDS; ++at)
    {
        seconds = 10 * seconds + (*at - '0');
    }
    const bool whole = at != digits;
    int64_t nanos = 0;
    std::size_t decimals = 0;
    bool roundsUp = false;
    if (at != end && *at == '.')
    {
        for (++at; at != end && IsDecimalDigit(*at); ++at, ++decimals)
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
    return std::chrono::nanoseconds(negative ? -total : total);
}

std::optional<std::chrono::nanoseconds>
ParseTimeCell(TextTable& table, std::string_view cell, const std::string& unit)
{
    const std::optional<std::chrono::nanoseconds> seconds =
        unit.empty() ? ParseFileTime(cell) : std::nullopt;
    if (const std::optional<std::chrono::nanoseconds> time = seconds ? seconds : ParseMoment(cell))
    {
        return time;
    }
    const std::string time = CompactQuantity(table.WithPoint(cell));
    const std::size_t end = std::min(time.find_first_not_of("0123456789.-+eE"), time.size());
    return ParseFileTime(
        InSeconds(time.substr(0, end), end < time.size() ? time.substr(end) : unit));
}

bool
ParseWholeCell(std::string_view cell, uint64_t& number)
{
    if (cell.size() > 2 && cell.ends_with(".0"))
    {
        cell.remove_suffix(2);
    }
    const std::optional<uint64_t> value = ParseAs<uint64_t>(cell);
    number = value.value_or(number);
    return value.has_value();
}

std::string
QuotedCell(std::string_view text)
{
    constexpr std::size_t LONGEST = 40;
    std::string quoted = "\"";
    for (char c : text.substr(0, LONGEST))
    {
        quoted += c >= ' ' && c <= '~' ? c : '?';
    }
    return quoted + (text.size() > LONGEST ? "...\"" : "\"");
}

} // namespace ns3::codec
