// SPDX-License-Identifier: MIT
#include "short-words.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/faults/fault-key-values.h"

#include <algorithm>
#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <limits>
#include <map>
#include <set>

namespace ns3
{

namespace
{

/** @return such as "1.2|3.4.5" if the links are exactly those between groups; otherwise nothing */
std::string
GroupsBetween(const std::vector<faults::Cut>& links)
{
    using Servers = std::set<uint32_t>;
    std::map<uint32_t, Servers> unreachable;
    for (const faults::Cut& link : links)
    {
        unreachable[link.from].insert(link.to);
        unreachable.try_emplace(link.to);
    }
    std::map<Servers, std::vector<std::string>> groups; // by the servers that they cannot reach
    for (const auto& [server, others] : unreachable)
    {
        groups[others].push_back(std::to_string(server));
    }
    std::vector<std::string> texts;
    for (const auto& [server, others] : unreachable)
    {
        const std::vector<std::string>& group = groups.at(others);
        if (group.size() + others.size() != unreachable.size())
        {
            return "";
        }
        if (group.front() == std::to_string(server))
        {
            texts.push_back(codec::Join(group, "."));
        }
    }
    return codec::Join(texts, "|");
}

std::string
PlaceOf(std::string_view target)
{
    constexpr std::size_t LONGEST_LIST = 24;
    faults::FaultParameters links;
    if (!faults::ParseCuts(target, std::numeric_limits<uint32_t>::max(), links))
    {
        return "of server " + std::string(target);
    }
    const bool isOneLink = target.find('/') == std::string_view::npos;
    const std::string groups = isOneLink ? "" : GroupsBetween(links.cuts);
    const std::string list = groups.empty() ? std::string(target) : groups;
    return list.size() <= LONGEST_LIST ? list : Format("of {} paths", links.cuts.size());
}

/** @return "server 3 crashed" for "3 crashed"; a text that begins with no id stays as it is */
std::string
WithServer(std::string_view words)
{
    const std::size_t afterId = words.find_first_not_of("0123456789");
    if (afterId == 0 || afterId == std::string_view::npos)
    {
        return std::string(words);
    }
    return (words[afterId] == ',' ? "servers " : "server ") + std::string(words);
}

} // namespace

std::string
Counted(uint64_t count, const std::string& one, const std::string& several)
{
    return Format("{} {}", count, count == 1 ? one : several);
}

std::string
OutOf(std::size_t part, std::size_t all)
{
    return all == 0 ? "-" : Format("{} of {}", part, all);
}

std::string
RightFor(std::size_t correct, std::size_t faults)
{
    if (faults == 1)
    {
        return correct == 1 ? "right for the only fault" : "not right for the only fault";
    }
    return "right for " + OutOf(correct, faults) + " faults";
}

std::string
RoundedSeconds(Time time)
{
    const double seconds = time.GetSeconds();
    if (seconds > 0 && seconds < 0.0095)
    {
        return Format("{:.1g} ms", 1000 * seconds);
    }
    const int decimals = seconds == 0 || seconds >= 9.95 ? 0 : seconds >= 0.995 ? 1 : 2;
    return Format("{:.{}f} s", seconds, decimals);
}

std::string
WordsOfFault(std::string_view kind, std::string_view target)
{
    return std::string(kind) + " " + PlaceOf(target);
}

std::string
WordsOfIncident(std::string_view diagnosis, std::string_view outcome, bool isBaseless)
{
    if (outcome == "missed")
    {
        return "MISSED";
    }
    const char* mark = outcome == "wrong"          ? (isBaseless ? "FALSE: " : "WRONG: ")
                       : outcome == "partly right" ? "PARTLY RIGHT: "
                                                   : "";
    return mark + WithServer(diagnosis);
}

const char*
OriginOfIncident(bool isBaseless, bool isCongested)
{
    // Without a fault, a healthy host may still pause, and a network may fail by itself.
    return isBaseless ? "none" : isCongested ? "congested" : "not injected";
}

std::string
ExplainTruth(std::string_view truth)
{
    if (boost::starts_with(truth, "missed"))
    {
        return truth.ends_with("(too faint)") ? "What the servers saw could not tell it from noise."
               : truth.ends_with("(looks like another fault)")
                   ? "What the servers saw could not tell it from another fault."
               : truth.ends_with("(not identifiable)") // in the files of 0.2
                   ? "What the servers saw could not tell it from noise, or from another fault."
                   : boost::ends_with(truth, "slow is relative)")
                         ? "All servers were slow alike, so none stood out."
                         : "It showed in the servers' data, but no incident reported it.";
    }
    const std::size_t colon = truth.find(": ");
    if (colon == std::string_view::npos)
    {
        return "";
    }
    const std::string_view fact = truth.substr(colon + 2, truth.find(" (") - (colon + 2));
    static const std::map<std::string_view, const char*> sentences{
        {"no fault", "Neither a fault nor the network's own trouble explains it."},
        {"only slow", "The server was only slow, and no crash followed."},
        {"too late", "The warning came after the crash."},
        {"the run ends first", "The run ended before the warning could come true."}};
    if (const auto sentence = sentences.find(fact); sentence != sentences.end())
    {
        return sentence->second;
    }
    return (boost::starts_with(truth, "right") ? "True without any injected fault: "
                                               : "In truth: ") +
           WithServer(fact) + ".";
}

std::string
BetterOutcome(const std::string& one, const std::string& other)
{
    constexpr std::array ORDER{"right", "repeated", "partly right", "wrong", "missed"};
    const auto placeOf = [&ORDER](const std::string& outcome) {
        return std::ranges::find(ORDER, outcome);
    };
    return placeOf(other) < placeOf(one) ? other : one;
}

} // namespace ns3
