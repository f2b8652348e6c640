#include "scenario.h"

#include "model/environment/host/nanos.h"
#include "model/faults/fault-kind.h"
#include "model/faults/random-plan.h"
#include "programs/options/attribute-watch.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "programs/scenario/setup/election-drivers.h"
#include "programs/scenario/setup/error-models.h"
#include "programs/scenario/setup/live-oracle.h"
#include "programs/scenario/setup/node-spread.h"
#include "programs/scenario/setup/quorum-margin.h"
#include "programs/scenario/setup/run-progress.h"
#include "programs/scenario/setup/scenario-cluster.h"
#include "programs/scenario/setup/scenario-observation.h"
#include "programs/scenario/setup/scenario-streams.h"
#include "programs/scenario/setup/simulate-warm-up.h"
#include "programs/scenario/setup/soon-first-scheduler.h"
#include "programs/scenario/setup/unused-fault-keys.h"
#include "programs/scenario/setup/unused-options.h"
#include "run-results.h"
#include "topology/registered-topologies.h"

#include "ns3/boolean.h"
#include "ns3/cluster-diagnosis.h"
#include "ns3/double.h"
#include "ns3/fault-injector-helper.h"
#include "ns3/global-value.h"
#include "ns3/map-scheduler.h"
#include "ns3/object-factory.h"
#include "ns3/protocol-application.h"
#include "ns3/raft-client-application.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/type-id.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <iostream>
#include <map>
#include <memory>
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
    /** @param results that have the options, and record the run */
    explicit Scenario(RunResults& results);

    void Run();

  private:
    void ReportIgnoredOptions();
    void RefuseSharedPort() const;
    faults::RandomPlanOptions RandomPlanSettings();
    void BuildFaults();
    void RequestAtFaults();
    void DriveElections();

    ScenarioOptions& m_options;
    ConsensusTopology m_topology;
    std::unique_ptr<ScenarioCluster> m_cluster; //!< until the results take it
    std::unique_ptr<ClusterObservation> m_observation;
    Ptr<FaultInjector> m_injector;
    std::unique_ptr<LiveOracle> m_oracle; //!< where it drives elections
};

Scenario::Scenario(RunResults& results)
    : m_options(results.Options()),
      m_topology(BuildTopology(m_options.topology))
{
    ReportIgnoredOptions();
    m_topology.AssignStreams(m_topology.IsAdopted() ? ADOPTED_STREAMS : NETWORK_STREAMS);
    InstallErrorModels(m_options.errorModel, ERROR_MODEL_STREAMS);
    SpreadNodes(m_topology.Servers(), m_options.nodeSpread, NODE_STREAM);
    m_cluster = ScenarioCluster::Install(m_options, m_topology);
    InstallStalls(m_options.stalls, m_topology.Servers(), m_options.End());
    InstallObservation(m_options, m_topology);
    m_observation = std::make_unique<ClusterObservation>(m_topology.Servers());
    RefuseSharedPort();
    BuildFaults();
    if (m_options.requestAtFaults)
    {
        RequestAtFaults();
    }
    DriveElections();
    if (m_options.setUp)
    {
        ClusterDiagnosis::Of(m_topology.Servers().Get(0)); // so that its trace source connects
        m_options.setUp(m_cluster->Servers());
    }
    ReportUnusedFaultKeys(m_topology.Servers(), m_options);
    results.Watch(m_topology, std::move(m_cluster));
}

