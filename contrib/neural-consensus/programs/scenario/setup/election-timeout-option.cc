// SPDX-License-Identifier: MIT
#include "election-timeout-option.h"

#include "model/codec/text-table.h"
#include "programs/options/option-values.h"

#include "ns3/config.h"
#include "ns3/nstime.h"
#include "ns3/type-id.h"

namespace ns3
{

void
ReadElectionTimeout(const std::string& text, const std::string& serverType)
{
    const std::size_t dots = text.find("..");
    const auto read = [](std::string_view part) {
        return ReadTimeValue("election-timeout", std::string(codec::Trimmed(part)));
    };
    const Time least = read(text.substr(0, dots));
    const Time most = dots == std::string::npos ? 2 * least : read(text.substr(dots + 2));
    if (!least.IsStrictlyPositive() || most < least)
    {
        RefuseValue("election-timeout", text, "a time above 0, or a range such as 300ms..600ms");
    }
    TypeId::AttributeInformation attributeOfHeartbeat;
    TypeId::LookupByName(serverType)
        .LookupAttributeByName("HeartbeatInterval", &attributeOfHeartbeat);
    const Time heartbeat = DynamicCast<const TimeValue>(attributeOfHeartbeat.initialValue)->Get();
    if (least <= heartbeat)
    {
        RefuseValue("election-timeout",
                    text,
                    "more than the " + std::to_string(heartbeat.GetMilliSeconds()) + "ms of --" +
                        serverType + "::HeartbeatInterval");
    }
    const std::string attribute = serverType + "::ElectionTimeout";
    Config::SetDefault(attribute + "Min", TimeValue(least));
    Config::SetDefault(attribute + "Max", TimeValue(most));
}

} // namespace ns3
