#include "neural-failure-detector-helper.h"

#include "failure-detector-bank-helper.h"
#include "heartbeat-monitor-helper.h"
#include "model/detector/diagnosis/alert-rules.h"
#include "model/detector/neural/detector-request.h"
#include "model/detector/neural/healthy-scorer.h"
#include "model/detector/neural/scorer-factory.h"
#include "model/detector/observer/doubt-section.h"
#include "model/detector/observer/heap-section.h"
#include "model/detector/observer/observer-sections.h"
#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"
#include "swim-helper.h"
#include "whole-cluster.h"

#include "ns3/consensus-server.h"
#include "ns3/evidence-statement.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return whether the text is the name of a file, and no list of detectors */
bool
NamesModelFile(const std::string& text)
{
    std::error_code error;
    return text.find_first_of("./") < text.find_first_of(":,") ||
           std::filesystem::is_regular_file(text, error);
}

void
ForwardSent(Ptr<NeuralObserver> observer, uint32_t, uint32_t to, uint64_t sequence)
{
    observer->OnSent(to, sequence);
}

void
ForwardLiveness(Ptr<NeuralObserver> observer, uint32_t, bool up)
{
    observer->SetUp(up);
}

void
ForwardProof(Ptr<NeuralObserver> observer, uint32_t, const evidence::Proof& proof)
{
    observer->OnProof(proof.accused, evidence::RuleName(proof.rule));
}

/** Has peers tell each other how they hear others, and whom they doubt. */
void
AttachWitnessSections(Ptr<Node> node, HeartbeatMonitor& monitor, Ptr<NeuralObserver> observer)
{
    observer->SetLatenessSource(
        [vitals = HostVitals::Of(node)]() { return vitals->Read().lateness.GetSeconds(); });
    const Ptr<ConsensusServer> server = ConsensusServer::Of(node);
    monitor.AddSection(std::make_shared<WitnessSection>(observer, server));
    const auto doubts = std::make_shared<DoubtSection>(monitor);
    monitor.AddSection(doubts);
    observer->SetDoubtSection(doubts);
    if (server)
    {
        server->TraceConnectWithoutContext("Proof", MakeBoundCallback(&ForwardProof, observer));
    }
}

std::string
NameOf(neural::Profile profile)
{
    return neural::ProfileNames()[static_cast<std::size_t>(profile)];
}

} // namespace

NeuralFailureDetectorHelper::NeuralFailureDetectorHelper()
{
    m_observerFactory.SetTypeId(NeuralObserver::GetTypeId());
    m_detectorFactory.SetTypeId(NeuralFailureDetector::GetTypeId());
    m_serviceFactory.SetTypeId(NeuralInferenceService::GetTypeId());
}

void
NeuralFailureDetectorHelper::SetProfile(neural::Profile profile)
{
    m_profile = profile;
}

void
NeuralFailureDetectorHelper::SetObserverAttribute(const std::string& name,
                                                  const AttributeValue& value)
{
    m_observerFactory.Set(name, value);
}

void
NeuralFailureDetectorHelper::SetDetectorAttribute(const std::string& name,
                                                  const AttributeValue& value)
{
    m_detectorFactory.Set(name, value);
}

void
NeuralFailureDetectorHelper::SetServiceAttribute(const std::string& name,
                                                 const AttributeValue& value)
{
    m_serviceFactory.Set(name, value);
}

