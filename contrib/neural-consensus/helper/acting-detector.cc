// SPDX-License-Identifier: MIT
#include "acting-detector.h"

#include "neural-failure-detector-helper.h"

#include "ns3/failure-detector-bank.h"
#include "ns3/swim-application.h"

#include <stdexcept>
#include <vector>

namespace ns3
{

namespace
{

std::vector<detection::SuspicionSource*>
DetectorsOn(const Ptr<Node>& node)
{
    const auto bank = node->GetObject<FailureDetectorBank>();
    auto detectors = bank ? bank->GetSources() : std::vector<detection::SuspicionSource*>();
    for (const auto& neural : NeuralFailureDetectorHelper::DetectorsOf(node))
    {
        detectors.push_back(PeekPointer(neural));
    }
    for (uint32_t i = 0; i < node->GetNApplications(); ++i)
    {
        if (const auto swim = DynamicCast<SwimApplication>(node->GetApplication(i)))
        {
            detectors.push_back(PeekPointer(swim));
        }
    }
    return detectors;
}

} // namespace

detection::SuspicionSource&
FindActingDetector(const Ptr<Node>& node, const std::string& label, const std::string& caller)
{
    const auto detectors = DetectorsOn(node);
    std::string labels;
    for (detection::SuspicionSource* each : detectors)
    {
        if (label.empty() ? detectors.size() == 1 : each->Label() == label)
        {
            if (const auto* neural = dynamic_cast<NeuralFailureDetector*>(each))
            {
                neural->RequireLocalModel();
            }
            return *each;
        }
        labels += (labels.empty() ? "" : " or ") + each->Label();
    }
    throw std::invalid_argument(
        caller + " on node " + std::to_string(node->GetId()) + ": expected " +
        (labels.empty() ? "a detector to be installed first" : "the name " + labels));
}

} // namespace ns3
