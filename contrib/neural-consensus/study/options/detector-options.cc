#include "detector-options.h"

#include "model/neural/forecast-factory.h"
#include "model/neural/scorer-factory.h"
#include "model/neural/shipped-file.h"
#include "option-values.h"

#include "ns3/attribute.h"
#include "ns3/failure-detector.h"
#include "ns3/type-id.h"

#include <algorithm>
#include <sstream>
#include <stdexcept>
#include <utility>

namespace ns3
{

namespace
{

/** Splits NAME[:key=value,...][,NAME...]; a part with '=' and no ':' belongs to the name before. */
void
Split(const std::string& text, std::vector<std::string>& specifications)
{
    std::istringstream parts(text);
    std::string part;
    while (std::getline(parts, part, ','))
    {
        const auto equals = part.find('=');
        const bool continues = equals != std::string::npos && part.find(':') > equals;
        if (!continues)
        {
            specifications.push_back(part);
        }
        else if (!specifications.empty())
        {
            specifications.back() += "," + part;
        }
        else
        {
            RefuseValue("detector", text, "NAME[:key=value,...][,NAME...]");
        }
    }
}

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
    if (name == "lstm") // unless a program has registered a detector of that name
    {
        return DetectorKind::NEURAL;
    }
    std::string names;
    for (const auto& known : classical)
    {
        names += known == "neural" ? "" : known + ", ";
    }
    throw std::invalid_argument("option --" + option.name + ": unknown detector '" + name +
                                "', expected one of " + names + "swim, neural, lstm" +
                                option.others);
}

/** Refuses bad keys and values, and gives a neural detector its model. */
void
CheckParameters(DetectorRequest& request, const std::string& model, const std::string& option)
{
    detection::DetectorParameters& parameters = request.spec.parameters;
    const bool isLstm = request.spec.name == "lstm";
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
        for (const auto& [key, value] : parameters)
        {
            if (isLstm && (key == "forecast" || key == "mistakes"))
            {
                RefuseValue(option,
                            request.text,
                            "no key " + key + ", since its classifier decides");
            }
            else if (key == "threshold")
            {
                ReadNumberValue(option, value, 0, 1, "a threshold from 0 to 1");
            }
            else if (key == "classes")
            {
                if (value != "0" && value != "1")
                {
                    RefuseValue(option, "classes=" + value, "classes=0 or classes=1");
                }
            }
            else if (key == "false-alarms")
            {
                ReadNumberValue(option, value, 1e-6, 1e6, "false-alarms from 1e-6 to 1e6");
            }
            else if (key == "mistakes")
            {
                ReadNumberValue(option, value, 0, 1e6, "mistakes from 0 to 1e6");
            }
            else if (key == "timeout")
            {
                if (ReadTimeValue(option, value) < MicroSeconds(1))
                {
                    RefuseValue(option, "timeout=" + value, "a timeout of 1us or more");
                }
            }
            else if (key == "forecast")
            {
                if (parameters.count("threshold") > 0)
                {
                    RefuseValue(
                        option,
                        request.text,
                        "either a forecast, or a threshold at which the classifier decides");
                }
                neural::ForecasterOf(value); // refuses a file without one
            }
            else if (key != "model")
            {
                throw std::invalid_argument(
                    "option --" + option + ": " + request.spec.name + " has no key '" + key +
                    "', expected model, " +
                    (isLstm ? "threshold" : "forecast, threshold, mistakes") +
                    ", timeout, classes, false-alarms" +
                    (option == "act-on" ? ", delay, replace, avoid, change-cost, change-interval"
                                        : "") +
                    " or an attribute of ns3::NeuralFailureDetector as an option");
            }
        }
        if (parameters.emplace("model", isLstm ? neural::ShippedFile("models/lstm.ncm") : model)
                .first->second.empty())
        {
            throw std::invalid_argument("option --" + option + ": " + request.spec.name +
                                        " has an empty model: expected a "
                                        "file that train-detector wrote");
        }
        if (!isLstm && neural::LstmFileIn(parameters.at("model")))
        {
            throw std::invalid_argument("the model of neural is '" + parameters.at("model") +
                                        "': expected a file, or the detector lstm in its place");
        }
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
     const std::string& model,
     const DetectorOption& option,
     const std::vector<DetectorRequest>& others)
{
    DetectorRequest request;
    request.text = text;
    request.spec = detection::ParseDetectorSpec(text);
    request.kind = KindOf(request.spec.name, option);
    CheckParameters(request, model, option.name);
    request.label = Find(others, request.spec.name) == others.end() ? request.spec.name : text;
    return request;
}

} // namespace

bool
ReportsClasses(const DetectorRequest& detector)
{
    if (detector.kind != DetectorKind::NEURAL)
    {
        return false;
    }
    if (const auto given = detector.spec.parameters.find("classes");
        given != detector.spec.parameters.end())
    {
        return given->second == "1";
    }
    TypeId::AttributeInformation classes; // whose default may have been set
    TypeId::LookupByName("ns3::NeuralFailureDetector").LookupAttributeByName("Classes", &classes);
    return classes.initialValue->SerializeToString(classes.checker) == "true";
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
        Split(text, detectors);
    }
    return detectors;
}

std::vector<DetectorRequest>
ReadDetectors(const std::vector<std::string>& texts, const std::string& model)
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
        detectors.push_back(Read(text, model, {}, detectors));
    }
    return detectors;
}

const DetectorRequest&
FindOrAddDetector(std::vector<DetectorRequest>& detectors,
                  const std::string& text,
                  const std::string& model,
                  const DetectorOption& option)
{
    const auto found = Find(detectors, text);
    return found != detectors.end() ? *found
                                    : detectors.emplace_back(Read(text, model, option, detectors));
}

} // namespace ns3
