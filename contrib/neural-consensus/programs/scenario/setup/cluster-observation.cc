// SPDX-License-Identifier: MIT
#include "cluster-observation.h"

#include "model/detector/neural/decider.h"

#include "ns3/failure-detector-bank.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/swim-application.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return an attribute of the first monitor, or its default where there is none */
Time
TimeOfMonitors(const std::vector<Ptr<HeartbeatMonitor>>& monitors, const std::string& attribute)
{
    TimeValue time;
    (monitors.empty() ? CreateObject<HeartbeatMonitor>() : monitors[0])
        ->GetAttribute(attribute, time);
    return time.Get();
}

} // namespace

ClusterObservation::ClusterObservation(const NodeContainer& servers)
    : m_servers(servers.GetN())
{
    FindPairs(servers);
    FindDetectors(servers);
}

void
ClusterObservation::FindPairs(const NodeContainer& servers)
{
    for (uint32_t id = 1; id <= m_servers; ++id)
    {
        const auto monitor = HeartbeatMonitorHelper::MonitorOf(servers.Get(id - 1));
        for (uint32_t target = 1; target <= m_servers; ++target)
        {
            if (monitor ? std::ranges::contains(monitor->GetWatched(), target) : target != id)
            {
                m_pairs.emplace_back(id, target);
            }
        }
        if (monitor)
        {
            m_monitors.push_back(monitor);
        }
    }
}

void
ClusterObservation::FindDetectors(const NodeContainer& servers)
{
    for (uint32_t id = 1; id <= m_servers; ++id)
    {
        const Ptr<Node> node = servers.Get(id - 1);
        const auto bank = node->GetObject<FailureDetectorBank>();
        for (std::size_t i = 0; bank && i < bank->GetSources().size(); ++i)
        {
            Add({id, bank->GetSources()[i], HeartbeatMonitorHelper::MonitorOf(node)},
                DetectorKind::CLASSICAL,
                bank->GetSpec(i));
        }
        if (const auto swim = FindApplication<SwimApplication>(node))
        {
            Add({id, PeekPointer(swim), swim}, DetectorKind::SWIM, {"swim", {}});
        }
        if (const auto observer = node->GetObject<NeuralObserver>())
        {
            m_observers.push_back(observer);
        }
        for (const auto& detector : NeuralFailureDetectorHelper::DetectorsOf(node))
        {
            AddNeural(id, detector, node);
        }
    }
}

void
ClusterObservation::AddNeural(uint32_t observer,
                              Ptr<NeuralFailureDetector> detector,
                              Ptr<Node> node)
{
    const neural::ResolvedDetector resolved = detector->Describe();
    detection::DetectorSpec spec{resolved.name,
                                 {{"classes", resolved.settings.classes ? "1" : "0"}}};
    if (!resolved.model.empty())
    {
        spec.parameters["model"] = resolved.model;
    }
    m_neural.push_back(detector);
    if (Add({observer, PeekPointer(detector), HeartbeatMonitorHelper::MonitorOf(node)},
            DetectorKind::NEURAL,
            spec,
            resolved))
    {
        const bool hasForecast = resolved.decider == neural::Decider::FORECAST;
        m_models[detector->Label()] = {
            resolved,
            hasForecast ? std::optional(neural::OriginOfForecast(resolved.settings.forecast))
                        : std::nullopt,
            neural::NameDecider(resolved),
            detector->GetHolds(),
            detector->GetAnomalyThreshold()};
    }
}

bool
ClusterObservation::Add(const Detector& detector,
                        DetectorKind kind,
                        const detection::DetectorSpec& spec,
                        const neural::ResolvedDetector& resolved)
{
    const std::string& label = detector.source->Label();
    for (auto other = m_detectors.rbegin();
         other != m_detectors.rend() && other->observer == detector.observer;
         ++other)
    {
        if (other->source->Label() == label)
        {
            throw std::invalid_argument("server " + std::to_string(detector.observer) +
                                        " has two detectors called " + label +
                                        ": expected SetLabel() for one of them");
        }
    }
    m_detectors.push_back(detector);
    const bool isFirst =
        std::ranges::none_of(m_kinds, [&](const auto& known) { return known.label == label; });
    if (isFirst)
    {
        m_kinds.push_back({label, spec, kind, label, resolved});
    }
    return isFirst;
}

