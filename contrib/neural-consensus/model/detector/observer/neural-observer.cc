#include "neural-observer.h"

#include "model/detector/classical/witness-report.h"
#include "model/detector/features/peer-panel.h"
#include "model/detector/features/silence-watch.h"
#include "model/environment/host/nanos.h"

#include "ns3/abort.h"
#include "ns3/failure-detector-bank.h"
#include "ns3/node-clock.h"

#include <algorithm>

namespace ns3
{

NeuralObserver::NeuralObserver() = default;
NeuralObserver::~NeuralObserver() = default;

void
NeuralObserver::Setup(uint32_t observer, Ptr<NodeClock> clock, std::vector<uint32_t> watched)
{
    NS_ABORT_MSG_IF(m_up, "an observer is set up before it starts");
    m_observer = observer;
    m_clock = clock;
    m_watched = std::move(watched);
    std::sort(m_watched.begin(), m_watched.end());

    const neural::FeatureSettings settings = Settings();
    m_targets.clear();
    for (uint32_t host : m_watched)
    {
        m_targets.push_back(Target{host, neural::FeatureExtractor(settings), {}});
    }
    m_silences.assign(1, neural::SilenceWatch(m_watched.size(), settings.interval));
    m_panel = nullptr;
    if (m_profile != neural::Profile::CORE)
    {
        AddPanel();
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
NeuralObserver::AddPanel()
{
    m_panel = std::make_unique<neural::PeerPanel>(Settings(), m_observer, m_watched);
    m_silences.emplace_back(m_watched.size(), ToNanos(m_heartbeatInterval));
    if (m_up)
    {
        m_panel->Start(m_clock->Monotonic());
        m_silences.back().Start(m_clock->Monotonic());
    }
}

void
NeuralObserver::SetProfile(neural::Profile profile)
{
    NS_ABORT_MSG_IF(!m_targets.empty(), "an observer gets its profile before it is set up");
    m_profile = profile;
    m_traced = profile;
}

void
NeuralObserver::Extend(neural::Profile profile)
{
    NS_ABORT_MSG_IF(!m_clock || profile <= m_profile, "an observer that is set up can see more");
    m_profile = profile;
    if (!m_panel)
    {
        AddPanel();
    }
}

void
NeuralObserver::FixProfile(neural::Profile profile)
{
    NS_ABORT_MSG_IF(profile > m_profile, "an observer traces only what it sees");
    m_traced = std::max(m_traced, profile);
    m_isProfileFixed = true;
}

bool
NeuralObserver::HasFixedProfile() const
{
    return m_isProfileFixed;
}

neural::Profile
NeuralObserver::GetTracedProfile() const
{
    return m_traced;
}

neural::Profile
NeuralObserver::GetProfile() const
{
    return m_profile;
}

void
NeuralObserver::SetFeatures(bool wanted)
{
    NS_ABORT_MSG_IF(m_up && wanted != m_hasFeatures,
                    "an observer gets its features before it starts");
    m_hasFeatures = wanted;
}

bool
NeuralObserver::HasFeatures() const
{
    return m_hasFeatures;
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
        for (Target& target : m_targets)
        {
            target.features.Start(m_clock->Monotonic());
        }
        for (neural::SilenceWatch& silences : m_silences)
        {
            silences.Start(m_clock->Monotonic());
        }
        if (m_panel)
        {
            m_panel->Start(m_clock->Monotonic());
        }
        if (m_hasFeatures)
        {
            ScheduleTick();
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
            Hear(IndexOf(*target), SilenceScope::TOGETHER, arrival.arrived);
        }
        Hear(IndexOf(*target), SilenceScope::ALONE, arrival.arrived);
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
        if (!NeedsSilences())
        {
            return;
        }
        for (const detection::WitnessReport& report : reports.peers)
        {
            const Target* target = Find(report.peer);
            const auto alive = target ? m_panel->HeardByOthers(IndexOf(*target)) : std::nullopt;
            if (alive)
            {
                Hear(IndexOf(*target), SilenceScope::TOGETHER, *alive);
            }
        }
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
NeuralObserver::OnProof(uint32_t peer)
{
    const Target* target = Find(peer);
    if (m_panel && target)
    {
        m_panel->OnProof(IndexOf(*target));
    }
}

void
NeuralObserver::TellPeer(uint32_t to, detection::WitnessReports& reports) const
{
    NS_ABORT_MSG_IF(!m_panel, "an observer of the profile core has nothing to tell");
    m_panel->Tell(to, m_clock->Monotonic(), GetStatus(), reports);
}

void
NeuralObserver::KeepSilences()
{
    m_keepsSilences = true;
}

/** Their record takes a tenth of the time in a large cluster, and the shipped models need none. */
bool
NeuralObserver::NeedsSilences() const
{
    return m_hasFeatures && (m_keepsSilences || !m_silenceTrace.IsEmpty());
}

void
NeuralObserver::Hear(std::size_t index, SilenceScope scope, detection::Nanos alive)
{
    if (!NeedsSilences())
    {
        return;
    }
    const std::optional<neural::Silence> ended =
        m_silences[static_cast<std::size_t>(scope)].Hear(index, alive, m_clock->Monotonic());
    if (ended && (scope == SilenceScope::ALONE || m_traced != neural::Profile::CORE))
    {
        m_silenceTrace(m_observer, m_watched[index], scope, *ended);
    }
}

bool
NeuralObserver::IsSlow(uint32_t host) const
{
    const Target* target = Find(host);
    return m_up && m_panel && target &&
           m_panel->IsSlow(IndexOf(*target), m_clock->Monotonic(), m_lateness ? m_lateness() : 0);
}

bool
NeuralObserver::HasDiskAlarm(uint32_t host) const
{
    const Target* target = Find(host);
    return m_up && m_panel && target && m_panel->HasDiskAlarm(IndexOf(*target));
}

const neural::SilenceWatch&
NeuralObserver::GetSilences(SilenceScope scope) const
{
    return m_silences[std::min(static_cast<std::size_t>(scope), m_silences.size() - 1)];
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
    if (m_votes)
    {
        m_votes->Dispose();
        m_votes = nullptr;
    }
    m_doubts = nullptr;
    m_status = nullptr;
    m_lateness = nullptr;
    m_clock = nullptr;
    m_targets.clear();
    Object::DoDispose();
}

void
NeuralObserver::SetVotes(Ptr<FailureDetectorBank> votes)
{
    m_votes = votes;
}

Ptr<FailureDetectorBank>
NeuralObserver::GetVotes() const
{
    return DynamicCast<FailureDetectorBank>(m_votes);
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
    const auto found = std::lower_bound(m_watched.begin(), m_watched.end(), host);
    const auto index = static_cast<std::size_t>(found - m_watched.begin());
    return index < m_targets.size() && *found == host ? &m_targets[index] : nullptr;
}

NeuralObserver::Target*
NeuralObserver::Find(uint32_t host)
{
    return const_cast<Target*>(static_cast<const NeuralObserver*>(this)->Find(host));
}

} // namespace ns3
