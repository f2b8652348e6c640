// SPDX-License-Identifier: MIT
#include "plain-words.h"

#include "model/codec/text-values.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/scorer-factory.h"
#include "model/detector/neural/shipped-file.h"
#include "model/environment/host/nanos.h"

#include <iomanip>
#include <map>
#include <set>
#include <sstream>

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
PlaceOf(const faults::FaultRecord& fault)
{
    constexpr std::size_t LONGEST_LIST = 24;
    if (fault.node != 0)
    {
        return "of server " + std::to_string(fault.node);
    }
    const bool isOneLink = fault.target.find('/') == std::string::npos;
    const std::string groups = isOneLink ? "" : GroupsBetween(fault.links);
    const std::string& list = groups.empty() ? fault.target : groups;
    return list.size() <= LONGEST_LIST ? list
                                       : "of " + std::to_string(fault.links.size()) + " paths";
}

/** @return such as "the pretrained GRU" or "the LSTM in LibTorch from mine.ncm" */
std::string
WordsOfClassifier(const std::string& file)
{
    if (file.empty())
    {
        return "the program's own model";
    }
    const std::string name = neural::NameOfShippedFile(file);
    if (!neural::IsModelFile(file))
    {
        return (neural::IsPython(file) ? "the Python model " : "the TorchScript model ") + name;
    }
    const bool isGru = neural::ReadModelFile(file).config.type == neural::ModelType::STREAMING;
    const std::string network = isGru ? "GRU" : "LSTM in LibTorch";
    const bool isDefault =
        name != file && (name == "models/vitals.ncm" || name == "models/lstm-vitals.ncm");
    return isDefault ? "the pretrained " + network : "the " + network + " from " + name;
}

} // namespace

std::string
Counted(uint64_t count, const std::string& one, const std::string& several)
{
    return std::to_string(count) + " " + (count == 1 ? one : several);
}

std::string
CountedCommits(const ProtocolTraits& protocol, uint64_t commits)
{
    return protocol.kind == ProtocolTraits::Kind::CHAIN ? Counted(commits, "block", "blocks")
                                                        : Counted(commits, "entry", "entries");
}

std::string
OutOf(std::size_t part, std::size_t all)
{
    return all == 0 ? "-" : std::to_string(part) + " of " + std::to_string(all);
}

std::string
RoundedSeconds(Time time)
{
    const double seconds = time.GetSeconds();
    std::ostringstream text;
    if (seconds > 0 && seconds < 0.0095)
    {
        text << std::setprecision(1) << 1000 * seconds << " ms";
    }
    else
    {
        const int decimals = seconds == 0 || seconds >= 9.95 ? 0 : seconds >= 0.995 ? 1 : 2;
        text << std::fixed << std::setprecision(decimals) << seconds << " s";
    }
    return text.str();
}

std::string
WordsOfFault(const faults::FaultRecord& fault)
{
    return std::string(faults::FaultKindName(fault.kind)) + " " + PlaceOf(fault);
}

std::string
WordsOfIncident(const neural::Incident& incident)
{
    std::string words = neural::Describe(incident);
    const std::size_t afterId = words.find_first_not_of("0123456789");
    if (afterId == 0)
    {
        return words;
    }
    return (words[afterId] == ',' ? "servers " : "server ") + words;
}

std::string
WordsOfHolds(const neural::Holds& holds)
{
    std::vector<std::string> held;
    for (std::size_t i = 0; i < holds.size(); ++i)
    {
        if (holds[i].count() > 0)
        {
            held.push_back(std::string(neural::HOLD_CAUSES[i]) + " " +
                           RoundedSeconds(ToTime(holds[i])));
        }
    }
    return held.empty() ? "" : " Holds of slowness: " + codec::Join(held) + ".";
}

std::string
WordsOfModel(const ModelInUse& model, bool classifies)
{
    const neural::ResolvedDetector& detector = model.detector;
    using neural::Decider;
    if (detector.decider == Decider::TIMEOUT)
    {
        return "fixed rules classify, and a timeout raises suspicions";
    }
    const std::string classifier = WordsOfClassifier(detector.model);
    if (detector.decider == Decider::CLASSIFIER)
    {
        return classifier + (classifies ? " classifies, and also" : "") + " raises suspicions";
    }
    const std::string decider =
        model.origin == neural::ForecastOrigin::SHIPPED ? "the pretrained forecast" : model.decider;
    const bool hasClassifier = detector.classifier != neural::Classifier::NONE;
    const std::string classes = !classifies     ? "nothing classifies"
                                : hasClassifier ? classifier + " classifies"
                                                : "only fixed rules classify";
    return classes + ", and " + decider + " raises suspicions";
}

} // namespace ns3