void
ClusterObservation::Watch(RunRecorder& recorder)
{
    for (const auto& monitor : m_monitors)
    {
        recorder.WatchMonitor(monitor);
    }
    for (const Detector& detector : m_detectors)
    {
        recorder.WatchDetector(detector.observer, *detector.source, detector.carrier);
    }
    for (const auto& observer : m_observers)
    {
        recorder.WatchObserver(observer);
    }
    for (const auto& detector : m_neural)
    {
        recorder.WatchVerdicts(detector);
        detector->TraceConnectWithoutContext(
            "Unfamiliar",
            Callback<void, uint32_t>([this, label = detector->Label()](uint32_t observer) {
                m_unfamiliar[label].insert(observer);
            }));
    }
}

std::vector<std::string>
ClusterObservation::BlamingMostServers() const
{
    std::vector<std::string> labels;
    for (const auto& [label, observers] : m_unfamiliar)
    {
        if (2 * observers.size() > m_servers) // to one slow observer, all others seem slow
        {
            labels.push_back(label);
        }
    }
    return labels;
}

std::map<uint32_t, detection::SuspicionSource*>
ClusterObservation::Sources(const std::string& label) const
{
    std::map<uint32_t, detection::SuspicionSource*> sources;
    for (const Detector& detector : m_detectors)
    {
        if (detector.source->Label() == label)
        {
            sources[detector.observer] = detector.source;
        }
    }
    return sources;
}

const std::vector<ObserverPair>&
ClusterObservation::Pairs() const
{
    return m_pairs;
}

const std::vector<DetectorRequest>&
ClusterObservation::Detectors() const
{
    return m_kinds;
}

std::vector<std::string>
ClusterObservation::Labels() const
{
    std::vector<std::string> labels;
    labels.reserve(m_kinds.size());
    for (const DetectorRequest& detector : m_kinds)
    {
        labels.push_back(detector.label);
    }
    return labels;
}

const std::map<std::string, ModelInUse>&
ClusterObservation::Models() const
{
    return m_models;
}

const std::vector<Ptr<HeartbeatMonitor>>&
ClusterObservation::Monitors() const
{
    return m_monitors;
}

neural::Profile
ClusterObservation::Profile() const
{
    neural::Profile least = m_observers.empty() ? neural::Profile::CORE : neural::Profile::VITALS;
    for (const auto& observer : m_observers)
    {
        least = std::min(least, observer->GetProfile());
    }
    return least;
}

Time
ClusterObservation::Period() const
{
    return TimeOfMonitors(m_monitors, "Interval");
}

std::map<std::string, Time>
ClusterObservation::OwnGraces() const
{
    std::map<std::string, Time> graces;
    for (const Detector& detector : m_detectors)
    {
        if (const auto swim = DynamicCast<SwimApplication>(detector.carrier))
        {
            // One round for the peer to learn that it is suspected, and then its denial spreads.
            TimeValue round;
            swim->GetAttribute("ProbeInterval", round);
            graces[swim->Label()] = round.Get() * (1 + std::bit_width(m_servers - 1));
        }
    }
    return graces;
}

Time
ClusterObservation::PairNoise(Time jitter) const
{
    // A gap lies between two heartbeats, each sent and delayed by itself: uniform and log-normal.
    const Time sending = TimeOfMonitors(m_monitors, "IntervalJitter");
    return Seconds(std::hypot(sending.GetSeconds() * std::sqrt(2.0 / 3),
                              jitter.GetSeconds() * std::sqrt(2.0)));
}

std::vector<std::pair<std::string, uint16_t>>
ClusterObservation::Ports() const
{
    std::vector<std::pair<std::string, uint16_t>> ports;
    const auto add = [&ports](Ptr<DatagramProcess> process) {
        UintegerValue port;
        process->GetAttribute("Port", port);
        ports.emplace_back(process->GetInstanceTypeId().GetName() + "::Port", port.Get());
    };
    if (!m_monitors.empty())
    {
        add(m_monitors[0]);
        if (const auto swim = FindApplication<SwimApplication>(m_monitors[0]->GetNode()))
        {
            add(swim);
        }
    }
    return ports;
}

} // namespace ns3