void
Scenario::ReportIgnoredOptions()
{
    if (IsRegisteredTopology(m_topology.Name()))
    {
        for (const std::string& name : IgnoredOptions(m_options.topology, m_topology))
        {
            ReportUnused({name, "the topology " + m_topology.Name() + " does not apply it"},
                         m_options);
        }
    }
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

faults::RandomPlanOptions
Scenario::RandomPlanSettings()
{
    faults::RandomPlanOptions settings;
    settings.servers = m_options.topology.servers;
    settings.duration = ToNanos(m_options.duration);
    const Ptr<Application> server = m_cluster->Servers().Get(0);
    settings.lanes = m_options.faultLanes > 0 ? m_options.faultLanes
                                              : std::max(1U, QuorumMargin(m_options, server));
    settings.splits = m_options.faultSplits;
    settings.meanGap = ToNanos(m_options.faultGap);
    settings.weights = m_options.faultWeights;
    settings.addedWeights = m_options.addedFaultWeights;
    const auto plugin = DynamicCast<ProtocolApplication>(server);
    const bool isHonest = plugin && plugin->GetProperties().lies.empty();
    const std::size_t builtIn = settings.weights.size();
    for (std::size_t kind = 0; kind < builtIn + settings.addedWeights.size(); ++kind)
    {
        const auto each = static_cast<faults::FaultKind>(kind);
        if (!FaultInjectorHelper::Fits(each, m_topology.Servers()) ||
            !m_cluster->Refuse(each).empty() || (isHonest && faults::IsByzantine(each)))
        {
            double& weight =
                kind < builtIn ? settings.weights[kind] : settings.addedWeights[kind - builtIn];
            if (weight > 0 && weight != faults::Describe(each).weight)
            {
                ReportUnused({"fault-weights",
                              "this cluster cannot have such faults",
                              "",
                              "the kind " + faults::FaultKindName(each)},
                             m_options);
            }
            weight = 0;
        }
    }
    settings.heartbeatPeriod = ToNanos(m_observation->Period());
    settings.noise = ToNanos(m_observation->PairNoise(m_topology.Jitter()));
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
    faults.SetAttribute("Voters", UintegerValue(FewestVoters(m_options)));
    faults.SetAttribute("StartJitter", TimeValue(m_observation->Period()));
    m_injector = faults.Install(m_topology.Servers(), std::move(plan), FAULT_STREAMS);
}

void
Scenario::RequestAtFaults()
{
    const ApplicationContainer& clients = m_cluster->Clients();
    for (auto each = clients.Begin(); each != clients.End(); ++each)
    {
        const auto client = DynamicCast<RaftClientApplication>(*each);
        BooleanValue isClosedLoop;
        client->GetAttribute("ClosedLoop", isClosedLoop);
        if (isClosedLoop.Get())
        {
            continue; // one more operation would stay in its loop for good
        }
        const auto request = [client](const faults::FaultRecord&) {
            Simulator::ScheduleWithContext(client->GetNode()->GetId(),
                                           Time(0),
                                           &RaftClientApplication::StartOperation,
                                           client);
        };
        m_injector->TraceConnectWithoutContext("FaultStart",
                                               Callback<void, const faults::FaultRecord&>(request));
    }
}

void
Scenario::DriveElections()
{
    if (!m_options.actOn)
    {
        return;
    }
    if (m_options.actOn->detector == "oracle")
    {
        m_oracle =
            std::make_unique<LiveOracle>(m_injector, LabelSettings(m_topology, *m_observation));
    }
    ConnectElectionDrivers(m_options, *m_observation, m_oracle.get(), *m_cluster);
}

void
Scenario::Run()
{
    if (m_topology.Repetition().IsStrictlyPositive() && m_options.End() > m_topology.Repetition())
    {
        std::cerr << "consensus-scenario: what was measured of the network lasts "
                  << m_topology.Repetition().GetSeconds() << " s, and then begins anew"
                  << std::endl;
    }
    NoteCostOfWatchingAll(m_options, m_topology.Servers().GetN(), std::cerr);
    SimulateWarmUp(m_options.warmUp,
                   m_options.quiet,
                   m_options.loadStart ? std::nullopt : std::optional(m_topology.WarmUp()));
    std::unique_ptr<RunProgress> progress;
    if (!m_options.quiet)
    {
        progress = std::make_unique<RunProgress>(m_options.duration);
    }
    Simulator::Stop(m_options.duration);
    Simulator::Run();
}

} // namespace

void
RunScenario(const ScenarioOptions& options)
{
    RunResults results(options);
    if (options.areReal)
    {
        GlobalValue::Bind("SimulatorImplementationType", StringValue("ns3::RealtimeSimulatorImpl"));
    }
    ChooseScheduler();
    {
        AttributeWatch attributes;
        Scenario scenario(results);
        const auto report = [&results](const std::string& name, const std::string& reason) {
            ReportUnused({name, reason}, results.Options());
        };
        attributes.ReportAtStart(MayUseTcp(options), report);
        scenario.Run();
        attributes.Warn("consensus-scenario");
        results.Finish();
    }
    if (!options.out.empty())
    {
        Simulator::Destroy(); // which frees its memory for the report
    }
    results.Publish();
}

} // namespace ns3
