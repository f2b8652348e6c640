#include "scenario.h"

#include "model/environment/host/nanos.h"
#include "model/faults/random-plan.h"
#include "programs/options/attribute-watch.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "programs/scenario/setup/election-drivers.h"
#include "programs/scenario/setup/error-models.h"
#include "programs/scenario/setup/live-oracle.h"
#include "programs/scenario/setup/node-spread.h"
#include "programs/scenario/setup/protocol-registry.h"
#include "programs/scenario/setup/run-progress.h"
#include "programs/scenario/setup/scenario-cluster.h"
#include "programs/scenario/setup/scenario-observation.h"
#include "programs/scenario/setup/scenario-streams.h"
#include "programs/scenario/setup/simulate-warm-up.h"
#include "programs/scenario/setup/soon-first-scheduler.h"
#include "run-results.h"

#include "ns3/boolean.h"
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
    void RefuseSharedPort() const;
    faults::RandomPlanOptions RandomPlanSettings() const;
    void BuildFaults();
    void RequestAtFaults();
    void DriveElections();

    const ScenarioOptions& m_options;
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
        m_options.setUp(m_cluster->Servers());
    }
    results.Watch(m_topology, std::move(m_cluster));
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
Scenario::RandomPlanSettings() const
{
    faults::RandomPlanOptions settings;
    settings.servers = m_options.topology.servers;
    settings.duration = ToNanos(m_options.duration);
    settings.lanes = m_options.faultLanes;
    settings.splits = m_options.faultSplits;
    if (TraitsOf(m_options).kind == ProtocolTraits::Kind::CHAIN && settings.lanes == 0)
    {
        settings.lanes = std::max(1U, (settings.servers - 1) / 3); // with more it stands still
    }
    const auto plugin = DynamicCast<ProtocolApplication>(m_cluster->Servers().Get(0));
    if (plugin && settings.lanes == 0)
    {
        settings.lanes = std::max(1U, settings.servers - plugin->GetQuorum());
    }
    settings.meanGap = ToNanos(m_options.faultGap);
    settings.weights = m_options.faultWeights;
    settings.addedWeights = m_options.addedFaultWeights;
    const bool isHonest = plugin && plugin->GetProperties().lies.empty();
    const std::size_t builtIn = settings.weights.size();
    for (std::size_t kind = 0; kind < builtIn + settings.addedWeights.size(); ++kind)
    {
        const auto each = static_cast<faults::FaultKind>(kind);
        if (!FaultInjectorHelper::Fits(each, m_topology.Servers()) ||
            !m_cluster->Refuse(each).empty() || (isHonest && faults::IsByzantine(each)))
        {
            (kind < builtIn ? settings.weights[kind] : settings.addedWeights[kind - builtIn]) = 0;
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
    for (const faults::FaultSpec& fault : m_options.faults)
    {
        if (ToTime(fault.start) >= m_options.duration)
        {
            std::cerr << "consensus-scenario: " << faults::FaultKindName(fault.kind) << " at "
                      << static_cast<double>(fault.start.count()) / 1e9
                      << " s comes after the end of the run, see --duration"
                      << (m_options.warmUp.IsZero()
                              ? ""
                              : ". Times of faults count from the end of the warm-up")
                      << std::endl;
        }
    }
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
        const AttributeWatch attributes;
        Scenario scenario(results);
        scenario.Run();
        attributes.Warn("consensus-scenario");
        results.Finish();
    }
    if (!options.out.empty())
    {
        Simulator::Destroy(); // whereupon ns-3 completes captures
    }
    results.Publish();
}

} // namespace ns3
