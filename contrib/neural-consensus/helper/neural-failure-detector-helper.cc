#include "neural-failure-detector-helper.h"

#include "heartbeat-monitor-helper.h"
#include "model/detector/classical/detector-list.h"
#include "model/detector/diagnosis/alert-rules.h"
#include "model/detector/neural/decider.h"
#include "model/detector/neural/detector-choice.h"
#include "model/detector/neural/healthy-scorer.h"
#include "model/detector/neural/scorer-factory.h"
#include "model/detector/observer/doubt-section.h"
#include "model/detector/observer/heap-section.h"
#include "model/detector/observer/observer-sections.h"
#include "model/environment/host/nanos.h"
#include "model/environment/net/host-id.h"

#include "ns3/consensus-server.h"
#include "ns3/double.h"
#include "ns3/evidence-statement.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <stdexcept>

namespace ns3
{

namespace
{

/** @return the detector of a text that only chooses a model; the name of a file may have commas */
std::optional<detection::DetectorSpec>
SpecOfModelFile(const std::string& text)
{
    if (text.empty())
    {
        return {{"neural", {}}};
    }
    if (!neural::NamesDetector(text))
    {
        return {{"neural", {{"model", text}}}};
    }
    const std::string lstm = "lstm:model=";
    std::error_code error;
    if (text.rfind(lstm, 0) == 0 && std::filesystem::exists(text.substr(lstm.size()), error))
    {
        return {{neural::LSTM_DETECTOR, {{"model", text.substr(lstm.size())}}}};
    }
    return std::nullopt;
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
    observer->OnProof(proof.accused);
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

/** Lets an observer see at least this profile, and has its heartbeats carry what that needs. */
void
GrowTo(neural::Profile profile, Ptr<Node> node, Ptr<NeuralObserver> observer)
{
    if (profile > observer->GetProfile())
    {
        observer->Extend(profile);
    }
    HeartbeatMonitor& monitor = *HeartbeatMonitorHelper::MonitorOf(node);
    if (profile >= neural::Profile::WITNESS && !observer->GetDoubtSection())
    {
        AttachWitnessSections(node, monitor, observer);
    }
    if (profile == neural::Profile::VITALS && !monitor.HasSection(HeartbeatSection::VITALS))
    {
        monitor.AddSection(std::make_shared<VitalsSection>(observer, HostVitals::Of(node)));
        monitor.AddSection(std::make_shared<HeapSection>(node->GetObject<HostStalls>()));
    }
}

std::string
NameOf(neural::Profile profile)
{
    return neural::ProfileNames()[static_cast<std::size_t>(profile)];
}

/** @return the profile that the user has named for the observer of a node, if there is one */
std::optional<neural::Profile>
FixedProfileOf(Ptr<Node> node)
{
    const auto observer = node->GetObject<NeuralObserver>();
    return observer && observer->HasFixedProfile() ? std::optional(observer->GetProfile())
                                                   : std::nullopt;
}

/** @return whether nodes with heartbeats watch nobody but each other */
bool
WatchOnlyEachOther(const NodeContainer& nodes)
{
    std::set<uint32_t> hosts;
    std::set<uint32_t> watched;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        if (const auto monitor = HeartbeatMonitorHelper::MonitorOf(*node))
        {
            hosts.insert(HostIdOf(*node));
            watched.insert(monitor->GetWatched().begin(), monitor->GetWatched().end());
        }
    }
    return std::includes(hosts.begin(), hosts.end(), watched.begin(), watched.end());
}

} // namespace

Ptr<NeuralObserver>
NeuralFailureDetectorHelper::AttachObserver(Ptr<Node> node,
                                            neural::Profile traced,
                                            bool features) const
{
    Ptr<NeuralObserver> observer = node->GetObject<NeuralObserver>();
    if (!observer)
    {
        Ptr<HeartbeatMonitor> monitor = HeartbeatMonitorHelper::MonitorOf(node);
        ObjectFactory withInterval = m_observerFactory;
        withInterval.Set("HeartbeatInterval", TimeValue(monitor->GetInterval()));
        observer = withInterval.Create<NeuralObserver>();
        observer->SetProfile(m_profile.value_or(traced));
        observer->SetFeatures(features);
        observer->Setup(HostIdOf(node), NodeClock::Of(node), monitor->GetWatched());
        observer->SetStatusSource([monitor]() { return monitor->GetStatus(); });
        GrowTo(observer->GetProfile(), node, observer);
        monitor->TraceConnectWithoutContext("Tx", MakeBoundCallback(&ForwardSent, observer));
        monitor->TraceConnectWithoutContext("Arrival",
                                            MakeCallback(&NeuralObserver::OnArrival, observer));
        monitor->TraceConnectWithoutContext("Liveness",
                                            MakeBoundCallback(&ForwardLiveness, observer));
        node->AggregateObject(observer);
        observer->SetUp(monitor->IsUp());
    }
    if (features)
    {
        observer->SetFeatures(true);
    }
    if (m_profile && !observer->HasFixedProfile())
    {
        GrowTo(*m_profile, node, observer);
        observer->FixProfile(*m_profile);
    }
    return observer;
}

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
    HeartbeatMonitorHelper::InstallIfMissing(nodes);
    std::vector<Ptr<NeuralObserver>> observers;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        observers.push_back(AttachObserver(*node, neural::Profile::CORE, features));
    }
    return observers;
}

