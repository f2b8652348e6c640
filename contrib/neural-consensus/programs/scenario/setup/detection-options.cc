// SPDX-License-Identifier: MIT
#include "detection-options.h"

#include "model/detector/classical/operator-monitors.h"
#include "programs/options/option-values.h"
#include "protocol-registry.h"

#include "ns3/neural-failure-detector.h"

#include <stdexcept>

namespace ns3
{

namespace
{

/**
 * @param option that has the detector's text
 * @param isTyped whether that text stands on the command line
 */
neural::DetectorContext
ContextOf(const std::string& option,
          bool isTyped,
          const TypedOptions& typed,
          const ScenarioOptions& options)
{
    neural::DetectorContext context{"option --" + option};
    context.furtherKeys =
        option == "act-on" ? ", delay, replace, avoid, change-cost, change-interval" : "";
    context.attributes = CreateObject<NeuralFailureDetector>()->GetSettings();
    context.model = options.model;
    context.profile = options.profile;
    context.isStored = !isTyped && !typed.contains("ns3::NeuralFailureDetector::Mistakes") &&
                       !typed.contains("ns3::NeuralFailureDetector::SuspicionThreshold");
    return context;
}

void
ReadDetectors(const RawScenarioOptions& raw, const TypedOptions& typed, ScenarioOptions& options)
{
    const auto given = typed.find("detector");
    const std::size_t typedCount = given == typed.end() ? 0 : SplitDetectors(given->second).size();
    for (const std::string& text : SplitDetectors(raw.detectors))
    {
        const bool isTyped = options.detectors.size() < typedCount; // those of a file follow
        AddDetector(options.detectors, text, ContextOf("detector", isTyped, typed, options));
    }
}

} // namespace

void
ReadDetection(const RawScenarioOptions& raw, const TypedOptions& typed, ScenarioOptions& options)
{
    ReadDetectors(raw, typed, options);
    const ProtocolTraits protocol = TraitsOf(options);
    if (!raw.actOn.empty())
    {
        options.actOn = ReadElectionOptions(raw.actOn);
        std::string& driving = options.actOn->detector;
        const bool suspects = options.actOn->NamesDetector() || driving == "oracle";
        if (!protocol.takesAdvice && (!suspects || options.actOn->hasOwnKeys))
        {
            RefuseValue("act-on",
                        raw.actOn,
                        "a detector or oracle without Raft's keys, since " + protocol.name +
                            " chooses its leader itself");
        }
        if (options.actOn->NamesDetector())
        {
            const DetectorRequest* known = FindDetector(options.detectors, driving);
            const auto context = ContextOf("act-on", typed.contains("act-on"), typed, options);
            driving =
                known
                    ? known->text
                    : AddDetector(options.detectors, driving, context, ", heap, none, oracle").text;
        }
    }
    for (const DetectorRequest& detector : options.detectors)
    {
        if (protocol.kind != ProtocolTraits::Kind::CHAIN &&
            detection::CountsVotes(detector.spec.name))
        {
            throw std::invalid_argument("option --detector: " + detector.spec.name +
                                        " counts votes in blocks: expected --protocol=tendermint");
        }
    }
    if (raw.watch != "all")
    {
        options.watch = ReadCountValue("watch", raw.watch, 1, 199);
        if (options.watch >= options.topology.servers)
        {
            RefuseValue("watch", raw.watch, "all or fewer than --nodes");
        }
    }
}

} // namespace ns3
