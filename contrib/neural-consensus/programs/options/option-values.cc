#include "option-values.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/environment/net/data-rate-text.h"
#include "model/faults/fault-keys.h"
#include "model/faults/fault-kind.h"

#include <algorithm>
#include <cmath>
#include <sstream>
#include <stdexcept>
#include <string_view>

namespace ns3
{

void
RefuseValue(const std::string& option, const std::string& value, const std::string& expected)
{
    throw std::invalid_argument("option --" + option + ": '" + value + "' is not " + expected);
}

Time
ReadTimeValue(const std::string& option, const std::string& text)
{
    if (codec::IsTooLongATime(text))
    {
        throw std::invalid_argument("option --" + option + ": '" + text +
                                    "' is too long: expected at most 10000d");
    }
    const auto time = codec::ParseTime(text);
    if (!time || time->count() < 0)
    {
        RefuseValue(option, text, "a time such as 20s, 150ms or 2.5 (seconds)");
    }
    return NanoSeconds(time->count());
}

double
ReadNumberValue(const std::string& option,
                const std::string& text,
                double least,
                double most,
                const std::string& expected)
{
    const std::optional<double> value = codec::ParseNumber(text);
    if (!value || *value < least || *value > most)
    {
        RefuseValue(option, text, expected);
    }
    return *value;
}

double
ReadShareValue(const std::string& option, const std::string& text)
{
    return ReadNumberValue(option, text, 0, 1, "a share from 0 to 1");
}

uint32_t
ReadCountValue(const std::string& option, const std::string& text, uint32_t least, uint32_t most)
{
    const std::string expected = Format("a whole number from {} to {}", least, most);
    const double value = ReadNumberValue(option, text, least, most, expected);
    if (value != std::floor(value))
    {
        RefuseValue(option, text, expected);
    }
    return static_cast<uint32_t>(value);
}

DataRate
ReadRateValue(const std::string& option, const std::string& text)
{
    const std::optional<DataRate> rate = ParseDataRate(text);
    if (!rate)
    {
        RefuseValue(option, text, "a data rate such as 100Mbps");
    }
    return *rate;
}

GilbertElliottLoss
ReadBurstLossValue(const std::string& option, const std::string& text)
{
    const auto colon = text.find(':');
    GilbertElliottLoss loss;
    loss.meanLoss = ReadShareValue(option, text.substr(0, colon));
    if (colon == std::string::npos)
    {
        return loss;
    }
    const std::string length = text.substr(colon + 1);
    const std::string expected =
        "a mean time of bursts, as 50ms, or a number of packets of at least 1";
    if (codec::ParseNumber(length))
    {
        loss.meanBurstLength = ReadNumberValue(option, length, 1, 1e6, expected);
        return loss;
    }
    const auto time = codec::ParseTime(length);
    if (!time || time->count() <= 0)
    {
        RefuseValue(option, length, expected);
    }
    loss.meanBurstTime = NanoSeconds(time->count());
    return loss;
}

FaultWeights
ReadFaultWeightsValue(const std::string& option,
                      const std::string& text,
                      std::vector<double>* added)
{
    const std::vector<std::string>& kinds = faults::FaultKindNames();
    const auto usualOf = [](std::size_t kind) {
        return faults::Describe(static_cast<faults::FaultKind>(kind)).weight;
    };
    std::vector<double> weights(kinds.size());
    for (std::size_t kind = 0; kind < kinds.size(); ++kind)
    {
        weights[kind] = usualOf(kind);
    }
    std::istringstream parts(text);
    for (std::string part; std::getline(parts, part, ',');)
    {
        const auto colon = std::min(part.find(':'), part.size());
        const auto kind = std::ranges::find(kinds, part.substr(0, colon));
        const auto weight = codec::ParseNumber(
            std::string_view(part).substr(colon).substr(colon < part.size() ? 1 : 0));
        // Kinds that are plans of their own choose servers of their own, beside the random plan.
        const auto index = static_cast<std::size_t>(kind - kinds.begin());
        const bool canBeDrawn =
            index < faults::FAULT_KIND_COUNT || (index < kinds.size() && usualOf(index) > 0);
        if (!canBeDrawn || !weight || *weight < 0 || *weight > 1e6 ||
            (*weight > 0 && faults::IsComposite(static_cast<faults::FaultKind>(index))))
        {
            RefuseValue(option,
                        part,
                        "KIND:WEIGHT with a kind of fault other than minority-crash and cascade, "
                        "and a weight from 0 to 1000000");
        }
        weights[index] = *weight;
    }
    if (std::ranges::all_of(weights, [](double weight) { return weight == 0; }))
    {
        RefuseValue(option, text, "a weight above 0 for some kind");
    }
    FaultWeights builtIn{};
    std::copy_n(weights.begin(), builtIn.size(), builtIn.begin());
    if (added != nullptr)
    {
        added->assign(weights.begin() + builtIn.size(), weights.end());
    }
    return builtIn;
}

} // namespace ns3