neural::Profile
NeuralFailureDetectorHelper::DefaultProfile(const NodeContainer& nodes) const
{
    const auto named = m_profile || nodes.GetN() == 0 ? m_profile : FixedProfileOf(nodes.Get(0));
    // Peers without an observer would tell nothing of what lies beyond CORE.
    return named.value_or(WatchOnlyEachOther(nodes) ? neural::Profile::VITALS
                                                    : neural::Profile::CORE);
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     const std::string& model,
                                     const std::string& device) const
{
    if (const auto spec = SpecOfModelFile(model))
    {
        return InstallDetector(nodes, *spec, device);
    }
    std::vector<std::string> texts;
    detection::AppendDetectors(model, texts);
    std::set<std::string> names;
    std::vector<Ptr<NeuralFailureDetector>> detectors;
    for (const std::string& text : texts)
    {
        const detection::DetectorSpec spec = detection::ParseDetectorSpec(text);
        const bool isFirstOfName = names.insert(spec.name).second;
        for (const auto& detector : InstallDetector(nodes, spec, device))
        {
            detector->SetLabel(isFirstOfName ? spec.name : text);
            detectors.push_back(detector);
        }
    }
    return detectors;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::InstallDetector(const NodeContainer& nodes,
                                             const detection::DetectorSpec& spec,
                                             const std::string& device) const
{
    DoubleValue threshold;
    m_detectorFactory.Create()->GetAttribute("SuspicionThreshold", threshold);
    const neural::DefaultModels defaults{"", DefaultProfile(nodes), threshold.Get() > 0};
    return InstallChoice(
        nodes,
        neural::ReadDetectorChoice(spec, defaults, {"NeuralFailureDetectorHelper"}),
        device);
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::InstallChoice(const NodeContainer& nodes,
                                           const neural::DetectorChoice& choice,
                                           const std::string& device) const
{
    if (choice.name == neural::ALERT_RULES)
    {
        const Time tick = m_observerFactory.Create<NeuralObserver>()->GetTickInterval();
        return AttachDetectors(nodes,
                               choice,
                               neural::MakeAlertRules(choice.alertRules, ToNanos(tick)));
    }
    if (choice.withoutClassifier)
    {
        return AttachDetectors(nodes, choice, neural::MakeHealthyScorer(*choice.withoutClassifier));
    }
    const auto load = choice.name == neural::LSTM_DETECTOR ? neural::LoadLstm : neural::LoadScorer;
    return AttachDetectors(nodes, choice, load(choice.model, device));
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     std::unique_ptr<neural::PeerScorer> scorer) const
{
    NS_ABORT_MSG_IF(!scorer, "a neural failure detector needs a model");
    return AttachDetectors(nodes, neural::DetectorChoice(), std::move(scorer));
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::AttachDetectors(const NodeContainer& nodes,
                                             const neural::DetectorChoice& choice,
                                             std::unique_ptr<neural::PeerScorer> scorer) const
{
    const neural::Profile wanted = scorer->Config().profile;
    const neural::Profile traced = choice.tracesAllFeatures ? wanted : neural::Profile::CORE;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const neural::Profile most = FixedProfileOf(*node).value_or(m_profile.value_or(wanted));
        if (wanted > most)
        {
            throw std::invalid_argument("the model sees the profile " + NameOf(wanted) +
                                        ", the observers " + NameOf(most) +
                                        ": expected at least as much of them");
        }
    }
    HeartbeatMonitorHelper::InstallIfMissing(nodes);
    Ptr<NeuralInferenceService> service = m_serviceFactory.Create<NeuralInferenceService>();
    service->SetScorer(std::move(scorer));
    std::vector<Ptr<NeuralFailureDetector>> detectors;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        Ptr<NeuralFailureDetector> detector = m_detectorFactory.Create<NeuralFailureDetector>();
        detector->Configure(choice);
        if (detectors.empty() && !detector->GetForecast().empty())
        {
            neural::OriginOfForecast(detector->GetForecast()); // throws now, and not at the start
        }
        Ptr<NeuralObserver> observer = AttachObserver(*node, traced, detector->NeedsFeatures());
        GrowTo(wanted, *node, observer);
        detector->Setup(observer, NodeCpu::Of(*node), service);
        if ((*node)->GetObject<NeuralFailureDetector>())
        {
            observer->Adopt(detector); // ns-3 aggregates one object of a type
        }
        else
        {
            (*node)->AggregateObject(detector);
        }
        detectors.push_back(detector);
    }
    return detectors;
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
