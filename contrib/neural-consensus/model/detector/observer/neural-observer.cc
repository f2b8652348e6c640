#include "neural-observer.h"

#include "model/detector/classical/witness-report.h"
#include "model/detector/features/peer-panel.h"
#include "model/environment/host/nanos.h"

#include "ns3/abort.h"
#include "ns3/node-clock.h"

#include <algorithm>
#include <utility>

namespace ns3
{

NeuralObserver::NeuralObserver() = default;
NeuralObserver::~NeuralObserver() = default;

void
NeuralObserver::Setup(uint32_t observer, Ptr<NodeClock> clock, std::vector<uint32_t> watched)
{
    NS_ABORT_MSG_IF(m_clock, "an observer is set up once");
    m_observer = observer;
    m_clock = clock;
    m_watched = std::move(watched);
    std::ranges::sort(m_watched);

    const neural::FeatureSettings settings = Settings();
    for (uint32_t host : m_watched)
    {
        m_targets.push_back(Target{host, neural::FeatureExtractor(settings), {}});
    }
}

neural::FeatureSettings
NeuralObserver::Settings() const
{
    neural::FeatureSettings settings;
    settings.interval = ToNanos(m_heartbeatInterval);
    settings.tick = ToNanos(m_tickInterval);
    // With fewer heartbeats in the horizon, every peer would look irregular, and so slow.
    constexpr int LEAST_PERIODS = 4;
    settings.horizon = ToNanos(std::max(m_horizon, LEAST_PERIODS * m_heartbeatInterval));
    settings.baseHorizon = std::max(ToNanos(m_baseHorizon), settings.horizon);
    return settings;
}

void
NeuralObserver::Extend(neural::Profile profile)
{
    NS_ABORT_MSG_IF(!m_clock, "an observer gets its profile after Setup()");
    m_profile = std::max(m_profile, profile);
    if (m_profile != neural::Profile::CORE && !m_panel)
    {
        m_panel = std::make_unique<neural::PeerPanel>(Settings(), m_observer, m_watched);
        if (m_up)
        {
            m_panel->Start();
        }
    }
}

neural::Profile
NeuralObserver::GetProfile() const
{
    return m_profile;
}

void
NeuralObserver::StartFeatures()
{
    if (!std::exchange(m_hasFeatures, true) && m_up)
    {
        StartTicks();
    }
}

void
NeuralObserver::StartTicks()
{
    for (Target& target : m_targets)
    {
        target.features.Start(m_clock->Monotonic());
    }
    ScheduleTick();
}

void
NeuralObserver::SkipRowsUntil(Time time)
{
    m_skipUntil = time;
}

void
NeuralObserver::SetLatenessSource(std::function<double()> source)
{
    m_lateness = std::move(source);
}

void
NeuralObserver::SetStatusSource(std::function<detection::PeerStatus()> source)
{
    m_status = std::move(source);
}

void
NeuralObserver::SetUp(bool up)
{
    if (up == m_up)
    {
        return;
    }
    m_up = up;
    m_tick.Cancel();
    if (up)
    {
        if (m_panel)
        {
            m_panel->Start();
        }
        if (m_hasFeatures)
        {
            StartTicks();
        }
    }
    m_livenessTrace(up);
}

bool
NeuralObserver::IsUp() const
{
    return m_up;
}

void
NeuralObserver::OnArrival(const detection::PeerArrival& arrival)
{
    Target* target = Find(arrival.peer);
    if (m_up && target)
    {
        if (m_hasFeatures)
        {
            target->features.OnArrival(arrival);
        }
        if (m_panel)
        {
            m_panel->OnArrival(IndexOf(*target), arrival);
        }
        m_arrivalTrace(arrival);
    }
}

void
NeuralObserver::OnSent(uint32_t peer, uint64_t sequence)
{
    Target* target = Find(peer);
    if (m_up && m_hasFeatures && target)
    {
        target->features.OnSent(sequence, m_clock->Monotonic());
    }
}

void
NeuralObserver::OnReports(const detection::PeerArrival& heartbeat,
                          const detection::WitnessReports& reports)
{
    if (m_up && m_panel)
    {
        m_panel->OnReports(heartbeat, reports);
    }
}

void
NeuralObserver::OnVitals(uint32_t peer, const detection::VitalSigns& signs)
{
    const Target* target = Find(peer);
    if (m_up && m_panel && target)
    {
        m_panel->OnVitals(IndexOf(*target), signs);
    }
    else if (m_up && m_panel && peer == m_observer)
    {
        m_panel->OnOwnVitals(signs);
    }
}

void
NeuralObserver::OnProof(uint32_t peer, const std::string& rule)
{
    Target* target = Find(peer);
    if (m_panel && target)
    {
        target->brokenRule = target->brokenRule.empty() ? rule : target->brokenRule;
        m_panel->OnProof(IndexOf(*target));
    }
}

void
NeuralObserver::TellPeer(uint32_t to, detection::WitnessReports& reports) const
{
    NS_ABORT_MSG_IF(!m_panel, "an observer of the profile core has nothing to tell");
    m_panel->Tell(to, m_clock->Monotonic(), GetStatus(), reports);
}

const detection::VitalSigns*
NeuralObserver::GetVitals(uint32_t host) const
{
    const Target* target = Find(host);
    return m_panel && target ? m_panel->VitalsOf(IndexOf(*target)) : nullptr;
}

const std::string&
NeuralObserver::GetBrokenRule(uint32_t host) const
{
    const Target* target = Find(host);
    NS_ABORT_MSG_IF(!target, "host " << m_observer << " does not watch host " << host);
    return target->brokenRule;
}

bool
NeuralObserver::HasDiskAlarm(uint32_t host) const
{
    const Target* target = Find(host);
    return m_up && m_panel && target && m_panel->HasDiskAlarm(IndexOf(*target));
}

detection::PeerStatus
NeuralObserver::GetStatus() const
{
    return m_status ? m_status() : detection::PeerStatus{};
}

uint32_t
NeuralObserver::GetObserver() const
{
    return m_observer;
}

const std::vector<uint32_t>&
NeuralObserver::GetWatched() const
{
    return m_watched;
}

Ptr<NodeClock>
NeuralObserver::GetClock() const
{
    return m_clock;
}

void
NeuralObserver::Adopt(Ptr<Object> detector)
{
    m_adopted.push_back(detector);
}

const std::vector<Ptr<Object>>&
NeuralObserver::GetAdopted() const
{
    return m_adopted;
}

Time
NeuralObserver::GetTickInterval() const
{
    return m_tickInterval;
}

Time
NeuralObserver::GetHeartbeatInterval() const
{
    return m_heartbeatInterval;
}

const neural::FeatureExtractor&
NeuralObserver::GetFeatures(uint32_t target) const
{
    const Target* found = Find(target);
    NS_ABORT_MSG_IF(!found, "host " << m_observer << " does not watch host " << target);
    return found->features;
}

void
NeuralObserver::DoDispose()
{
    m_up = false;
    m_tick.Cancel();
    for (const Ptr<Object>& detector : m_adopted)
    {
        detector->Dispose();
    }
    m_adopted.clear();
    m_doubts = nullptr;
    m_status = nullptr;
    m_lateness = nullptr;
    m_clock = nullptr;
    m_targets.clear();
    Object::DoDispose();
}

void
NeuralObserver::SetDoubtSection(std::shared_ptr<DoubtSection> doubts)
{
    m_doubts = std::move(doubts);
}

std::shared_ptr<DoubtSection>
NeuralObserver::GetDoubtSection() const
{
    return m_doubts;
}

std::size_t
NeuralObserver::IndexOf(const Target& target) const
{
    return static_cast<std::size_t>(&target - m_targets.data());
}

const NeuralObserver::Target*
NeuralObserver::Find(uint32_t host) const
{
    const auto found = std::ranges::lower_bound(m_watched, host);
    const auto index = static_cast<std::size_t>(found - m_watched.begin());
    return index < m_targets.size() && *found == host ? &m_targets[index] : nullptr;
}

NeuralObserver::Target*
NeuralObserver::Find(uint32_t host)
{
    return const_cast<Target*>(static_cast<const NeuralObserver*>(this)->Find(host));
}

} // namespace ns3
