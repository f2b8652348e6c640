// SPDX-License-Identifier: MIT
#include "resolved-detector.h"

namespace ns3::neural
{

std::string
NameDecider(const ResolvedDetector& detector)
{
    switch (detector.decider)
    {
    case Decider::FORECAST:
        return NameForecast(detector.forecast);
    case Decider::SILENCES:
        return "a record of silences, and no network";
    case Decider::TIMEOUT:
        return "a timeout, and no network";
    case Decider::CLASSIFIER:
        break;
    }
    return detector.model.empty() ? "the program's own classifier" : NameClassifier(detector.model);
}

} // namespace ns3::neural
