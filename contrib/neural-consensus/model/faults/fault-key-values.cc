#include "fault-key-values.h"

#include "model/codec/text-values.h"

#include <algorithm>
#include <cmath>

namespace ns3::faults
{

using codec::ParseNumber;
using codec::ParseTime;
using codec::Split;

namespace
{

void
SortCuts(std::vector<Cut>& cuts)
{
    std::ranges::sort(cuts);
    cuts.erase(std::unique(cuts.begin(), cuts.end()), cuts.end());
}

} // namespace

bool
ParseNumberIn(std::string_view text, double low, double high, double& value)
{
    const std::optional<double> number = ParseNumber(text);
    value = number.value_or(0);
    return number && value >= low && value <= high;
}

bool
ParseWhole(std::string_view text, double low, double high, uint64_t& value)
{
    double number = 0;
    const bool good = ParseNumberIn(text, low, high, number);
    value = good ? static_cast<uint64_t>(number) : 0;
    return good && static_cast<double>(value) == number;
}

bool
ParseTimeIn(std::string_view text, Nanos low, Nanos high, Nanos& value)
{
    const std::optional<Nanos> time = ParseTime(text);
    value = time.value_or(Nanos{});
    return time && value >= low && value <= high;
}

bool
ParseServer(std::string_view text, uint32_t servers, uint32_t& id)
{
    id = codec::ParseAs<uint32_t>(text).value_or(0);
    return id >= 1 && id <= servers;
}

bool
ParseServers(std::string_view text, uint32_t servers, std::vector<uint32_t>& ids)
{
    for (const std::string_view part : Split(text, '.'))
    {
        uint32_t id = 0;
        if (!ParseServer(part, servers, id) || std::ranges::contains(ids, id))
        {
            return false;
        }
        ids.push_back(id);
    }
    return true;
}

bool
ParseCuts(std::string_view text, uint32_t servers, FaultParameters& p)
{
    for (const std::string_view part : Split(text, '/'))
    {
        const std::size_t at = part.find_first_of(">-");
        Cut cut;
        if (at == std::string_view::npos || !ParseServer(part.substr(0, at), servers, cut.from) ||
            !ParseServer(part.substr(at + 1), servers, cut.to) || cut.from == cut.to)
        {
            return false;
        }
        p.cuts.push_back(cut);
        if (part[at] == '-')
        {
            p.cuts.push_back({cut.to, cut.from});
        }
    }
    SortCuts(p.cuts);
    return true;
}

bool
ParseGroups(std::string_view text, uint32_t servers, FaultParameters& p)
{
    std::vector<uint32_t> before;
    const std::vector<std::string_view> groups = Split(text, '|');
    for (const std::string_view group : groups)
    {
        const std::size_t known = before.size();
        if (!ParseServers(group, servers, before)) // also finds a server that is in two groups
        {
            return false;
        }
        for (std::size_t i = known; i < before.size(); ++i)
        {
            for (std::size_t j = 0; j < known; ++j)
            {
                p.cuts.push_back({before[i], before[j]});
                p.cuts.push_back({before[j], before[i]});
            }
        }
    }
    SortCuts(p.cuts);
    return groups.size() >= 2;
}

std::string
FormatTime(Nanos time)
{
    std::string text = FormatSeconds(time);
    text.erase(text.find_last_not_of('0') + 1);
    if (text.back() == '.')
    {
        text.pop_back();
    }
    return text + "s";
}

std::string
FormatSpan(Nanos time)
{
    return time == Nanos{} ? std::string() : FormatTime(time);
}

} // namespace ns3::faults
