#include "text-values.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <ctime>
#include <string>
#include <utility>

namespace ns3::codec
{

std::optional<double>
ParseNumber(std::string_view text)
{
    // from_chars also takes "inf", "nan" and hex-like oddities.
    if (text.empty() || text.find_first_not_of("0123456789.eE+-") != std::string_view::npos)
    {
        return std::nullopt;
    }
    const std::optional<double> value = ParseAs<double>(text);
    return value && std::isfinite(*value) ? value : std::nullopt;
}

namespace
{

constexpr double MOST_NANOSECONDS = 1e4 * 86400e9;

std::optional<double>
ParseNanoseconds(std::string_view text)
{
    static constexpr std::array<std::pair<std::string_view, double>, 8> units{{{"min", 60e9},
                                                                               {"ms", 1e6},
                                                                               {"us", 1e3},
                                                                               {"ns", 1},
                                                                               {"s", 1e9},
                                                                               {"h", 3600e9},
                                                                               {"d", 86400e9},
                                                                               {"", 1e9}}};
    for (const auto& [unit, nanoseconds] : units)
    {
        if (text.ends_with(unit))
        {
            text.remove_suffix(unit.size());
            text.remove_suffix(!unit.empty() && text.ends_with(' ') ? 1 : 0);
            const auto number = ParseNumber(text);
            return number ? std::optional(*number * nanoseconds) : std::nullopt;
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<std::chrono::nanoseconds>
ParseTime(std::string_view text)
{
    const std::optional<double> nanoseconds = ParseNanoseconds(text);
    if (!nanoseconds || std::abs(*nanoseconds) > MOST_NANOSECONDS)
    {
        return std::nullopt;
    }
    return std::chrono::nanoseconds(std::llround(*nanoseconds));
}

bool
IsTooLongATime(std::string_view text)
{
    return ParseNanoseconds(text).value_or(0) > MOST_NANOSECONDS;
}

std::string
ShiftPoint(std::string_view number, int places)
{
    const bool isNegative = !number.empty() && number.front() == '-';
    number.remove_prefix(isNegative ? 1 : 0);
    if (number.find_first_not_of("0123456789.") != std::string_view::npos ||
        number.find_first_of("0123456789") == std::string_view::npos)
    {
        return "";
    }
    std::string digits(number);
    int point = static_cast<int>(std::min(number.find('.'), number.size()));
    digits.erase(static_cast<std::size_t>(point), 1);
    point += places;
    digits.insert(0, static_cast<std::size_t>(std::max(1 - point, 0)), '0');
    point = std::max(point, 1);
    digits.resize(std::max(digits.size(), static_cast<std::size_t>(point)), '0');
    digits.insert(static_cast<std::size_t>(point), 1, '.');
    return (isNegative ? "-" : "") + digits;
}

std::string
InSeconds(std::string_view number, std::string_view unit)
{
    if (unit.empty() || unit == "s")
    {
        return std::string(number);
    }
    const int places = unit == "ms" ? 3 : unit == "us" ? 6 : unit == "ns" ? 9 : 0;
    return places > 0 ? ShiftPoint(number, -places) : "";
}

std::string
CompactQuantity(std::string text)
{
    text.erase(std::remove(text.begin(), text.end(), ' '), text.end());
    for (const char* const micro : {"\xc2\xb5", "\xce\xbc"}) // two characters that look alike
    {
        const std::size_t at = text.find(micro);
        if (at != std::string::npos)
        {
            text.replace(at, 2, "u");
        }
    }
    const std::size_t unit = std::min(text.find_first_not_of("0123456789.-+eE"), text.size());
    const std::string_view found = std::string_view(text).substr(unit);
    for (const char* const time : {"s", "ms", "us", "ns"})
    {
        const std::string_view wanted = time;
        if (found.size() == wanted.size() &&
            std::equal(found.begin(), found.end(), wanted.begin(), [](char c, char small) {
                return (c | 0x20) == small;
            }))
        {
            return text.replace(unit, std::string::npos, time);
        }
    }
    return text;
}

std::optional<std::chrono::nanoseconds>
ParseMoment(std::string_view text)
{
    constexpr std::size_t LENGTH = std::string_view("2020-09-13 12:26:40").size();
    std::string moment(text);
    std::ranges::replace(moment, 'T', ' ');
    std::ranges::replace(moment, 't', ' ');
    std::ranges::replace(moment, 'z', 'Z');
    std::tm parts{};
    if (moment.size() < LENGTH ||
        strptime(moment.c_str(), "%Y-%m-%d %H:%M:%S", &parts) != moment.c_str() + LENGTH)
    {
        return std::nullopt;
    }
    std::tm real = parts;
    const std::chrono::seconds seconds(timegm(&real)); // which mends 31 June, and a 60th second
    if (real.tm_mday != parts.tm_mday || real.tm_sec != parts.tm_sec ||
        std::abs(parts.tm_year - 70) > 230) // years from 1970 that fit into nanoseconds
    {
        return std::nullopt;
    }
    std::size_t zoneAt = LENGTH;
    std::string decimals;
    if (moment[LENGTH] == '.' || moment[LENGTH] == ',')
    {
        zoneAt = std::min(moment.find_first_not_of("0123456789", LENGTH + 1), moment.size());
        decimals = moment.substr(LENGTH + 1, zoneAt - LENGTH - 1);
    }
    decimals.resize(9, '0');
    std::tm zone{};
    if (zoneAt < moment.size() &&
        strptime(moment.c_str() + zoneAt, "%z", &zone) != moment.c_str() + moment.size())
    {
        return std::nullopt;
    }
    return seconds - std::chrono::seconds(zone.tm_gmtoff) +
           std::chrono::nanoseconds(std::stol(decimals));
}

std::vector<std::string_view>
Split(std::string_view text, char separator)
{
    std::vector<std::string_view> parts;
    for (;;)
    {
        const std::size_t at = text.find(separator);
        parts.push_back(text.substr(0, at));
        if (at == std::string_view::npos)
        {
            return parts;
        }
        text.remove_prefix(at + 1);
    }
}

} // namespace ns3::codec
