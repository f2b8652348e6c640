// SPDX-License-Identifier: MIT
#include "protocol-options.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "programs/options/option-values.h"
#include "protocol-registry.h"

#include <filesystem>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Options that mean nothing to servers that are programs of others. */
void
ReadRealServers(const RawScenarioOptions& raw, ScenarioOptions& options)
{
    const std::pair<const char*, bool> foreign[] = {
        {"protocol", !raw.protocol.empty()},
        {"transport", options.transport != "udp"},
        {"election-timeout", !raw.electionTimeout.empty()},
        {"voters", !raw.voters.empty()},
        {"operation", !raw.operations.empty()},
        {"block-size", options.blockSize.has_value()},
        {"commit-delay", options.commitDelay.has_value()},
        {"powers", !raw.powers.empty()},
        {"check-invariants", options.checkInvariants},
        {"raft-trace", options.Writes("raft-trace.ndjson")},
        {"replication-trace", options.Writes("replication.csv")},
        {"node-spread", options.nodeSpread != 0},
        {"warm-up", !options.warmUp.IsZero()},
        {"load-start", options.loadStart > Time(0)},
        {"load-shift", !options.loadShift.IsZero()},
        {"request-at-faults", options.requestAtFaults},
    };
    for (const auto& [name, given] : foreign)
    {
        if (given)
        {
            throw std::invalid_argument(
                std::string("option --") + name +
                ": expected simulated servers, not --servers=" + raw.servers);
        }
    }
    options.areReal = true;
    options.servers = raw.servers;
    options.protocol = // without settings; a file keeps its extension, as in no other name
        std::filesystem::path(raw.servers.substr(0, raw.servers.find(':'))).filename();
    options.evidence = false;
}

/** @return the power of each validator: the first of those given, or 1 each */
std::vector<uint64_t>
ReadPowers(const std::string& text, uint32_t validators)
{
    std::vector<uint64_t> powers;
    for (const std::string_view power : codec::Split(text, ','))
    {
        if (!text.empty())
        {
            powers.push_back(ReadCountValue("powers", std::string(power), 1, 1000000000));
        }
    }
    if (!powers.empty() && powers.size() < validators)
    {
        RefuseValue("powers",
                    text,
                    Format("a number for each of {} validators (--nodes)", validators));
    }
    powers.resize(validators, 1);
    return powers;
}

} // namespace

void
ReadProtocol(const RawScenarioOptions& raw, ScenarioOptions& options)
{
    options.protocol = raw.protocol.empty() ? Protocols().front().traits.name : raw.protocol;
    if (!raw.servers.empty() && !IsProtocol(raw.servers))
    {
        ReadRealServers(raw, options);
        return;
    }
    if (!raw.servers.empty())
    {
        if (!raw.protocol.empty() && raw.protocol != raw.servers)
        {
            RefuseValue("servers", raw.servers, "the same as --protocol");
        }
        options.protocol = raw.servers;
    }
    const ProtocolTraits protocol = TraitsOf(options);
    const std::pair<const char*, bool> ofSome[] = {
        {"voters", !raw.voters.empty()},
        {"election-timeout", !raw.electionTimeout.empty()},
        {"act-on", !raw.actOn.empty()},
        {"operation", !raw.operations.empty()},
        {"block-size", options.blockSize.has_value()},
        {"powers", !raw.powers.empty()},
        {"commit-delay", options.commitDelay.has_value()},
        {"check-invariants", options.checkInvariants},
    };
    for (const auto& [name, given] : ofSome)
    {
        if (given)
        {
            RequireOption(protocol, name);
        }
    }
    options.evidence = options.evidence && protocol.signs;
    if (!raw.voters.empty())
    {
        options.voters = ReadCountValue("voters", raw.voters, 1, options.topology.servers);
    }
    for (const auto& text : raw.operations)
    {
        options.operations.push_back(ParseRaftOperation(text, options.topology.servers));
    }
    if (protocol.kind == ProtocolTraits::Kind::CHAIN)
    {
        options.powers = ReadPowers(raw.powers, options.topology.servers);
    }
}

} // namespace ns3
