// SPDX-License-Identifier: MIT
#include "quorum-margin.h"

#include "ns3/protocol-application.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <set>

namespace ns3
{

namespace
{

/** @return how many of the strongest validators have less than a third of the voting power */
uint32_t
MarginOfValidators(std::vector<uint64_t> powers)
{
    std::ranges::sort(powers, std::greater<>());
    std::partial_sum(powers.begin(), powers.end(), powers.begin());
    return std::ranges::count_if(powers,
                                 [total = powers.back()](uint64_t sum) { return 3 * sum < total; });
}

} // namespace

uint32_t
FewestVoters(const ScenarioOptions& options)
{
    std::set<uint32_t> voters;
    for (uint32_t id = 1; id <= options.voters.value_or(options.topology.servers); ++id)
    {
        voters.insert(id);
    }
    std::vector<RaftOperation> operations = options.operations;
    std::ranges::stable_sort(operations,
                             [](const auto& a, const auto& b) { return a.start < b.start; });
    std::size_t fewest = voters.size();
    for (const RaftOperation& operation : operations)
    {
        if (operation.kind == RaftOperation::Kind::ADD)
        {
            voters.insert(operation.server);
        }
        else if (operation.kind == RaftOperation::Kind::REMOVE && voters.size() > 1)
        {
            voters.erase(operation.server);
            fewest = std::min(fewest, voters.size());
        }
    }
    return fewest;
}

uint32_t
QuorumMargin(const ScenarioOptions& options, Ptr<Application> server)
{
    if (const auto plugin = DynamicCast<ProtocolApplication>(server))
    {
        return options.topology.servers - plugin->GetQuorum();
    }
    return options.powers.empty() ? (FewestVoters(options) - 1) / 2
                                  : MarginOfValidators(options.powers);
}

} // namespace ns3
