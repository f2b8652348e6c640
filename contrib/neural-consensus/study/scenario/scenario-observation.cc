#include "scenario-observation.h"

#include "model/neural/decider.h"
#include "scenario-streams.h"
#include "study/files/run-files.h"

#include "ns3/double.h"
#include "ns3/failure-detector-bank-helper.h"
#include "ns3/heartbeat-monitor-helper.h"
#include "ns3/host-vitals.h"
#include "ns3/neural-failure-detector-helper.h"
#include "ns3/string.h"
#include "ns3/swim-helper.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>

namespace ns3
{

namespace
{

/** Keys of a neural detector, and the attributes of its own that they set. */
const std::map<std::string, std::string> NEURAL_ATTRIBUTES = {
    {"classes", "Classes"},
    {"false-alarms", "FalseAlarms"},
    {"forecast", "Forecast"},
    {"mistakes", "Mistakes"},
    {"threshold", "SuspicionThreshold"},
    {"timeout", "HardTimeout"},
};

/** @return what decides on the suspicions of an installed detector with this model */
std::string
DeciderOf(const NeuralFailureDetector& detector, const std::string& model)
{
    StringValue forecast;
    DoubleValue threshold;
    DoubleValue mistakes;
    detector.GetAttribute("Forecast", forecast);
    detector.GetAttribute("SuspicionThreshold", threshold);
    detector.GetAttribute("Mistakes", mistakes);
    if (!forecast.Get().empty() && threshold.Get() == 0)
    {
        return neural::NameForecast(forecast.Get());
    }
    return mistakes.Get() > 0 ? "a record of silences, and no network"
                              : neural::NameClassifier(model);
}

/** @return whether a server may lie, which heartbeats prove */
bool
MayHaveLiars(const ScenarioOptions& options)
{
    return options.randomFaults ||
           std::any_of(options.faults.begin(), options.faults.end(), [](const auto& fault) {
               return std::string(faults::FaultKindName(fault.kind)).rfind("byzantine", 0) == 0;
           });
}

bool
ShowsPackets(const ScenarioOptions& options)
{
    return std::any_of(RunFiles().begin(), RunFiles().end(), [&](const RunFile& file) {
        return file.showsPackets && options.Writes(file.name);
    });
}

/** @return whether detectors, evidence, files or what records all packets want heartbeats */
bool
HasListeners(const ScenarioOptions& options)
{
    constexpr std::array FILES = {"heartbeats.csv",
                                  "round-trips.csv",
                                  "observations.csv",
                                  "silences.csv"};
    return options.areReal || !options.detectors.empty() ||
           options.profile != neural::Profile::CORE ||
           (options.evidence && MayHaveLiars(options)) || ShowsPackets(options) ||
           std::any_of(FILES.begin(), FILES.end(), [&](const char* file) {
               return options.Writes(file);
           });
}

} // namespace

ScenarioObservation::ScenarioObservation(const ScenarioOptions& options,
                                         const ConsensusTopology& topology)
    : m_options(options)
{
    InstallMonitors(options, topology);
    InstallDetectors(options, topology);
}

void
ScenarioObservation::InstallMonitors(const ScenarioOptions& options,
                                     const ConsensusTopology& topology)
{
    HeartbeatMonitorHelper monitors;
    monitors.SetWatch(options.watch == 0 ? "all" : std::to_string(options.watch));
    monitors.SetRingStream(RING_STREAM);
    m_monitors = monitors.Install(topology.Servers());
    HeartbeatMonitorHelper::AssignStreams(topology.Servers(), OBSERVATION_STREAMS);
    // Heartbeats take most of the time of a run: none are sent where nobody would notice.
    m_monitors.Start(HasListeners(options) ? topology.WarmUp() : options.duration + Seconds(1));
    for (uint32_t i = 0; i < m_monitors.GetN(); ++i)
    {
        auto monitor = DynamicCast<HeartbeatMonitor>(m_monitors.Get(i));
        for (const uint32_t target : monitor->GetWatched())
        {
            m_pairs.emplace_back(i + 1, target);
        }
    }
    std::sort(m_pairs.begin(), m_pairs.end());
}

void
ScenarioObservation::InstallDetectors(const ScenarioOptions& options,
                                      const ConsensusTopology& topology)
{
    const NodeContainer& servers = topology.Servers();
    const auto add = [this](std::size_t server, detection::SuspicionSource& source) {
        if (std::find(m_labels.begin(), m_labels.end(), source.Label()) == m_labels.end())
        {
            m_labels.push_back(source.Label());
        }
        m_detectors.push_back({static_cast<uint32_t>(server + 1), &source, nullptr});
    };
    FailureDetectorBankHelper bank;
    for (const DetectorRequest& detector : options.detectors)
    {
        if (detector.kind == DetectorKind::CLASSICAL)
        {
            bank.Add(detector.text);
        }
    }
    if (WantsDetector(options.detectors, DetectorKind::CLASSICAL))
    {
        m_banks = bank.Install(servers);
    }
    for (std::size_t i = 0; i < m_banks.size(); ++i)
    {
        for (detection::SuspicionSource* source : m_banks[i]->GetSources())
        {
            add(i, *source);
        }
    }
    if (WantsDetector(options.detectors, DetectorKind::SWIM))
    {
        m_swim = SwimHelper().Install(servers);
        SwimHelper::AssignStreams(m_swim, SWIM_STREAMS);
        m_swim.Start(topology.WarmUp());
    }
    for (std::size_t i = 0; i < m_swim.GetN(); ++i)
    {
        auto member = DynamicCast<SwimApplication>(m_swim.Get(i));
        add(i, *member);
        m_detectors.back().carrier = member;
    }
    NeuralFailureDetectorHelper neural;
    neural.SetProfile(options.profile);
    for (const DetectorRequest& detector : options.detectors)
    {
        if (detector.kind != DetectorKind::NEURAL)
        {
            continue;
        }
        const auto& keys = detector.spec.parameters;
        NeuralFailureDetectorHelper own = neural;
        for (const auto& [key, attribute] : NEURAL_ATTRIBUTES)
        {
            if (const auto given = keys.find(key); given != keys.end())
            {
                own.SetDetectorAttribute(attribute, StringValue(given->second));
            }
        }
        const auto judges = own.Install(servers, keys.at("model"), options.device);
        m_deciders[detector.label] = DeciderOf(*judges.front(), keys.at("model"));
        for (std::size_t i = 0; i < judges.size(); ++i)
        {
            judges[i]->SetLabel(detector.label);
            add(i, *judges[i]);
            m_neural.push_back(judges[i]);
            judges[i]->TraceConnectWithoutContext(
                "Unfamiliar",
                Callback<void, uint32_t>([this, label = detector.label](uint32_t observer) {
                    m_unfamiliar[label].insert(observer);
                }));
        }
    }
    // What peers tell each other is the same whether anybody records it. Only the noise in their
    // readings depends on ticks, and only captures show it.
    const bool isRecorded = options.Writes("observations.csv") || options.Writes("silences.csv");
    if (isRecorded || options.profile != neural::Profile::CORE)
    {
        m_observers = neural.InstallObservers(servers, isRecorded || ShowsPackets(options));
        for (uint32_t i = 0; i < servers.GetN(); ++i)
        {
            HostVitals::Of(servers.Get(i))->AssignStreams(VITALS_STREAMS + 2 * i);
        }
    }
}

void
ScenarioObservation::Watch(RunRecorder& recorder) const
{
    for (auto at = m_monitors.Begin(); at != m_monitors.End(); ++at)
    {
        recorder.WatchMonitor(DynamicCast<HeartbeatMonitor>(*at));
    }
    for (const Detector& detector : m_detectors)
    {
        // All but SWIM live on the heartbeats.
        const Ptr<DatagramProcess> monitor =
            DynamicCast<DatagramProcess>(m_monitors.Get(detector.observer - 1));
        recorder.WatchDetector(detector.observer,
                               *detector.source,
                               detector.carrier ? detector.carrier : monitor);
    }
    for (const auto& observer : m_observers)
    {
        recorder.WatchObserver(observer);
    }
    for (const auto& detector : m_neural)
    {
        recorder.WatchVerdicts(detector);
    }
}

void
ScenarioObservation::WarnOfUnfamiliarCluster(std::ostream& out) const
{
    for (const auto& [label, observers] : m_unfamiliar)
    {
        if (2 * observers.size() > m_monitors.GetN()) // to one slow observer, all others seem slow
        {
            out << "consensus-scenario: " << label
                << " reports most servers as slow or about to fail, so this cluster is unlike "
                   "those "
                   "of its training. Such reports lead to no action; adapt-detector adapts a model."
                << std::endl;
        }
    }
}

detection::SuspicionSource&
ScenarioObservation::Source(uint32_t observer, const std::string& text) const
{
    const auto request = std::find_if(m_options.detectors.begin(),
                                      m_options.detectors.end(),
                                      [&](const auto& each) { return each.text == text; });
    return *std::find_if(m_detectors.begin(), m_detectors.end(), [&](const Detector& detector) {
                return detector.observer == observer && detector.source->Label() == request->label;
            })->source;
}

const std::vector<ObserverPair>&
ScenarioObservation::Pairs() const
{
    return m_pairs;
}

const std::vector<std::string>&
ScenarioObservation::Labels() const
{
    return m_labels;
}

const std::map<std::string, std::string>&
ScenarioObservation::Deciders() const
{
    return m_deciders;
}

Time
ScenarioObservation::Period() const
{
    return DynamicCast<HeartbeatMonitor>(m_monitors.Get(0))->GetInterval();
}

Time
ScenarioObservation::SendingJitter() const
{
    TimeValue jitter;
    m_monitors.Get(0)->GetAttribute("IntervalJitter", jitter);
    return jitter.Get();
}

std::vector<std::pair<std::string, uint16_t>>
ScenarioObservation::Ports() const
{
    std::vector<std::pair<std::string, uint16_t>> ports;
    for (const ApplicationContainer& applications : {m_monitors, m_swim})
    {
        if (applications.GetN() > 0)
        {
            UintegerValue port;
            applications.Get(0)->GetAttribute("Port", port);
            ports.emplace_back(applications.Get(0)->GetInstanceTypeId().GetName() + "::Port",
                               static_cast<uint16_t>(port.Get()));
        }
    }
    return ports;
}

} // namespace ns3
