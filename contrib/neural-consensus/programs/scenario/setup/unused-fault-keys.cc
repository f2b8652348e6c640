// SPDX-License-Identifier: MIT
#include "unused-fault-keys.h"

#include "model/environment/host/nanos.h"
#include "model/faults/byzantine/protocol-lies.h"
#include "protocol-registry.h"
#include "quorum-margin.h"
#include "scenario-observation.h"
#include "unused-options.h"

#include "ns3/consensus-server.h"
#include "ns3/node-cpu.h"
#include "ns3/node-disk.h"

#include <algorithm>

namespace ns3
{

namespace
{

using faults::FaultKind;

/** Says when a key of a fault has no effect. */
struct KeyRule
{
    std::string key; //!< empty for the whole fault
    bool isUnused;
    std::string reason;
};

/** @return whether this time is 0 in a part of each server, such as its processor */
template <typename Part>
bool
TakesNoTime(const NodeContainer& servers, const char* attribute)
{
    return std::all_of(servers.Begin(), servers.End(), [attribute](Ptr<Node> node) {
        TimeValue time;
        Part::Of(node)->GetAttribute(attribute, time);
        return time.Get().IsZero();
    });
}

std::vector<KeyRule>
RulesOfLie(const faults::FaultSpec& fault,
           const NodeContainer& servers,
           const ScenarioOptions& options)
{
    const faults::FaultParameters& p = fault.parameters;
    const bool isOfProtocol = faults::NamesLie(ConsensusServer::Of(servers.Get(0)), fault.kind);
    const bool hasHeartbeats = NeedsHeartbeats(options);
    // Tendermint's messages have nothing that these lies could exaggerate.
    const bool lacksTarget =
        TraitsOf(options).kind == ProtocolTraits::Kind::CHAIN && !hasHeartbeats;
    const bool onlyWithholds = fault.kind == FaultKind::BYZANTINE_SELECTIVE ||
                               fault.kind == FaultKind::BYZANTINE_VOTE_WITHHOLDING;
    const std::string noHeartbeats =
        "it changes only heartbeats, and the run has none; add a --detector";
    const std::string outsideFault = " counts from the start of the fault, which is over by then";
    return {
        {"", fault.duration && p.from >= *fault.duration, "its key from" + outsideFault},
        {"", fault.kind == FaultKind::BYZANTINE_LYING && lacksTarget, noHeartbeats},
        {"until", fault.duration && p.until > fault.duration, "it" + outsideFault},
        {"magnitude", isOfProtocol, options.protocol + " makes up this lie itself"},
        {"magnitude", lacksTarget, noHeartbeats},
        {"clock", p.lieAboutClock && isOfProtocol, options.protocol + " makes up this lie itself"},
        {"clock", p.lieAboutClock && !hasHeartbeats, noHeartbeats},
        {"seed",
         onlyWithholds && !p.to.empty() && p.share == 1,
         "with to and without share, nothing is random"}};
}

std::vector<KeyRule>
RulesOfKind(const faults::FaultSpec& fault,
            const NodeContainer& servers,
            const ScenarioOptions& options)
{
    const faults::FaultParameters& p = fault.parameters;
    switch (fault.kind)
    {
    case FaultKind::SLOW_CPU: {
        const bool costsNothing = !options.areReal && TakesNoTime<NodeCpu>(servers, "MessageCost");
        const std::string noCost =
            "messages take no time to handle; use delay, or set --ns3::NodeCpu::MessageCost";
        return {
            {"", costsNothing && p.delay == Nanos{}, noCost},
            {"factor", costsNothing, noCost},
            {"delay", options.areReal && p.delay > Nanos{}, "real servers are slowed by factor"}};
    }
    case FaultKind::SLOW_DISK:
        return {{"", p.factor == 1, "it needs a factor above 1"},
                {"",
                 TakesNoTime<NodeDisk>(servers, "MedianLatency"),
                 "writes take no time; see --ns3::NodeDisk::MedianLatency"}};
    case FaultKind::CLOCK_SKEW:
        return {{"", p.offset == Nanos{} && p.driftPpm == 0, "it needs an offset or a drift"}};
    case FaultKind::DEGRADE:
        return {{"down",
                 p.outcome == faults::Outcome::RECOVER,
                 "with outcome=recover, nothing crashes"}};
    case FaultKind::MINORITY_CRASH:
    case FaultKind::CASCADE: {
        const uint32_t count = p.count > 0 ? p.count : (FewestVoters(options) - 1) / 2;
        return {{"", count == 0, "a minority of this cluster has no server; give a count"},
                {"gap", count == 1, "only one host crashes; give a count"},
                {"down",
                 fault.duration && p.down > fault.duration,
                 "the hosts restart before, at the end of the fault"}};
    }
    default:
        return faults::IsByzantine(fault.kind) ? RulesOfLie(fault, servers, options)
                                               : std::vector<KeyRule>();
    }
}

/** @param keys of a fault, as `key=value,...` @return its `key=value`, or an empty text */
std::string
PairIn(const std::string& keys, const std::string& key)
{
    const std::size_t at = ("," + keys).find("," + key + "=");
    return at == std::string::npos ? "" : keys.substr(at, keys.find(',', at) - at);
}

/** @param text of --fault; empty for a fault of a file, which has only the keys that it changes */
bool
GivesKey(const std::string& text, const faults::FaultSpec& fault, const std::string& key)
{
    if (!text.empty())
    {
        std::string keys = text.substr(text.find(':') + 1);
        std::erase(keys, ' ');
        return !PairIn(keys, key).empty();
    }
    faults::FaultSpec usual = fault;
    usual.parameters = faults::DefaultParameters(fault.kind);
    return PairIn(faults::FormatParameters(fault), key) !=
           PairIn(faults::FormatParameters(usual), key);
}

} // namespace

void
ReportUnusedFaultKeys(const NodeContainer& servers, ScenarioOptions& options)
{
    std::vector<std::string> texts;
    for (const auto& [name, value] : options.record)
    {
        if (name == "fault")
        {
            texts.push_back(value);
        }
    }
    texts.resize(options.faults.size()); // those of --fault-file come last
    for (std::size_t i = 0; i < texts.size(); ++i)
    {
        const faults::FaultSpec& fault = options.faults[i];
        const bool needsFollower =
            fault.parameters.node.role == faults::FaultTarget::Role::FOLLOWER;
        std::vector<KeyRule> rules = RulesOfKind(fault, servers, options);
        rules.push_back(
            {"node", needsFollower && servers.GetN() == 1, "a single server has no follower"});
        // This comes last, since the tools check the other rules in runs that end at once.
        const Time start = ToTime(fault.start + fault.parameters.from);
        rules.push_back({"", start >= options.duration, WhyTooLate(start, options)});
        for (const KeyRule& rule : rules)
        {
            if (rule.isUnused && (rule.key.empty() || GivesKey(texts[i], fault, rule.key)))
            {
                const std::string text = texts[i].empty() ? faults::FormatFault(fault) : texts[i];
                ReportUnused(
                    {"fault", rule.reason, text, rule.key.empty() ? "" : "the key " + rule.key},
                    options);
                if (rule.key.empty())
                {
                    break;
                }
            }
        }
    }
}

} // namespace ns3
