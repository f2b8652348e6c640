// SPDX-License-Identifier: MIT
#include "run-results.h"

#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"
#include "model/faults/partition-watch.h"
#include "programs/files/network-animation.h"
#include "programs/files/network-captures.h"
#include "programs/files/replication-trace.h"
#include "programs/files/run-recorder.h"
#include "programs/files/text-traces.h"
#include "programs/options/program.h"
#include "programs/report/report-page.h"
#include "programs/scenario/figures/bus-load.h"
#include "programs/scenario/figures/congestion-watch.h"
#include "programs/scenario/figures/delay-meter.h"
#include "programs/scenario/figures/heartbeat-gaps.h"
#include "programs/scenario/figures/path-watch.h"
#include "programs/scenario/figures/run-diagnosis.h"
#include "programs/scenario/figures/run-qos.h"
#include "programs/scenario/figures/run-summary.h"
#include "programs/scenario/figures/server-lifetimes.h"
#include "programs/scenario/figures/unexplained-silences.h"
#include "programs/scenario/printing/adapt-advice.h"
#include "programs/scenario/printing/client-text.h"
#include "programs/scenario/printing/closing-lines.h"
#include "programs/scenario/printing/congestion-text.h"
#include "programs/scenario/printing/incident-text.h"
#include "programs/scenario/printing/run-notes.h"
#include "programs/scenario/printing/summary-forms.h"
#include "programs/scenario/printing/true-states.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "programs/scenario/setup/protocol-registry.h"
#include "programs/scenario/setup/run-progress.h"
#include "programs/scenario/setup/safety-check.h"
#include "topology/topology-file.h"

#include "ns3/boolean.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/global-value.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <functional>
#include <iostream>
#include <sstream>
#include <utility>

namespace ns3
{

faults::LabelOptions
LabelSettings(const ConsensusTopology& topology, const ClusterObservation& observation)
{
    faults::LabelOptions settings;
    settings.servers = topology.Servers().GetN();
    settings.heartbeatPeriod = ToNanos(observation.Period());
    settings.pathLatency = ToNanos(topology.UsualLatency());
    settings.delayNoise = ToNanos(observation.PairNoise(topology.Jitter()));
    return settings;
}

/** All that listens to the simulation. */
class RunResults::Recording
{
  public:
    /** The folder takes the run's files, and is null without any. */
    Recording(const ScenarioOptions& options,
              const RunFolder* folder,
              const ConsensusTopology& topology,
              std::unique_ptr<ScenarioCluster> cluster);

    ClosingText Finish();

    Time EndOfServers() const;

  private:
    void Record();
    void CapturePackets();
    void Animate();
    std::vector<faults::FaultRecord> FaultsOfRelays() const;
    faults::FaultLog CompleteLog() const;
    double HeartbeatsPerSecond() const;
    void WriteFiles(const faults::FaultLabeller& labels,
                    const judge::NaturalSilences& silences,
                    const RunQos& qos,
                    const RunSummary& summary);

