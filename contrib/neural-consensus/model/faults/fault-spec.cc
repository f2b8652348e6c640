#include "fault-spec.h"

#include "fault-keys.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdio>

namespace ns3::faults
{

const char*
ResourceName(Resource resource)
{
    static constexpr std::array<const char*, RESOURCE_COUNT> names{"heap",
                                                                   "cpu",
                                                                   "nic",
                                                                   "disk",
                                                                   "queue"};
    return names.at(static_cast<std::size_t>(resource));
}

double
RampStrength(Nanos elapsed, Nanos ramp)
{
    return elapsed >= ramp ? 1 : static_cast<double>(1 + 9 * elapsed / ramp) / 10;
}

std::string
FormatSeconds(Nanos time)
{
    const int64_t count = time.count();
    // Written by hand: a double keeps nine decimals only up to 100 days.
    const uint64_t magnitude = count < 0 ? 0 - static_cast<uint64_t>(count) : count;
    constexpr uint64_t SECOND = 1000000000;
    char text[32] = "-";
    char* point = std::to_chars(text + (count < 0 ? 1 : 0), text + 20, magnitude / SECOND).ptr;
    // A leading 1 keeps the zeros of the decimals, and gives its place to the point.
    char* end = std::to_chars(point, point + 10, SECOND + magnitude % SECOND).ptr;
    *point = '.';
    return {text, end};
}

std::string
FormatCuts(const std::vector<Cut>& cuts)
{
    std::string text;
    for (const Cut& cut : cuts)
    {
        const bool bothWays = std::ranges::contains(cuts, Cut{cut.to, cut.from});
        if (bothWays && cut.from > cut.to)
        {
            continue;
        }
        text += (text.empty() ? "" : "/") + std::to_string(cut.from) + (bothWays ? "-" : ">") +
                std::to_string(cut.to);
    }
    return text;
}

std::string
FormatParameters(const FaultSpec& fault)
{
    std::string text;
    for (const FaultKey& key : KeysOf(fault.kind))
    {
        const std::string value = key.format(fault.parameters);
        if (!value.empty())
        {
            text += (text.empty() ? "" : ",") + std::string(key.name) + "=" + value;
        }
    }
    return text;
}

std::string
FormatFault(const FaultSpec& fault)
{
    std::string text = FaultKindName(fault.kind) + "@" + FormatSeconds(fault.start) + "s";
    if (fault.duration)
    {
        text += "+" + FormatSeconds(*fault.duration) + "s";
    }
    const std::string parameters = FormatParameters(fault);
    return parameters.empty() ? text : text + ":" + parameters;
}

} // namespace ns3::faults
