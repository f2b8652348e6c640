#include "scenario.h"

#include "live-oracle.h"
#include "model/faults/random-plan.h"
#include "model/host/nanos.h"
#include "model/neural/shipped-file.h"
#include "node-spread.h"
#include "run-progress.h"
#include "run-qos.h"
#include "run-summary.h"
#include "scenario-cluster.h"
#include "scenario-observation.h"
#include "scenario-streams.h"
#include "soon-first-scheduler.h"
#include "study/files/network-animation.h"
#include "study/files/network-captures.h"
#include "study/files/replication-trace.h"
#include "study/files/run-folder.h"
#include "study/files/run-recorder.h"
#include "study/report/report-page.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/global-value.h"
#include "ns3/map-scheduler.h"
#include "ns3/object-factory.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/type-id.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>
#include <iostream>
#include <map>
#include <memory>
#include <sstream>
#include <string>

namespace ns3
{

namespace
{

/** Takes a faster scheduler, unless the user chose another than ns-3's default. */
void
ChooseScheduler()
{
    TypeIdValue chosen;
    GlobalValue::GetValueByName("SchedulerType", chosen);
    if (chosen.Get() == MapScheduler::GetTypeId())
    {
        Simulator::SetScheduler(ObjectFactory(SoonFirstScheduler::GetTypeId().GetName()));
    }
}

/** The parts of a run, in the order in which they are built. */
class Scenario
{
  public:
    /** @param folder that takes the run's files; null without any */
    Scenario(const ScenarioOptions& options, const RunFolder* folder);

    /** @return the closing table */
    std::string Run();

  private:
    void RefuseSharedPort() const;
    faults::RandomPlanOptions RandomPlanSettings() const;
    void BuildFaults();
    faults::LabelOptions LabelSettings() const;
    void DriveElections();
    Time PairNoise() const;
    void Record();
    void CapturePackets();
    std::string Finish();
    void WriteFiles(const RunQos& qos, const RunSummary& summary);

