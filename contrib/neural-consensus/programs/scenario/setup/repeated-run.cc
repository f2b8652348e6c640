// SPDX-License-Identifier: MIT
#include "repeated-run.h"

#include "model/codec/format.h"
#include "model/detector/classical/detector-list.h"
#include "model/detector/neural/shipped-file.h"
#include "programs/files/provenance.h"

#include <algorithm>
#include <filesystem>
#include <ranges>
#include <stdexcept>

namespace ns3
{

namespace
{

bool
HasChanged(const std::string& name, const StoredRun& stored, const TypedOptions& typed)
{
    const auto namesIt = [&name](const std::string& value) {
        return value == name || value.ends_with(':' + name) ||
               (value + ',').contains('=' + name + ',');
    };
    const auto hash = stored.hashes.find(name);
    bool isTyped = false;
    for (const auto& [option, values] : typed)
    {
        isTyped = isTyped || (option != "out" && std::ranges::any_of(values, namesIt));
    }
    return hash != stored.hashes.end() && !isTyped && hash->second != Sha256Of(name);
}

/** @return --detector with the detector's other keys, and then `key=` */
std::string
OptionUpToValue(const DetectorRequest& detector, const std::string& key)
{
    std::string option = "--detector=" + detector.spec.name + ':';
    for (const auto& [name, value] : detection::ParseDetectorSpec(detector.text).parameters)
    {
        option += name == key ? "" : Format("{}={},", name, value);
    }
    return option + key + '=';
}

} // namespace

std::vector<std::string>
HashedInputsOf(const ScenarioOptions& options)
{
    const auto isHashed = [&options](const std::string& file) {
        return file != options.model &&
               std::filesystem::is_regular_file(neural::OwnOrShippedFile(file));
    };
    return options.inputs | std::views::filter(isHashed) | std::ranges::to<std::vector>();
}

std::vector<std::string>
WithTypedModels(const std::vector<std::string>& detectors, const TypedOptions& typed)
{
    const auto given = typed.find("detector");
    if (given == typed.end())
    {
        return detectors;
    }
    std::vector<std::string> own = SplitDetectors(given->second);
    auto stored =
        SplitDetectors(detectors) | std::views::drop(own.size()) | std::ranges::to<std::vector>();
    const auto nameOf = [](const std::string& text) { return text.substr(0, text.find(':')); };
    for (const std::string& text : own)
    {
        const auto same = std::ranges::find(stored, nameOf(text), nameOf);
        const auto keys = detection::ParseDetectorSpec(text).parameters;
        if (same != stored.end() && (keys.contains("model") || keys.contains("forecast")))
        {
            stored.erase(same);
        }
    }
    own.append_range(stored);
    return own;
}

void
RefuseChangedFiles(const StoredRun& stored, const ScenarioOptions& options)
{
    for (const DetectorRequest& detector : options.detectors)
    {
        for (const auto& [key, file] : {std::pair("model", detector.resolved.model),
                                        {"forecast", detector.resolved.settings.forecast}})
        {
            const std::string name = neural::NameOfShippedFile(file);
            if (!HasChanged(name, stored, options.typed))
            {
                continue;
            }
            if (options.actOn && options.actOn->detector == detector.text &&
                detector.text.contains(name))
            {
                throw std::runtime_error(name + " has changed since the stored run: give --act-on "
                                                "again, with the earlier file or with this one");
            }
            const std::string option = OptionUpToValue(detector, key);
            const bool isPretrained = name != file && !stored.commit.empty();
            throw std::runtime_error(Format(
                "{} has changed since the stored run: {}{}{}, or take the present one with {}{}",
                name,
                isPretrained ? Format("save the earlier one with `git show {}:{} > "
                                      "earlier.ncm` in a clone and add ",
                                      stored.commit,
                                      name)
                             : "name the earlier one with ",
                option,
                isPretrained ? "earlier.ncm" : "FILE",
                option,
                name));
        }
    }
    for (const std::string& file : HashedInputsOf(options))
    {
        if (HasChanged(file, stored, options.typed))
        {
            throw std::runtime_error(file + " has changed since the stored run: name the earlier "
                                            "file on the command line, or this one to take it as "
                                            "it is now");
        }
    }
}

} // namespace ns3
