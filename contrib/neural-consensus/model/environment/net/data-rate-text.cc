#include "data-rate-text.h"

#include "model/codec/text-values.h"

#include <algorithm>
#include <cctype>

namespace ns3
{

namespace
{

/** @return the text with the unit as ns-3 spells it, which knows neither 10Mbit/s nor 10mbps */
std::string
WithKnownUnit(std::string text)
{
    for (const char* const bits : {"bit/s", "Bit/s", "bit"})
    {
        const std::size_t at = text.size() - std::min(text.size(), std::string(bits).size());
        if (text.compare(at, std::string::npos, bits) == 0)
        {
            text.replace(at, std::string::npos, "bps");
            break;
        }
    }
    const std::size_t unit = std::min(text.find_first_not_of("0123456789."), text.size());
    if (unit > 0 && text[unit] == ' ' && std::isalpha(static_cast<unsigned char>(text[unit + 1])))
    {
        text.erase(unit, 1);
    }
    if (text.compare(unit, std::string::npos, "mbps") == 0 ||
        text.compare(unit, std::string::npos, "gbps") == 0)
    {
        text[unit] = static_cast<char>(text[unit] - 'a' + 'A');
    }
    return text;
}

} // namespace

std::optional<DataRate>
ParseDataRate(const std::string& given)
{
    const std::string text = WithKnownUnit(given);
    // Checked here first: ns-3 aborts on blanks, takes 1.2.3Mbps for 1.2Mbps and 5 for 5bps, and
    // lets a number that is too large overflow. A unit with a prefix (kbps, GiB/s) multiplies by up
    // to 2^33.
    const std::size_t unit = std::min(text.find_first_not_of("0123456789."), text.size());
    const std::optional<double> number = codec::ParseNumber({text.data(), unit});
    const bool hasPrefix = text.size() - unit > 3;
    DataRateValue value;
    if (!number || unit == text.size() || *number > (hasPrefix ? 2e9 : 2e18) ||
        text.find_first_of(" \t\r\n\v\f") != std::string::npos ||
        !value.DeserializeFromString(text, MakeDataRateChecker()) || value.Get().GetBitRate() == 0)
    {
        return std::nullopt;
    }
    return value.Get();
}

} // namespace ns3
