// SPDX-License-Identifier: MIT
#include "detector-request.h"

#include "model/detector/classical/detector-list.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

DetectorKind
KindOf(const std::string& name, const std::string& source, const std::string& furtherNames)
{
    if (name == "swim" || name == "neural")
    {
        return name == "swim" ? DetectorKind::SWIM : DetectorKind::NEURAL;
    }
    const auto& classical = detection::FailureDetectorNames();
    if (std::ranges::contains(classical, name))
    {
        return DetectorKind::CLASSICAL;
    }
    if (neural::IsNeuralDetector(name)) // unless a program has registered the name
    {
        return DetectorKind::NEURAL;
    }
    std::string names;
    for (const auto& known : classical)
    {
        names += known == "neural" ? "" : known + ", ";
    }
    throw std::invalid_argument(source + ": unknown detector '" + name + "', expected one of " +
                                names + "swim, neural, lstm, alert-rules" + furtherNames);
}

} // namespace

bool
ReportsClasses(const DetectorRequest& detector)
{
    return detector.kind == DetectorKind::NEURAL && detector.resolved.settings.classes;
}

bool
WantsDetector(const std::vector<DetectorRequest>& detectors, DetectorKind kind)
{
    return std::ranges::any_of(detectors, [kind](const DetectorRequest& detector) {
        return detector.kind == kind;
    });
}

std::vector<std::string>
SplitDetectors(const std::vector<std::string>& texts)
{
    std::vector<std::string> detectors;
    for (const auto& text : texts)
    {
        if (!detection::AppendDetectors(text, detectors))
        {
            throw std::invalid_argument("option --detector: '" + text +
                                        "' is not NAME[:key=value,...][,NAME...]");
        }
    }
    return detectors;
}

const DetectorRequest*
FindDetector(const std::vector<DetectorRequest>& detectors, const std::string& name)
{
    const auto found = std::ranges::find_if(detectors, [&](const auto& detector) {
        return detector.label == name || detector.text == name;
    });
    return found == detectors.end() ? nullptr : &*found;
}

const DetectorRequest&
AddDetector(std::vector<DetectorRequest>& detectors,
            const std::string& text,
            const neural::DetectorContext& context,
            const std::string& furtherNames)
{
    if (FindDetector(detectors, text))
    {
        throw std::invalid_argument(context.source + ": '" + text +
                                    "' is given more than once, or after another of that name: "
                                    "expected the one without keys first");
    }
    DetectorRequest request;
    request.text = text;
    request.spec = detection::ParseDetectorSpec(text);
    request.kind = KindOf(request.spec.name, context.source, furtherNames);
    request.label = FindDetector(detectors, request.spec.name) ? text : request.spec.name;
    switch (request.kind)
    {
    case DetectorKind::CLASSICAL:
        detection::MakeFailureDetector(request.spec.name, request.spec.parameters);
        break;
    case DetectorKind::SWIM:
        if (!request.spec.parameters.empty())
        {
            throw std::invalid_argument(context.source + ": swim takes no keys, set attributes of "
                                                         "ns3::SwimApplication instead");
        }
        break;
    case DetectorKind::NEURAL:
        request.resolved = neural::ResolveDetector(request.spec, context);
        if (!request.resolved.model.empty())
        {
            request.spec.parameters["model"] = request.resolved.model; // for qos.csv
        }
        break;
    }
    return detectors.emplace_back(std::move(request));
}

} // namespace ns3
