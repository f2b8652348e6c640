// SPDX-License-Identifier: MIT
#include "cluster-diagnosis-helper.h"

#include "heartbeat-monitor-helper.h"
#include "model/environment/net/host-id.h"
#include "neural-failure-detector-helper.h"
#include "whole-cluster.h"

#include "ns3/failure-detector-bank.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/swim-application.h"

#include <set>
#include <stdexcept>

namespace ns3
{

namespace
{

[[noreturn]] void
RefuseDiagnosis(const std::string& reason)
{
    throw std::invalid_argument("ClusterDiagnosisHelper::Install(): " + reason);
}

std::vector<Ptr<HeartbeatMonitor>>
MonitorsOfCluster(const NodeContainer& servers)
{
    std::vector<Ptr<HeartbeatMonitor>> monitors;
    std::set<uint32_t> ids;
    const NodeContainer cluster = WholeClusterOf(servers);
    for (uint32_t i = 0; i < cluster.GetN(); ++i)
    {
        if (const auto monitor = HeartbeatMonitorHelper::MonitorOf(cluster.Get(i)))
        {
            monitors.push_back(monitor);
            ids.insert(HostIdOf(cluster.Get(i)));
        }
        else if (i < servers.GetN())
        {
            RefuseDiagnosis("node " + std::to_string(cluster.Get(i)->GetId()) +
                            " sends no heartbeats: expected HeartbeatMonitorHelper before this "
                            "call, or a detector other than SWIM");
        }
    }
    if (ids.size() < monitors.size())
    {
        RefuseDiagnosis("expected the servers of one cluster");
    }
    return monitors;
}

std::vector<detection::SuspicionSource*>
AllDetectorsOf(Ptr<Node> node)
{
    std::vector<detection::SuspicionSource*> detectors;
    for (const auto& detector : NeuralFailureDetectorHelper::DetectorsOf(node))
    {
        detectors.push_back(PeekPointer(detector));
    }
    if (const auto bank = node->GetObject<FailureDetectorBank>())
    {
        const auto& sources = bank->GetSources();
        detectors.insert(detectors.end(), sources.begin(), sources.end());
    }
    if (const auto swim = FindApplication<SwimApplication>(node))
    {
        detectors.push_back(PeekPointer(swim));
    }
    return detectors;
}

} // namespace

ClusterDiagnosisHelper::ClusterDiagnosisHelper()
    : m_factory(ClusterDiagnosis::GetTypeId().GetName())
{
}

void
ClusterDiagnosisHelper::SetAttribute(const std::string& name, const AttributeValue& value)
{
    m_factory.Set(name, value);
}

Ptr<ClusterDiagnosis>
ClusterDiagnosisHelper::Install(const NodeContainer& servers, const std::string& detector) const
{
    const std::vector<Ptr<HeartbeatMonitor>> monitors = MonitorsOfCluster(servers);
    std::vector<std::pair<uint32_t, detection::SuspicionSource*>> chosen;
    for (auto node = servers.Begin(); node != servers.End(); ++node)
    {
        for (detection::SuspicionSource* source : AllDetectorsOf(*node))
        {
            if (detector.empty() || source->Label() == detector)
            {
                chosen.emplace_back(HostIdOf(*node), source);
            }
        }
    }
    if (chosen.empty())
    {
        RefuseDiagnosis("no server has " +
                        (detector.empty() ? "a detector" : "the detector '" + detector + "'") +
                        ": expected one before this call");
    }
    const auto diagnosis = ClusterDiagnosis::Of(servers.Get(0));
    if (diagnosis->IsSetUp())
    {
        RefuseDiagnosis("the servers have a diagnosis already");
    }
    TimeValue start;
    m_factory.Create()->GetAttribute("StartTime", start);
    diagnosis->SetAttribute("StartTime", start);
    diagnosis->Setup(monitors);
    for (const auto& [id, source] : chosen)
    {
        diagnosis->AddDetector(id, *source);
    }
    return diagnosis;
}

} // namespace ns3