    const ScenarioOptions& m_options;
    const RunFolder* m_folder;
    Time m_began{Simulator::Now()}; //!< above 0 if the program installs all during its run
    ConsensusTopology m_topology;
    NetworkCaptures m_captures;
    std::unique_ptr<ScenarioCluster> m_cluster;
    ClusterObservation m_observation;
    UnexplainedSilences m_silences;
    HeartbeatGaps m_gaps;
    BusLoad m_buses;
    CongestionWatch m_congestion;
    RunDiagnosis m_diagnosis;
    SafetyCheck m_safety;
    std::unique_ptr<PathWatch> m_paths; //!< if there are incidents to judge, or files to write
    Ptr<FaultInjector> m_injector;
    std::vector<FaultInjectorHelper::Installed> m_relays;
    Ptr<PartitionWatch> m_partitions;    //!< of an adopted network
    std::unique_ptr<DelayMeter> m_meter; //!< where its delay is not known
    std::unique_ptr<RunRecorder> m_recorder;
    std::unique_ptr<NetworkAnimation> m_animation;   //!< where it was asked for
    std::unique_ptr<ReplicationTrace> m_replication; //!< where it was asked for
};

RunResults::Recording::Recording(const ScenarioOptions& options,
                                 const RunFolder* folder,
                                 const ConsensusTopology& topology,
                                 std::unique_ptr<ScenarioCluster> cluster)
    : m_options(options),
      m_folder(folder),
      m_topology(topology),
      m_captures(options.out),
      m_cluster(std::move(cluster)),
      m_observation(topology.Servers()),
      m_silences(m_cluster->Servers(), m_observation),
      m_gaps(m_observation),
      m_buses(topology),
      m_congestion(topology, m_observation),
      m_diagnosis(options, m_observation, Max(topology.WarmUp(), options.warmUp)),
      m_injector(FaultInjectorHelper().Install(topology.Servers())) // which finds an earlier one
{
    FaultInjectorHelper::RequireOneLog(topology.Servers());
    if (!topology.HasKnownDelay())
    {
        m_meter = std::make_unique<DelayMeter>(m_observation.Monitors(), m_injector);
    }
    if (m_diagnosis.IsWanted() || !options.out.empty())
    {
        m_paths = std::make_unique<PathWatch>(m_observation);
    }
    Record();
    Animate();
    ScheduleAfterWarmUp([this] { CapturePackets(); });
    if (topology.IsAdopted())
    {
        m_partitions = CreateObject<PartitionWatch>();
        // The program may still set start times and install faults.
        Simulator::ScheduleNow([this] {
            m_partitions->Start(m_topology.Servers(), FirstStart(m_cluster->Servers()));
            m_relays = FaultInjectorHelper::InjectorsOfRelays();
        });
    }
}

void
RunResults::Recording::Record()
{
    const ProtocolTraits protocol = TraitsOf(m_options);
    RunRecorder::Files files;
    files.folder = m_options.out;
    files.names.insert(m_options.files.begin(), m_options.files.end());
    files.profile = m_observation.Profile();
    files.keepsTermZero = protocol.isRegistered || protocol.kind == ProtocolTraits::Kind::NONE;
    files.watch = [quiet = m_options.quiet](const char* name) {
        return WatchPass(quiet, std::string("writing ") + name);
    };
    m_recorder = std::make_unique<RunRecorder>(files, m_topology.WarmUp());
    if (m_options.Writes("replication.csv"))
    {
        m_replication = std::make_unique<ReplicationTrace>(m_options.out + "/replication.csv");
    }
    if (protocol.kind == ProtocolTraits::Kind::CHAIN)
    {
        m_recorder->WatchVotes(m_options.powers, 2 * m_topology.PathLatency());
    }
    for (auto at = m_cluster->Servers().Begin(); at != m_cluster->Servers().End(); ++at)
    {
        m_recorder->WatchServer(DynamicCast<ConsensusServer>(*at));
        if (m_replication)
        {
            m_replication->WatchServer(*at);
        }
    }
    for (auto at = m_cluster->Clients().Begin(); at != m_cluster->Clients().End(); ++at)
    {
        m_recorder->WatchClient(*at);
        if (m_replication)
        {
            m_replication->WatchClient(*at);
        }
    }
    if (m_options.areReal)
    {
        m_recorder->WatchLateness(m_topology.Servers());
    }
    m_cluster->Watch();
    m_safety.Watch(m_injector, m_cluster->Clients());
    m_cluster->WatchSafety(m_safety);
    if (m_options.checkInvariants)
    {
        m_safety.Require();
    }
    m_observation.Watch(*m_recorder);
}

void
RunResults::Recording::CapturePackets()
{
    if (m_options.Writes("pcap/"))
    {
        m_captures.EnablePcap(m_topology);
    }
    if (m_options.Writes("ascii/"))
    {
        m_captures.EnableAscii(m_topology);
    }
    if (m_options.Writes("flowmon.xml"))
    {
        m_captures.EnableFlowMonitor(m_topology);
    }
}

void
RunResults::Recording::Animate()
{
    if (m_options.Writes("netanim.xml"))
    {
        m_animation = std::make_unique<NetworkAnimation>(m_options.out + "/netanim.xml",
                                                         m_topology,
                                                         m_injector);
        for (auto at = m_cluster->Servers().Begin(); at != m_cluster->Servers().End(); ++at)
        {
            m_animation->WatchServer(DynamicCast<ConsensusServer>(*at));
        }
    }
}

/** @return the faults with the id of their node as target */
std::vector<faults::FaultRecord>
RunResults::Recording::FaultsOfRelays() const
{
    std::vector<faults::FaultRecord> all;
    for (const auto& [nodes, injector] : m_relays)
    {
        for (const faults::FaultRecord& fault : injector->GetLog().faults)
        {
            const uint32_t place = fault.node != 0 ? fault.node : fault.links.at(0).from;
            all.emplace_back(fault).target = std::to_string(nodes.Get(place - 1)->GetId());
        }
    }
    return all;
}

faults::FaultLog
RunResults::Recording::CompleteLog() const
{
    faults::FaultLog log = m_injector->GetLog();
    if (m_partitions)
    {
        m_partitions->AddTo(log, FaultsOfRelays());
        const auto isOver = [this](const faults::FaultRecord& fault) {
            return fault.ofNetwork && fault.span.end && ToTime(*fault.span.end) < m_options.warmUp;
        };
        std::erase_if(log.faults, isOver);
    }
    FitToLifetimes(log, m_cluster->Servers());
    return log;
}

/** @return the heartbeats and replies that the servers send; 0 in a run without heartbeats */
double
RunResults::Recording::HeartbeatsPerSecond() const
{
    const auto& monitors = m_observation.Monitors();
    const bool areSent =
        std::ranges::any_of(monitors, [](const auto& monitor) { return monitor->IsUp(); });
    const auto pairs = static_cast<double>(m_observation.Pairs().size());
    return areSent ? 2 * pairs / m_observation.Period().GetSeconds() : 0;
}

Time
RunResults::Recording::EndOfServers() const
{
    return LastStop(m_injector->GetLog(), m_topology.Servers().GetN()).value_or(Simulator::Now());
}

RunResults::ClosingText
RunResults::Recording::Finish()
{
    m_cluster->FinishClients();
    if (m_meter)
    {
        m_meter->Describe(m_topology);
    }
    const faults::FaultLog log = CompleteLog();
    const Time latency = m_topology.UsualLatency();
    const Time period = m_observation.Period();
    const RunRecord& record = m_recorder->GetRecord();
    const Time ready = Max(m_topology.WarmUp(), m_options.warmUp);
    const Time start = Max(FirstStart(m_cluster->Servers()), m_began);
    const RunSpan span{Min(start < m_options.End() ? Max(ready, start) : ready, m_options.End()),
                       m_options.End(),
                       latency + period};
    RunSetting setting = SettingOf(m_options, m_topology, *m_cluster);
    const RunQos qos(record,
                     log,
                     m_observation.Pairs(),
                     m_observation.Labels(),
                     span,
                     m_observation.OwnGraces(),
                     setting.stalls);
    std::vector<std::string> classifiers;
    for (const DetectorRequest& detector : m_options.detectors)
    {
        if (ReportsClasses(detector))
        {
            classifiers.push_back(detector.label);
        }
    }
    RunSummary summary(record,
                       log,
                       qos,
                       std::move(classifiers),
                       m_options.voters.value_or(m_options.topology.servers));
    // A fault starts up to its jitter late, so one of the last moments may be missing from the log.
    TimeValue jitter;
    m_injector->GetAttribute("StartJitter", jitter);
    const bool endsWithFault =
        !log.faults.empty() && ToTime(log.faults.back().span.start) >= span.end - jitter.Get();
    setting.notes = NotesOnFaults(m_injector->GetPlan(),
                                  FaultsOfRelays(),
                                  m_options.duration - (endsWithFault ? Time(0) : jitter.Get()));
    setting.notes.append_range(m_cluster->Notes());
    const auto& file = m_options.topology.file;
    setting.notes.append_range(NotesOnReplay(file ? file->notes : std::vector<std::string>(),
                                             m_topology.Repetition(),
                                             m_options.End()));
    setting.fullBus = m_buses.Describe(HeartbeatsPerSecond());
    const faults::FaultLabeller labels(log, LabelSettings(m_topology, m_observation));
    const neural::TimeSpan run{ToNanos(span.begin), ToNanos(span.end)};
    judge::NaturalSilences silences = judge::FindNaturalSilences(m_gaps.Finish(),
                                                                 setting.stalls,
                                                                 log,
                                                                 labels.History().Options(),
                                                                 run.end);
    silences.briefGaps = m_gaps.BriefGaps();
    const auto slowPaths = m_paths ? m_paths->Finish(labels.History(), setting.stalls, run)
                                   : std::map<neural::Path, judge::TimeSet>();
    setting.congestion = m_congestion.Finish(log, setting.stalls, slowPaths, run);
    setting.delay = m_paths ? m_paths->Delay(labels.History(), setting.stalls, run) : std::nullopt;
    const auto isOfLink = [](const judge::Congestion& each) { return each.server == 0; };
    if (!setting.delay && m_topology.HasKnownDelay() &&
        std::ranges::none_of(setting.congestion, isOfLink))
    {
        setting.delay = {m_topology.PathLatency(), m_topology.Jitter()};
    }
    m_silences.AddNote(log, span, setting);
    summary.SetIncidents(m_diagnosis.Judge(labels, silences, setting.congestion, run));
    summary.SetSetting(std::move(setting));
    summary.SetSafety(m_safety.Finish());
    summary.SetModels(m_observation.Models());
    WarnOfUnfamiliarCluster(std::cerr, summary, m_observation.BlamingMostServers());
    if (!m_options.out.empty())
    {
        WriteFiles(labels, silences, qos, summary);
    }
    std::ostringstream table;
    (PrintsBrief(m_options) ? PrintBrief : PrintVerbose)(table, summary);
    return {table.str(), AdviceToAdapt(m_options, summary)};
}

void
RunResults::Recording::WriteFiles(const faults::FaultLabeller& labels,
                                  const judge::NaturalSilences& silences,
                                  const RunQos& qos,
                                  const RunSummary& summary)
{
    TimeValue tick;
    CreateObject<NeuralObserver>()->GetAttribute("TickInterval", tick);
    m_recorder->Commit(labels.History().Log(),
                       labels,
                       tick.Get(),
                       m_observation.Pairs(),
                       m_options.End(),
                       silences,
                       summary.GetSetting().congestion);
    if (!m_options.detectors.empty())
    {
        qos.Write(m_options.out + "/qos.csv", m_options.detectors);
        qos.WriteMistakes(m_options.out + "/mistakes.csv");
    }
    if (m_options.Writes("incidents.csv"))
    {
        WriteIncidentFiles(m_options.out, summary.GetIncidents());
        AtomicFile file(m_options.out + "/congestion.csv");
        WriteCongestion(file.Stream(), summary.GetSetting().congestion);
        file.Commit();
    }
    if (m_options.Writes("states.csv"))
    {
        AtomicFile file(m_options.out + "/states.csv");
        WriteTrueStates(file.Stream(),
                        m_diagnosis.FactsOfFaults(labels, {{}, ToNanos(m_options.End())}),
                        summary.GetSetting().congestion);
        file.Commit();
    }
    if (m_options.Writes("downtime.csv"))
    {
        AtomicFile file(m_options.out + "/downtime.csv");
        WriteDowntime(file.Stream(), summary.GetOutages().downtime);
        file.Commit();
    }
    if (m_options.Writes("clients.csv"))
    {
        AtomicFile file(m_options.out + "/clients.csv");
        WriteClients(file.Stream(), summary.GetEachClient(), qos.GetSpan());
        file.Commit();
    }
    if (m_options.Writes("pauses.csv"))
    {
        WritePauses(m_options.out + "/pauses.csv", m_topology.Servers(), m_options.End());
    }
    m_cluster->Commit();
    if (m_replication)
    {
        m_replication->Commit();
    }
    m_captures.WriteFlowMonitor();
    m_captures.Close();
    if (m_animation)
    {
        m_animation->Commit();
    }
    const std::vector<std::string> files = m_folder->List();
    AtomicFile file(m_options.out + "/summary.json");
    WriteSummaryJson(file.Stream(), summary, m_options, m_topology, files);
    file.Commit();
}

namespace
{

/** @return whether a step towards the report has worked; a failure costs no other file */
bool
TryForReport(const std::function<void()>& step)
{
    try
    {
        step();
        return true;
    }
    catch (const std::exception& error)
    {
        std::cerr
            << "neural-consensus: report.html is left out, and run-report can write it later: "
            << CauseOf(error) << std::endl;
        return false;
    }
}

} // namespace

RunResults::RunResults(ScenarioOptions options)
    : m_options(std::move(options)),
      m_out(m_options.out)
{
    if (m_options.Writes("ascii/"))
    {
        PrepareTextTraces();
    }
    if (m_options.Writes("report.html") && !TryForReport(CheckReportParts))
    {
        m_options.files.erase("report.html");
    }
    if (!m_out.empty())
    {
        m_folder = std::make_unique<RunFolder>(m_out, m_options.files, m_options.inputs);
        m_options.out = m_folder->Unfinished();
    }
    if (m_options.Writes("pcap/"))
    {
        // Otherwise Wireshark calls packets wrong.
        GlobalValue::Bind("ChecksumEnabled", BooleanValue(true));
    }
}

RunResults::~RunResults() = default;

ScenarioOptions&
RunResults::Options()
{
    return m_options;
}

void
RunResults::Watch(const ConsensusTopology& topology, std::unique_ptr<ScenarioCluster> cluster)
{
    m_recording =
        std::make_unique<Recording>(m_options, m_folder.get(), topology, std::move(cluster));
}

Time
RunResults::EndOfServers() const
{
    return m_recording->EndOfServers();
}

void
RunResults::Finish()
{
    if (const Time length = EndOfServers() - m_options.warmUp; length.IsStrictlyPositive())
    {
        m_options.duration = Min(m_options.duration, length);
    }
    m_closing = m_recording->Finish();
    m_recording.reset();
}

void
RunResults::Publish()
{
    bool hasReport = m_options.Writes("report.html");
    const bool hasCaptures = m_options.Writes("pcap/");
    if (m_folder)
    {
        const std::string& unfinished = m_options.out;
        if (hasReport)
        {
            hasReport = TryForReport([&] {
                WriteReportOf(unfinished, m_out, unfinished + "/report.html", m_options.quiet);
            });
        }
        m_folder->Commit();
        m_folder.reset();
    }
    if (m_options.quiet)
    {
        return;
    }
    std::cout << m_closing.table;
    const auto printPaths = PrintsBrief(m_options) ? PrintPaths : PrintHowToOpen;
    printPaths(m_out, hasReport, hasCaptures);
    std::cout << m_closing.advice << std::flush;
}

} // namespace ns3
