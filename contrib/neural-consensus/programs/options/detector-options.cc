#include "detector-options.h"

#include "model/detector/classical/detector-list.h"
#include "model/detector/diagnosis/alert-rules.h"
#include "option-values.h"

#include "ns3/attribute.h"
#include "ns3/failure-detector.h"
#include "ns3/type-id.h"

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

DetectorKind
KindOf(const std::string& name, const DetectorOption& option)
{
    if (name == "swim" || name == "neural")
    {
        return name == "swim" ? DetectorKind::SWIM : DetectorKind::NEURAL;
    }
    const auto& classical = detection::FailureDetectorNames();
    if (std::find(classical.begin(), classical.end(), name) != classical.end())
    {
        return DetectorKind::CLASSICAL;
    }
    if (name == "lstm" || name == neural::ALERT_RULES) // unless a program has registered the name
    {
        return DetectorKind::NEURAL;
    }
    std::string names;
    for (const auto& known : classical)
    {
        names += known == "neural" ? "" : known + ", ";
    }
    throw std::invalid_argument("option --" + option.name + ": unknown detector '" + name +
                                "', expected one of " + names + "swim, neural, lstm, alert-rules" +
                                option.others);
}

/** @return the default of an attribute of the neural detector, which the user may have set */
std::string
NeuralDefault(const std::string& name)
{
    TypeId::AttributeInformation attribute;
    TypeId::LookupByName("ns3::NeuralFailureDetector").LookupAttributeByName(name, &attribute);
    return attribute.initialValue->SerializeToString(attribute.checker);
}

neural::DetectorChoice
ReadNeural(const detection::DetectorSpec& spec,
           neural::DefaultModels models,
           const std::string& option)
{
    models.hasThreshold = NeuralDefault("SuspicionThreshold") != "0";
    const neural::KeySource source{
        "option --" + option,
        option == "act-on" ? ", delay, replace, avoid, change-cost, change-interval" : ""};
    return neural::ReadDetectorChoice(spec, models, source);
}

void
CheckAlertRules(const DetectorRequest& request, neural::Profile profile, const std::string& option)
{
    if (profile != neural::Profile::VITALS)
    {
        throw std::invalid_argument("option --" + option +
                                    ": alert-rules needs host metrics: expected --profile=vitals");
    }
    neural::MakeAlertRules(request.spec.parameters, std::chrono::milliseconds(100));
}

/** Refuses bad keys and values, and gives a neural detector its choice. */
void
CheckParameters(DetectorRequest& request,
                const neural::DefaultModels& models,
                const std::string& option)
{
    detection::DetectorParameters& parameters = request.spec.parameters;
    switch (request.kind)
    {
    case DetectorKind::CLASSICAL:
        detection::MakeFailureDetector(request.spec.name, parameters);
        break;
    case DetectorKind::SWIM:
        if (!parameters.empty())
        {
            throw std::invalid_argument("option --" + option +
                                        ": swim takes no keys, set attributes of "
                                        "ns3::SwimApplication instead");
        }
        break;
    case DetectorKind::NEURAL:
        request.choice = ReadNeural(request.spec, models, option);
        if (request.spec.name == neural::ALERT_RULES)
        {
            CheckAlertRules(request, models.profile, option);
            break;
        }
        parameters["model"] = request.choice.model; // for qos.csv
        break;
    }
}

/** @return the detector that files or options call by this name, the end if there is none */
std::vector<DetectorRequest>::const_iterator
Find(const std::vector<DetectorRequest>& detectors, const std::string& name)
{
    return std::find_if(detectors.begin(), detectors.end(), [&](const DetectorRequest& detector) {
        return detector.label == name || detector.text == name;
    });
}

/** @param others that have their labels */
DetectorRequest
Read(const std::string& text,
     const neural::DefaultModels& models,
     const DetectorOption& option,
     const std::vector<DetectorRequest>& others)
{
    DetectorRequest request;
    request.text = text;
    request.spec = detection::ParseDetectorSpec(text);
    request.kind = KindOf(request.spec.name, option);
    CheckParameters(request, models, option.name);
    request.label = Find(others, request.spec.name) == others.end() ? request.spec.name : text;
    return request;
}

} // namespace

bool
ReportsClasses(const DetectorRequest& detector)
{
    return detector.kind == DetectorKind::NEURAL &&
           detector.choice.classes.value_or(NeuralDefault("Classes") == "true");
}

bool
WantsDetector(const std::vector<DetectorRequest>& detectors, DetectorKind kind)
{
    return std::any_of(detectors.begin(), detectors.end(), [kind](const DetectorRequest& detector) {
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
            RefuseValue("detector", text, "NAME[:key=value,...][,NAME...]");
        }
    }
    return detectors;
}

std::vector<DetectorRequest>
ReadDetectors(const std::vector<std::string>& texts, const neural::DefaultModels& models)
{
    std::vector<DetectorRequest> detectors;
    for (const std::string& text : SplitDetectors(texts))
    {
        if (Find(detectors, text) != detectors.end())
        {
            throw std::invalid_argument("option --detector: '" + text +
                                        "' is given more than once, or after another of that name: "
                                        "expected the one without keys first");
        }
        detectors.push_back(Read(text, models, {}, detectors));
    }
    return detectors;
}

const DetectorRequest&
FindOrAddDetector(std::vector<DetectorRequest>& detectors,
                  const std::string& text,
                  const neural::DefaultModels& models,
                  const DetectorOption& option)
{
    const auto found = Find(detectors, text);
    return found != detectors.end() ? *found
                                    : detectors.emplace_back(Read(text, models, option, detectors));
}

} // namespace ns3