    const ScenarioOptions& m_options;
    const RunFolder* m_folder;
    ConsensusTopology m_topology;
    NetworkCaptures m_captures;
    std::unique_ptr<ScenarioCluster> m_cluster;
    std::unique_ptr<ScenarioObservation> m_observation;
    Ptr<FaultInjector> m_injector;
    std::unique_ptr<LiveOracle> m_oracle; //!< where it drives elections
    std::unique_ptr<RunRecorder> m_recorder;
    std::unique_ptr<NetworkAnimation> m_animation;   //!< where it was asked for
    std::unique_ptr<ReplicationTrace> m_replication; //!< where it was asked for
};

Scenario::Scenario(const ScenarioOptions& options, const RunFolder* folder)
    : m_options(options),
      m_folder(folder),
      m_topology(BuildTopology(options.topology)),
      m_captures(options.out)
{
    m_topology.AssignStreams(NETWORK_STREAMS);
    SpreadNodes(m_topology.Servers(), options.nodeSpread, NODE_STREAM);
    m_cluster = ScenarioCluster::Install(options, m_topology);
    InstallStalls(options.stalls, m_topology.Servers(), options.duration);
    m_observation = std::make_unique<ScenarioObservation>(options, m_topology);
    RefuseSharedPort();
    BuildFaults();
    DriveElections();
    Record();
    CapturePackets();
}

void
Scenario::RefuseSharedPort() const
{
    const Ptr<Application> server = m_cluster->Servers().Get(0);
    std::map<uint64_t, std::string> taken;
    UintegerValue own;
    if (server->GetAttributeFailSafe("Port", own)) // real servers have ports of their own
    {
        taken.emplace(own.Get(), server->GetInstanceTypeId().GetName() + "::Port");
    }
    for (const auto& [name, port] : m_observation->Ports())
    {
        const auto [other, isFree] = taken.emplace(port, name);
        if (!isFree)
        {
            throw std::invalid_argument(other->second + " and " + name + " are both " +
                                        std::to_string(port) + ": expected different ports");
        }
    }
}

/** @return standard deviation of the gaps between arrivals of a healthy pair */
Time
Scenario::PairNoise() const
{
    // A gap lies between two heartbeats, each sent and delayed by itself: uniform and log-normal.
    return Seconds(std::hypot(m_observation->SendingJitter().GetSeconds() * std::sqrt(2.0 / 3),
                              m_topology.Jitter().GetSeconds() * std::sqrt(2.0)));
}

faults::RandomPlanOptions
Scenario::RandomPlanSettings() const
{
    faults::RandomPlanOptions settings;
    settings.servers = m_options.topology.servers;
    settings.duration = ToNanos(m_options.duration);
    settings.lanes = m_options.faultLanes;
    settings.splits = m_options.faultSplits;
    if (m_options.protocol == "tendermint" && settings.lanes == 0)
    {
        settings.lanes = std::max(1U, (settings.servers - 1) / 3); // with more it stands still
    }
    settings.meanGap = ToNanos(m_options.faultGap);
    settings.weights = m_options.faultWeights;
    for (std::size_t kind = 0; kind < settings.weights.size(); ++kind)
    {
        const auto each = static_cast<faults::FaultKind>(kind);
        if (!FaultInjectorHelper::Fits(each, m_topology.Servers()) ||
            !m_cluster->Refuse(each).empty())
        {
            settings.weights[kind] = 0;
        }
    }
    settings.heartbeatPeriod = ToNanos(m_observation->Period());
    settings.noise = ToNanos(PairNoise());
    settings.loss = m_topology.Loss();
    settings.timeCompression = m_options.timeCompression;
    return settings;
}

void
Scenario::BuildFaults()
{
    faults::FaultPlan plan = m_options.faults;
    if (m_options.randomFaults)
    {
        auto random = CreateObject<UniformRandomVariable>();
        random->SetStream(PLAN_STREAM);
        const auto drawn = faults::GenerateRandomPlan(RandomPlanSettings(),
                                                      [random] { return random->GetValue(); });
        plan.insert(plan.end(), drawn.begin(), drawn.end());
    }
    FaultInjectorHelper faults;
    faults.SetAttribute("TimeCompression", DoubleValue(m_options.timeCompression));
    faults.SetAttribute("StartJitter", TimeValue(m_observation->Period()));
    m_injector = faults.Install(m_topology.Servers(), std::move(plan), FAULT_STREAMS);
}

faults::LabelOptions
Scenario::LabelSettings() const
{
    faults::LabelOptions settings;
    settings.servers = m_options.topology.servers;
    settings.heartbeatPeriod = ToNanos(m_observation->Period());
    settings.pathLatency = ToNanos(m_topology.PathLatency());
    settings.delayNoise = ToNanos(PairNoise());
    return settings;
}

void
Scenario::DriveElections()
{
    if (!m_options.actOn || m_options.actOn->detector == "none")
    {
        return;
    }
    if (m_options.actOn->detector == "oracle")
    {
        m_oracle = std::make_unique<LiveOracle>(m_injector, LabelSettings());
    }
    for (uint32_t id = 1; id <= m_cluster->Servers().GetN(); ++id)
    {
        m_cluster->ActOn(id,
                         m_oracle ? m_oracle->At(id)
                                  : m_observation->Source(id, m_options.actOn->detector));
    }
}

void
Scenario::Record()
{
    RunRecorder::Files files;
    files.folder = m_options.out;
    files.names.insert(m_options.files.begin(), m_options.files.end());
    files.profile = m_options.profile;
    files.keepsOperations = m_options.Writes("history.ndjson");
    files.watch = [quiet = m_options.quiet](const char* name) {
        return WatchPass(quiet, std::string("writing ") + name);
    };
    m_recorder = std::make_unique<RunRecorder>(files, m_topology.WarmUp());
    if (m_options.Writes("replication.csv"))
    {
        m_replication = std::make_unique<ReplicationTrace>(m_options.out + "/replication.csv");
    }
    if (m_options.protocol == "tendermint")
    {
        m_recorder->WatchVotes(m_options.powers);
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
    m_observation->Watch(*m_recorder);
}

void
Scenario::CapturePackets()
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

std::string
Scenario::Run()
{
    for (const faults::FaultSpec& fault : m_options.faults)
    {
        if (ToTime(fault.start) >= m_options.duration)
        {
            std::cerr << "consensus-scenario: " << faults::FaultKindName(fault.kind) << " at "
                      << static_cast<double>(fault.start.count()) / 1e9
                      << " s comes after the end of the run, see --duration" << std::endl;
        }
    }
    if (m_topology.Repetition().IsStrictlyPositive() &&
        m_options.duration > m_topology.Repetition())
    {
        std::cerr << "consensus-scenario: what was measured of the network lasts "
                  << m_topology.Repetition().GetSeconds() << " s, and then begins anew"
                  << std::endl;
    }
    std::unique_ptr<RunProgress> progress;
    if (!m_options.quiet)
    {
        progress = std::make_unique<RunProgress>(m_options.duration);
    }
    Simulator::Stop(m_options.duration);
    Simulator::Run();
    progress.reset();
    return Finish();
}

std::string
Scenario::Finish()
{
    m_cluster->FinishClients();
    m_observation->WarnOfUnfamiliarCluster(std::cerr);
    const faults::FaultLog& log = m_injector->GetLog();
    const Time latency = m_topology.PathLatency();
    const Time period = m_observation->Period();
    const RunRecord& record = m_recorder->GetRecord();
    const RunQos qos(record,
                     log,
                     m_observation->Pairs(),
                     m_observation->Labels(),
                     {m_topology.WarmUp(), m_options.duration, latency + period});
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
    summary.SetDeciders(m_observation->Deciders());
    if (!m_options.out.empty())
    {
        WriteFiles(qos, summary);
    }
    std::ostringstream table;
    summary.Print(table, m_options.protocol, m_cluster->GetOperations(), !m_options.stalls.empty());
    return table.str();
}

void
Scenario::WriteFiles(const RunQos& qos, const RunSummary& summary)
{
    const faults::FaultLog& log = m_injector->GetLog();
    const faults::FaultLabeller labels(log, LabelSettings());
    TimeValue tick;
    CreateObject<NeuralObserver>()->GetAttribute("TickInterval", tick);
    m_recorder->Commit(log, labels, tick.Get(), m_observation->Pairs(), m_options.duration);
    if (!m_options.detectors.empty())
    {
        qos.Write(m_options.out + "/qos.csv", m_options.detectors);
        qos.WriteMistakes(m_options.out + "/mistakes.csv");
    }
    if (m_options.Writes("pauses.csv"))
    {
        WritePauses(m_options.out + "/pauses.csv", m_topology.Servers(), m_options.duration);
    }
    m_cluster->Commit();
    if (m_replication)
    {
        m_replication->Commit();
    }
    m_captures.WriteFlowMonitor();
    if (m_animation)
    {
        m_animation->Commit();
    }
    const std::vector<std::string> files = m_folder->List();
    AtomicFile file(m_options.out + "/summary.json");
    summary.WriteJson(file.Stream(), m_options, m_topology, m_cluster->GetOperations(), files);
    file.Commit();
}

} // namespace

void
RunScenario(const ScenarioOptions& given)
{
    ScenarioOptions options = given;
    const bool hasReport = options.Writes("report.html");
    const bool hasCaptures = options.Writes("pcap/");
    if (hasReport)
    {
        CheckReportParts();
    }
    std::unique_ptr<RunFolder> folder;
    if (!given.out.empty())
    {
        folder = std::make_unique<RunFolder>(given.out, given.files, given.inputs);
        options.out = folder->Unfinished();
    }
    if (options.areReal)
    {
        GlobalValue::Bind("SimulatorImplementationType", StringValue("ns3::RealtimeSimulatorImpl"));
    }
    if (hasCaptures)
    {
        GlobalValue::Bind("ChecksumEnabled",
                          BooleanValue(true)); // or Wireshark calls packets wrong
    }
    ChooseScheduler();
    const std::string table = Scenario(options, folder.get()).Run();
    if (folder)
    {
        Simulator::Destroy(); // whereupon ns-3 completes captures
        if (hasCaptures || options.Writes("ascii/"))
        {
            RequireSpace(options.out);
        }
        if (hasReport)
        {
            WriteReportOf(options.out, given.out, options.out + "/report.html", options.quiet);
        }
        folder->Commit();
    }
    if (options.quiet)
    {
        return;
    }
    std::cout << table;
    if (hasCaptures)
    {
        std::cout << "\nCaptures with their messages: wireshark -X lua_script:"
                  << neural::ShippedFile("wireshark/neural-consensus.lua") << ' ' << given.out
                  << "/pcap/server-1-0.pcap" << std::endl;
    }
    if (hasReport)
    {
        std::cout << "\nReport for the browser: " << given.out << "/report.html" << std::endl;
    }
}

} // namespace ns3
