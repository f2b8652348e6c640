#ifndef TEXT_VALUES_H
#define TEXT_VALUES_H

#include <charconv>
#include <chrono>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/**
 * @file
 * Numbers and times as people write them in options, fault plans, detectors' keys and files.
 */
namespace ns3::codec
{

/** @return the decimal number that the text is, without a sign +, a blank or a unit */
std::optional<double> ParseNumber(std::string_view text);

/** @return the number that all of the text is, as std::from_chars() reads this type */
template <typename Number>
std::optional<Number>
ParseAs(std::string_view text)
{
    Number value{};
    const char* const end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value);
    return error == std::errc() && stop == end ? std::optional(value) : std::nullopt;
}

/** @return the shortest decimal text that reads back as the same number */
template <typename Number>
std::string
ShortestText(Number value)
{
    char text[32];
    return {text, std::to_chars(text, text + sizeof(text), value).ptr};
}

/**
 * Reads a time as ns-3 writes it: 20s, 150ms, 1.5min; a bare number is seconds.
 * @param text a decimal number and, possibly, one of d, h, min, s, ms, us, ns
 * @return the time, rounded to a nanosecond; nothing if the text is no time or beyond 10,000 days
 */
std::optional<std::chrono::nanoseconds> ParseTime(std::string_view text);

/** @return whether ParseTime() refuses the text only because it is beyond 10,000 days */
bool IsTooLongATime(std::string_view text);

/**
 * @param number in decimals, without an exponent
 * @param places to the right, or to the left where below 0
 * @return the number with its point moved, to the last digit; "" where it is none
 */
std::string ShiftPoint(std::string_view number, int places);

/**
 * @param number in decimals, as -1600000000123.5
 * @param unit s, ms, us, ns, or nothing for s
 * @return the same in seconds to the last digit, as -1600000000.1235; "" where it is none of this
 */
std::string InSeconds(std::string_view number, std::string_view unit);

/**
 * @param text a number and its unit as people write them: `5 ms`, `10 Mbit/s`, `5 µs`, `5MS`
 * @return the same without blanks, with small letters for units of time and a u for micro
 */
std::string CompactQuantity(std::string text);

/**
 * Reads a moment as ISO 8601 writes it, 2020-09-13T12:26:40.0001+02:00; a blank may replace the T,
 * and without a time zone it is UTC.
 * @return the time since 1970, rounded down to a nanosecond; nothing if the text is no such moment
 */
std::optional<std::chrono::nanoseconds> ParseMoment(std::string_view text);

/** @return the parts between separators, at least one */
std::vector<std::string_view> Split(std::string_view text, char separator);

/** @return texts with a separator between them */
template <typename Texts>
std::string
Join(const Texts& texts, std::string_view separator = ", ")
{
    std::string all;
    for (const auto& text : texts)
    {
        all.append(all.empty() ? "" : separator).append(text);
    }
    return all;
}

} // namespace ns3::codec

#endif /* TEXT_VALUES_H */
