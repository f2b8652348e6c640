// SPDX-License-Identifier: MIT
#include "election-drivers.h"

#include "leader-replacement.h"
#include "model/environment/host/host-stalls.h"
#include "model/leadership/election-adviser.h"
#include "protocol-registry.h"

#include "ns3/double.h"
#include "ns3/neural-failure-detector.h"
#include "ns3/node.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

namespace
{

ElectionAdviser&
InstallAdviser(const ScenarioOptions& options,
               const Ptr<Node>& node,
               NeuralFailureDetector* detector)
{
    const ElectionOptions& given = *options.actOn;
    const auto adviser = CreateObject<ElectionAdviser>();
    if (given.changeCost)
    {
        adviser->SetAttribute("ChangeCost", TimeValue(*given.changeCost));
    }
    if (given.changeInterval || options.areReal)
    {
        adviser->SetAttribute("ChangeInterval", TimeValue(LeaderReplacement::IntervalIn(given)));
    }
    if (given.heapLimit)
    {
        adviser->SetAttribute("HeapLimit", DoubleValue(*given.heapLimit));
    }
    using Basis = ElectionAdviser::Basis;
    detector ? adviser->Install(node, *detector)
             : adviser->Install(node, given.detector == "heap" ? Basis::HEAP : Basis::NOTHING);
    return *adviser;
}

bool
AnyHasHeap(const ApplicationContainer& servers)
{
    return std::any_of(servers.Begin(), servers.End(), [](const Ptr<Application>& server) {
        const auto stalls = server->GetNode()->GetObject<HostStalls>();
        return stalls && stalls->ReadHeap();
    });
}

} // namespace

void
ConnectElectionDrivers(const ScenarioOptions& options,
                       ClusterObservation& observation,
                       LiveOracle* oracle,
                       ScenarioCluster& cluster)
{
    const ElectionOptions& given = *options.actOn;
    const auto asked = std::ranges::find_if(options.detectors, [&given](const auto& each) {
        return each.text == given.detector;
    });
    const bool takesAdvice = TraitsOf(options).takesAdvice;
    const bool isNeural =
        takesAdvice && asked != options.detectors.end() && asked->kind == DetectorKind::NEURAL;
    const bool hasOrder = takesAdvice && given.policy->NamesSuccessors() && !options.areReal;
    const bool isAdvised = isNeural || given.detector == "heap" || hasOrder;
    if ((given.changeCost && !isNeural && !hasOrder) ||
        (given.changeInterval && !isAdvised && !options.areReal))
    {
        throw std::invalid_argument("option --act-on: " + given.detector +
                                    " weighs no changes of the leader here: expected neural, or "
                                    "simulated servers with delay=successors");
    }
    if (given.detector == "heap" && !AnyHasHeap(cluster.Servers()))
    {
        throw std::invalid_argument("option --act-on: heap needs hosts with a heap: expected "
                                    "--host-stalls with the column young_before");
    }
    for (uint32_t id = 1; id <= cluster.Servers().GetN(); ++id)
    {
        detection::SuspicionSource* source = oracle ? &oracle->At(id)
                                             : given.NamesDetector()
                                                 ? observation.Sources(asked->label).at(id)
                                                 : nullptr;
        auto* withModel = dynamic_cast<NeuralFailureDetector*>(source);
        if (withModel)
        {
            withModel->RequireLocalModel();
        }
        auto* neural = isNeural ? withModel : nullptr;
        const Ptr<Node> node = cluster.Servers().Get(id - 1)->GetNode();
        ElectionAdviser* adviser = isAdvised ? &InstallAdviser(options, node, neural) : nullptr;
        if (source && !neural) // the opinions of a neural one pass through the adviser
        {
            cluster.ActOn(id, *source);
        }
        if (adviser)
        {
            cluster.ActOn(id, *adviser);
        }
    }
}

} // namespace ns3