std::vector<Ptr<NeuralObserver>>
NeuralFailureDetectorHelper::InstallObservers(const NodeContainer& nodes, bool features) const
{
    auto observers = AttachObservers(nodes, m_profile.value_or(neural::Profile::CORE));
    for (const Ptr<NeuralObserver>& observer : observers)
    {
        if (features)
        {
            observer->StartFeatures();
        }
    }
    return observers;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     const std::string& detectors,
                                     const std::string& device) const
{
    neural::DetectorContext context = Context();
    context.model = NamesModelFile(detectors) ? detectors : "";
    const bool hasNames = !detectors.empty() && context.model.empty();
    std::vector<DetectorRequest> requests;
    for (const std::string& text : SplitDetectors({hasNames ? detectors : "neural"}))
    {
        AddDetector(requests, text, context);
    }
    return InstallRequests(nodes, requests, device);
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::InstallRequests(const NodeContainer& nodes,
                                             const std::vector<DetectorRequest>& requests,
                                             const std::string& device) const
{
    if (WantsDetector(requests, DetectorKind::CLASSICAL))
    {
        FailureDetectorBankHelper bank;
        for (const DetectorRequest& request : requests)
        {
            if (request.kind == DetectorKind::CLASSICAL)
            {
                bank.Add(request.text);
            }
        }
        bank.Install(nodes);
    }
    if (WantsDetector(requests, DetectorKind::SWIM))
    {
        SwimHelper().Install(WholeClusterOf(nodes));
    }
    std::vector<Ptr<NeuralFailureDetector>> detectors;
    for (const DetectorRequest& request : requests)
    {
        if (request.kind != DetectorKind::NEURAL)
        {
            continue;
        }
        for (const auto& detector :
             AttachDetectors(nodes, request.resolved, LoadClassifier(request.resolved, device)))
        {
            detector->SetLabel(request.label);
            detectors.push_back(detector);
        }
    }
    return detectors;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     std::unique_ptr<neural::PeerScorer> scorer) const
{
    NS_ABORT_MSG_IF(!scorer, "a neural failure detector needs a model");
    neural::DetectorContext context = Context();
    context.hasOwnScorer = true;
    return AttachDetectors(nodes,
                           neural::ResolveDetector({"neural", {}}, context),
                           std::move(scorer));
}

neural::DetectorContext
NeuralFailureDetectorHelper::Context() const
{
    neural::DetectorContext context{"NeuralFailureDetectorHelper"};
    context.attributes = m_detectorFactory.Create<NeuralFailureDetector>()->GetSettings();
    context.profile = m_profile;
    return context;
}

std::unique_ptr<neural::PeerScorer>
NeuralFailureDetectorHelper::LoadClassifier(const neural::ResolvedDetector& resolved,
                                            const std::string& device) const
{
    if (resolved.classifier == neural::Classifier::RULES)
    {
        const Time tick = m_observerFactory.Create<NeuralObserver>()->GetTickInterval();
        return neural::MakeAlertRules(resolved.alertRules, ToNanos(tick));
    }
    if (resolved.classifier == neural::Classifier::NONE)
    {
        return neural::MakeHealthyScorer(resolved.profile);
    }
    const auto load =
        resolved.name == neural::LSTM_DETECTOR ? neural::LoadLstm : neural::LoadScorer;
    return load(resolved.model, device);
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::AttachDetectors(const NodeContainer& nodes,
                                             neural::ResolvedDetector resolved,
                                             std::unique_ptr<neural::PeerScorer> scorer) const
{
    resolved.profile = scorer->Config().profile;
    const neural::Profile seen = resolved.namedProfile.value_or(resolved.profile);
    if (resolved.profile > seen)
    {
        throw std::invalid_argument("the model sees the profile " + NameOf(resolved.profile) +
                                    ", the observers " + NameOf(seen) +
                                    ": expected at least as much of them");
    }
    const std::vector<Ptr<NeuralObserver>> observers = AttachObservers(nodes, seen);
    Ptr<NeuralInferenceService> service = m_serviceFactory.Create<NeuralInferenceService>();
    service->SetScorer(std::move(scorer));
    std::vector<Ptr<NeuralFailureDetector>> detectors;
    for (uint32_t i = 0; i < nodes.GetN(); ++i)
    {
        const Ptr<Node> node = nodes.Get(i);
        Ptr<NeuralFailureDetector> detector = m_detectorFactory.Create<NeuralFailureDetector>();
        detector->Setup(resolved, observers[i], NodeCpu::Of(node), service);
        if (node->GetObject<NeuralFailureDetector>())
        {
            observers[i]->Adopt(detector); // ns-3 aggregates one object of a type
        }
        else
        {
            node->AggregateObject(detector);
        }
        detectors.push_back(detector);
    }
    return detectors;
}

std::vector<Ptr<NeuralObserver>>
NeuralFailureDetectorHelper::AttachObservers(const NodeContainer& nodes,
                                             neural::Profile profile) const
{
    HeartbeatMonitorHelper::InstallIfMissing(nodes);
    std::vector<Ptr<NeuralObserver>> observers;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        observers.push_back(AttachObserver(*node, profile));
    }
    // Beyond CORE, the observers need what the other servers tell of themselves and their peers.
    const NodeContainer cluster = WholeClusterOf(nodes);
    for (auto node = cluster.Begin(); node != cluster.End(); ++node)
    {
        if (profile != neural::Profile::CORE && HeartbeatMonitorHelper::MonitorOf(*node))
        {
            AttachObserver(*node, profile);
        }
    }
    return observers;
}

/** @return the node's observer, which sees at least this profile; a new one computes no features */
Ptr<NeuralObserver>
NeuralFailureDetectorHelper::AttachObserver(Ptr<Node> node, neural::Profile profile) const
{
    const Ptr<HeartbeatMonitor> monitor = HeartbeatMonitorHelper::MonitorOf(node);
    Ptr<NeuralObserver> observer = node->GetObject<NeuralObserver>();
    if (!observer)
    {
        ObjectFactory withInterval = m_observerFactory;
        withInterval.Set("HeartbeatInterval", TimeValue(monitor->GetInterval()));
        observer = withInterval.Create<NeuralObserver>();
        observer->Setup(HostIdOf(node), NodeClock::Of(node), monitor->GetWatched());
        observer->SetStatusSource([monitor]() { return monitor->GetStatus(); });
        monitor->TraceConnectWithoutContext("Tx", MakeBoundCallback(&ForwardSent, observer));
        monitor->TraceConnectWithoutContext("Arrival",
                                            MakeCallback(&NeuralObserver::OnArrival, observer));
        monitor->TraceConnectWithoutContext("Liveness",
                                            MakeBoundCallback(&ForwardLiveness, observer));
        node->AggregateObject(observer);
        observer->SetUp(monitor->IsUp());
    }
    observer->Extend(profile);
    if (profile >= neural::Profile::WITNESS && !observer->GetDoubtSection())
    {
        AttachWitnessSections(node, *monitor, observer);
    }
    if (profile == neural::Profile::VITALS && !monitor->HasSection(HeartbeatSection::VITALS))
    {
        monitor->AddSection(std::make_shared<VitalsSection>(observer, HostVitals::Of(node)));
        monitor->AddSection(std::make_shared<HeapSection>(node->GetObject<HostStalls>()));
    }
    return observer;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::DetectorsOf(Ptr<Node> node)
{
    std::vector<Ptr<NeuralFailureDetector>> detectors;
    if (const auto first = node->GetObject<NeuralFailureDetector>())
    {
        detectors.push_back(first);
        for (const Ptr<Object>& further : first->GetObserver()->GetAdopted())
        {
            detectors.push_back(DynamicCast<NeuralFailureDetector>(further));
        }
    }
    return detectors;
}

} // namespace ns3
