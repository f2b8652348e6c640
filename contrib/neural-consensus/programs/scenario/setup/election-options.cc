#include "election-options.h"

#include "programs/options/option-values.h"
#include "programs/options/repeated-settings.h"

#include "ns3/failure-class.h"

#include <algorithm>
#include <set>
#include <sstream>
#include <stdexcept>

namespace ns3
{

namespace
{

std::set<raft::Health>
ReadClasses(const std::string& key, const std::string& text)
{
    std::set<raft::Health> classes;
    std::istringstream names(text);
    std::string name;
    while (std::getline(names, name, '+'))
    {
        const auto& known = detection::FailureClassNames();
        const auto found = std::find(known.begin() + 1, known.end(), name);
        if (found == known.end())
        {
            RefuseValue("act-on",
                        key + "=" + text,
                        "pre-failure, crashed, byzantine, partitioned or slow, joined by +");
        }
        classes.insert(
            static_cast<raft::Health>(found - known.begin())); // the numbers are the same
    }
    return classes;
}

} // namespace

ElectionOptions
ReadElectionOptions(const std::string& text)
{
    ElectionOptions options;
    const auto colon = text.find(':');
    options.detector = text.substr(0, colon);
    std::set<raft::Health> replace = raft::HealthPolicy::Replaced();
    std::set<raft::Health> avoid = raft::HealthPolicy::Avoided();
    std::string order = "successors";
    std::istringstream parts(colon == std::string::npos ? "" : text.substr(colon + 1));
    std::string part;
    char separator = ':';
    std::vector<std::string> own; // the detector checks the other keys
    while (std::getline(parts, part, ','))
    {
        const auto equals = part.find('=');
        const std::string key = part.substr(0, equals);
        const std::string value = equals == std::string::npos ? "" : part.substr(equals + 1);
        if (key == "delay")
        {
            order = value;
            const auto& known = raft::ElectionPolicyNames();
            if (!std::ranges::contains(known, order))
            {
                std::string names;
                for (const std::string& name : known)
                {
                    names += (names.empty() ? "delay=" : " or delay=") + name;
                }
                RefuseValue("act-on", text, names);
            }
        }
        else if (key == "replace" || key == "avoid")
        {
            (key == "replace" ? replace : avoid) = ReadClasses(key, value);
        }
        else if (key == "change-cost" || key == "change-interval")
        {
            (key == "change-cost" ? options.changeCost : options.changeInterval) =
                ReadTimeValue("act-on", value);
        }
        else if (key == "full" && options.detector == "heap")
        {
            options.heapLimit = ReadShareValue("act-on", value);
        }
        else if (!options.NamesDetector())
        {
            throw std::invalid_argument(
                "option --act-on: " + options.detector + " takes the keys " +
                (options.detector == "heap" ? "full, change-interval, " : "") +
                "delay, replace and avoid alone, not " + part);
        }
        else
        {
            options.detector += separator + part;
            separator = ',';
            continue;
        }
        own.push_back(part);
    }
    WarnOfRepeatedSettings(own);
    options.hasOwnKeys = !own.empty();
    options.policy = raft::MakeElectionPolicy(order, replace, avoid);
    return options;
}

} // namespace ns3
