// SPDX-License-Identifier: MIT
#include "plain-words.h"

#include "model/codec/text-values.h"
#include "model/detector/neural/model-file.h"
#include "model/detector/neural/scorer-factory.h"
#include "model/detector/neural/shipped-file.h"
#include "model/environment/host/nanos.h"

namespace ns3
{

namespace
{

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
CountedCommits(const ProtocolTraits& protocol, uint64_t commits)
{
    return protocol.kind == ProtocolTraits::Kind::CHAIN ? Counted(commits, "block", "blocks")
                                                        : Counted(commits, "entry", "entries");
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
