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
        if (text.size() >= unit.size() && text.substr(text.size() - unit.size()) == unit)
        {
            const auto number = ParseNumber(text.substr(0, text.size() - unit.size()));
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
    constexpr std::string_view PATTERN = "dddd-dd-ddTdd:dd:dd";
    const auto fits = [](std::string_view part, std::string_view pattern) {
        return part.size() == pattern.size() &&
               std::equal(part.begin(), part.end(), pattern.begin(), [](char c, char wanted) {
                   return wanted == 'd'   ? c >= '0' && c <= '9'
                          : wanted == 'T' ? c == 'T' || c == 't' || c == ' '
                                          : c == wanted;
               });
    };
    const std::string_view moment = text.substr(0, PATTERN.size());
    if (!fits(moment, PATTERN))
    {
        return std::nullopt;
    }
    const auto number = [](std::string_view digits) {
        int value = 0;
        std::from_chars(digits.data(), digits.data() + digits.size(), value);
        return value;
    };
    std::tm parts{};
    parts.tm_year = number(moment.substr(0, 4)) - 1900;
    parts.tm_mon = number(moment.substr(5, 2)) - 1;
    parts.tm_mday = number(moment.substr(8, 2));
    parts.tm_hour = number(moment.substr(11, 2));
    parts.tm_min = number(moment.substr(14, 2));
    parts.tm_sec = number(moment.substr(17, 2));
    std::tm real = parts;
    std::chrono::nanoseconds time = std::chrono::seconds(timegm(&real)); // which mends 31 June
    if (real.tm_mon != parts.tm_mon || real.tm_mday != parts.tm_mday || parts.tm_hour > 23 ||
        parts.tm_min > 59 || parts.tm_sec > 59 || parts.tm_year > 300)
    {
        return std::nullopt;
    }
    text.remove_prefix(PATTERN.size());
    if (!text.empty() && (text.front() == '.' || text.front() == ','))
    {
        text.remove_prefix(1);
        const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
        std::string decimals(text.substr(0, std::min<std::size_t>(digits, 9)));
        decimals.resize(9, '0');
        time += std::chrono::nanoseconds(number(decimals));
        text.remove_prefix(digits);
    }
    if (text.empty() || text == "Z" || text == "z")
    {
        return time;
    }
    const bool isEast = text.front() == '+';
    if (!isEast && text.front() != '-')
    {
        return std::nullopt;
    }
    text.remove_prefix(1);
    if (!fits(text, "dd:dd") && !fits(text, "dddd") && !fits(text, "dd"))
    {
        return std::nullopt;
    }
    const std::chrono::nanoseconds offset =
        std::chrono::hours(number(text.substr(0, 2))) +
        std::chrono::minutes(text.size() > 2 ? number(text.substr(text.size() - 2)) : 0);
    return isEast ? time - offset : time + offset;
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
