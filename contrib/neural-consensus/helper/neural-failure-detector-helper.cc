#include "neural-failure-detector-helper.h"

#include "heartbeat-monitor-helper.h"
#include "model/host/nanos.h"
#include "model/net/host-id.h"
#include "model/neural/forecast-factory.h"
#include "model/neural/model-config.h"
#include "model/neural/peer-scorer.h"
#include "model/neural/shipped-file.h"
#include "model/watch/heap-section.h"
#include "model/watch/observer-sections.h"
#include "model/watch/suspicion-section.h"

#include "ns3/consensus-server.h"
#include "ns3/evidence-statement.h"
#include "ns3/heartbeat-monitor.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/string.h"

#include <stdexcept>

namespace ns3
{

namespace
{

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

/** Has peers tell each other what observers of this profile want to know. */
void
AttachSections(Ptr<Node> node, HeartbeatMonitor& monitor, Ptr<NeuralObserver> observer)
{
    const Ptr<ConsensusServer> server = ConsensusServer::Of(node);
    monitor.AddSection(std::make_shared<WitnessSection>(observer, server));
    const Ptr<FailureDetectorBank> votes = CreateObject<FailureDetectorBank>();
    votes->Setup(observer->GetObserver(),
                 observer->GetClock(),
                 NodeCpu::Of(node),
                 observer->GetWatched(),
                 ToNanos(observer->GetHeartbeatInterval()));
    monitor.TraceConnectWithoutContext("Arrival",
                                       MakeCallback(&FailureDetectorBank::OnArrival, votes));
    monitor.AddSection(std::make_shared<SuspicionSection>(votes, HeartbeatSection::DOUBTS));
    votes->SetNewsListener([&monitor] { monitor.TellNow(HeartbeatSection::DOUBTS); });
    observer->SetVotes(votes);
    if (server)
    {
        server->TraceConnectWithoutContext("Proof", MakeBoundCallback(&ForwardProof, observer));
    }
    if (observer->GetProfile() == neural::Profile::VITALS)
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

} // namespace

Ptr<NeuralObserver>
NeuralFailureDetectorHelper::AttachObserver(Ptr<Node> node,
                                            neural::Profile profile,
                                            bool features) const
{
    if (Ptr<NeuralObserver> present = node->GetObject<NeuralObserver>())
    {
        if (features)
        {
            present->SetFeatures(true);
        }
        return present;
    }
    Ptr<HeartbeatMonitor> monitor = HeartbeatMonitorHelper::MonitorOf(node);
    ObjectFactory withInterval = m_observerFactory;
    withInterval.Set("HeartbeatInterval", TimeValue(monitor->GetInterval()));
    Ptr<NeuralObserver> observer = withInterval.Create<NeuralObserver>();
    observer->SetProfile(profile);
    observer->SetFeatures(features);
    observer->Setup(HostIdOf(node), NodeClock::Of(node), monitor->GetWatched());
    observer->SetStatusSource([monitor]() { return monitor->GetStatus(); });
    if (profile != neural::Profile::CORE)
    {
        observer->SetLatenessSource(
            [vitals = HostVitals::Of(node)]() { return vitals->Read().lateness.GetSeconds(); });
        AttachSections(node, *monitor, observer);
    }
    monitor->TraceConnectWithoutContext("Tx", MakeBoundCallback(&ForwardSent, observer));
    monitor->TraceConnectWithoutContext("Arrival",
                                        MakeCallback(&NeuralObserver::OnArrival, observer));
    monitor->TraceConnectWithoutContext("Liveness", MakeBoundCallback(&ForwardLiveness, observer));
    node->AggregateObject(observer);
    observer->SetUp(monitor->IsUp());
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
        observers.push_back(
            AttachObserver(*node, m_profile.value_or(neural::Profile::CORE), features));
    }
    return observers;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     const std::string& modelPath,
                                     const std::string& device) const
{
    const std::string shipped =
        "models/" + NameOf(m_profile.value_or(neural::Profile::CORE)) + ".ncm";
    const std::string model = modelPath.empty() ? neural::ShippedFile(shipped) : modelPath;
    auto scorer = neural::LoadScorer(model, device);
    const bool hasForecast = !neural::IsScript(model) && neural::HasForecast(model);
    auto detectors = Install(nodes, std::move(scorer), hasForecast ? model : "");
    for (const auto& detector : detectors)
    {
        detector->SetModelFile(model);
    }
    return detectors;
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     std::unique_ptr<neural::PeerScorer> scorer) const
{
    return Install(nodes, std::move(scorer), "");
}

std::vector<Ptr<NeuralFailureDetector>>
NeuralFailureDetectorHelper::Install(const NodeContainer& nodes,
                                     std::unique_ptr<neural::PeerScorer> scorer,
                                     const std::string& forecast) const
{
    const neural::Profile wanted = scorer->Config().profile;
    const neural::Profile profile = m_profile.value_or(wanted);
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const Ptr<NeuralObserver> present = (*node)->GetObject<NeuralObserver>();
        const neural::Profile seen = present ? present->GetProfile() : profile;
        if (wanted > seen)
        {
            throw std::invalid_argument("the model sees the profile " + NameOf(wanted) +
                                        ", the observers " + NameOf(seen) +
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
        StringValue chosen;
        detector->GetAttribute("Forecast", chosen);
        detector->SetForecast(chosen.Get().empty() ? forecast : chosen.Get());
        Ptr<NeuralObserver> observer = AttachObserver(*node, profile, detector->NeedsFeatures());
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
