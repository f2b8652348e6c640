#include "failure-detector-bank.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/node-clock.h"
#include "ns3/node-cpu.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <stdexcept>

namespace ns3
{

NS_LOG_COMPONENT_DEFINE("FailureDetectorBank");
NS_OBJECT_ENSURE_REGISTERED(FailureDetectorBank);

/** A detector as asked for. */
class FailureDetectorBank::Kind : public detection::SuspicionSource
{
  public:
    Kind(const FailureDetectorBank& bank, const std::string& label, detection::DetectorSpec asked)
        : SuspicionSource(label),
          spec(std::move(asked)),
          quorum(detection::GossipQuorum(spec)),
          m_bank(bank)
    {
    }

    detection::Opinion OpinionOf(uint32_t peer) const override
    {
        for (const Watch& watch : m_bank.m_watches)
        {
            if (watch.target == peer && m_bank.m_kinds[watch.kind].get() == this)
            {
                return {watch.suspected, m_bank.LevelOf(watch), std::nullopt, watch.since};
            }
        }
        return {};
    }

    using SuspicionSource::Announce;

    detection::DetectorSpec spec; //!< how to make one
    uint32_t quorum;              //!< observers that have to suspect; 0 if it does not gossip
    std::size_t place{0};         //!< among those that gossip, if it does
    std::shared_ptr<void> kept;   //!< what its detectors remember over a restart

  private:
    const FailureDetectorBank& m_bank;
};

TypeId
FailureDetectorBank::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::FailureDetectorBank")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<FailureDetectorBank>()
            .AddTraceSource(
                "SuspectedPeers",
                "The number of peers that the first detector suspects; 0 while the process is down",
                MakeTraceSourceAccessor(&FailureDetectorBank::m_suspectedPeers),
                "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("Suspicion",
                            "A detector suspects a peer, or trusts it again",
                            MakeTraceSourceAccessor(&FailureDetectorBank::m_suspicionTrace),
                            "ns3::FailureDetectorBank::SuspicionCallback");
    return tid;
}

FailureDetectorBank::FailureDetectorBank() = default;
FailureDetectorBank::~FailureDetectorBank() = default;

void
FailureDetectorBank::Setup(uint32_t observer,
                           Ptr<NodeClock> clock,
                           Ptr<NodeCpu> cpu,
                           std::vector<uint32_t> watched,
                           Nanos period)
{
    NS_ABORT_MSG_IF(!m_kinds.empty(), "a bank is set up before it gets detectors");
    m_observer = observer;
    m_clock = clock;
    m_cpu = cpu;
    m_targets = std::move(watched);
    m_period = period;
    std::ranges::sort(m_targets);
}

void
FailureDetectorBank::AddDetector(const std::string& label, const detection::DetectorSpec& spec)
{
    NS_ABORT_MSG_IF(m_up, "detectors are added to a bank before it starts");
    for (const auto& kind : m_kinds)
    {
        if (kind->Label() == label)
        {
            throw std::invalid_argument("detector " + label + " is asked for twice");
        }
    }
    detection::MakeFailureDetector(spec.name,
                                   spec.parameters,
                                   m_period); // throws now rather than later
    auto made = std::make_unique<Kind>(*this, label, spec);
    if (made->quorum > 0)
    {
        made->place = m_gossiping.size();
        if (made->place == detection::SuspicionGossip::MAX_DETECTORS)
        {
            throw std::invalid_argument("detector " + label + ": expected at most " +
                                        std::to_string(made->place) + " detectors that gossip");
        }
        m_gossiping.push_back(m_kinds.size());
    }
    m_kinds.push_back(std::move(made));
    m_watches.clear();
    for (uint32_t target : m_targets)
    {
        for (std::size_t kind = 0; kind < m_kinds.size(); ++kind)
        {
            Watch watch;
            watch.target = target;
            watch.kind = kind;
            m_watches.push_back(std::move(watch));
        }
    }
}

void
FailureDetectorBank::SetUp(bool up)
{
    NS_LOG_FUNCTION(this << m_observer << up);
    if (up == m_up)
    {
        return;
    }
    m_up = up;
    ++m_life;
    m_expiry.Cancel();
    m_gossip = up ? StartGossip() : nullptr;
    std::vector<detection::ObserverMemory> memories(m_kinds.size());
    for (std::size_t i = 0; i < memories.size(); ++i)
    {
        memories[i].kept = m_kinds[i]->kept;
    }
    for (std::size_t i = 0; i < m_watches.size(); ++i)
    {
        Watch& watch = m_watches[i];
        watch.timer.Cancel();
        watch.timerAt = std::min(watch.timerAt, Simulator::Now());
        watch.reads = false;
        if (up)
        {
            const detection::DetectorSpec& spec = m_kinds[watch.kind]->spec;
            watch.detector = detection::MakeFailureDetector(spec.name,
                                                            spec.parameters,
                                                            m_period,
                                                            &memories[watch.kind]);
            watch.detector->Start(m_clock->Monotonic());
            Revise(i);
        }
    }
    for (std::size_t i = 0; i < memories.size(); ++i)
    {
        m_kinds[i]->kept = memories[i].kept;
    }
    CountSuspected();
}

void
FailureDetectorBank::CountSuspected()
{
    const auto count = std::ranges::count_if(m_watches, [](const Watch& watch) {
        return watch.kind == 0 && watch.suspected;
    });
    m_suspectedPeers = m_up ? static_cast<uint32_t>(count) : 0;
}

void
FailureDetectorBank::OnArrival(const detection::PeerArrival& arrival)
{
    const std::size_t first = FirstWatchOf(arrival.peer);
    if (!m_up || first == m_watches.size())
    {
        return;
    }
    for (std::size_t i = first; i < first + m_kinds.size(); ++i)
    {
        if (m_watches[i].timerAt == Simulator::Now())
        {
            Revise(i); // a deadline at this very moment comes first, whichever event does
        }
        m_watches[i].detector->OnArrival(arrival);
        Revise(i);
    }
}

void
FailureDetectorBank::OnVotes(uint32_t /* server */, const EntryVotes& votes)
{
    for (std::size_t i = 0; m_up && i < m_watches.size(); ++i)
    {
        const uint32_t target = m_watches[i].target;
        const auto turns = std::ranges::count(votes.missedTurns, target);
        m_watches[i].detector->OnEntry({m_clock->Monotonic(),
                                        votes.entry,
                                        std::ranges::binary_search(votes.voters, target),
                                        static_cast<uint32_t>(turns)});
        Revise(i);
    }
}

bool
FailureDetectorBank::Gossips() const
{
    return !m_gossiping.empty();
}

void
FailureDetectorBank::TellSuspicions(detection::Suspicions& suspicions) const
{
    if (m_gossip)
    {
        suspicions = m_gossip->GetOwn();
    }
    else
    {
        suspicions.clear();
    }
}

void
FailureDetectorBank::SetNewsListener(std::function<void()> listener)
{
    m_onNews = std::move(listener);
}

void
FailureDetectorBank::HearSuspicions(const detection::PeerArrival& heartbeat,
                                    const detection::Suspicions& suspicions)
{
    if (m_gossip)
    {
        Report(m_gossip->Hear(heartbeat, suspicions));
        AwaitExpiry();
    }
}

const detection::DetectorSpec&
FailureDetectorBank::GetSpec(std::size_t index) const
{
    return m_kinds.at(index)->spec;
}

std::vector<detection::SuspicionSource*>
FailureDetectorBank::GetSources() const
{
    std::vector<detection::SuspicionSource*> sources;
    sources.reserve(m_kinds.size());
    for (const auto& kind : m_kinds)
    {
        sources.push_back(kind.get());
    }
    return sources;
}

void
FailureDetectorBank::DoDispose()
{
    NS_LOG_FUNCTION(this);
    SetUp(false);
    m_onNews = nullptr;
    m_watches.clear();
    m_clock = nullptr;
    m_cpu = nullptr;
    Object::DoDispose();
}

void
FailureDetectorBank::Revise(std::size_t index, Basis basis)
{
    Watch& watch = m_watches[index];
    const Kind& kind = *m_kinds[watch.kind];
    const bool suspects = watch.detector->Suspects(m_clock->Monotonic());
    if (suspects && !watch.own && ReadsFirst(index, basis))
    {
        return;
    }
    watch.own = suspects;
    if (kind.quorum > 0 && m_gossip->SetOwn(kind.place, watch.target, watch.own) && m_onNews)
    {
        m_onNews();
    }
    Report(index, basis);
    if (watch.own)
    {
        return;
    }
    // Deadlines mostly move back: the timer that is there may fire early and look again, which is
    // cheaper than a new event for each heartbeat.
    const std::optional<Nanos> deadline = watch.detector->Deadline();
    if (!deadline)
    {
        return;
    }
    const Time wait = m_clock->UntilMonotonic(*deadline);
    const Time now = Simulator::Now();
    const Time moment = now + wait;
    const bool isRunning = watch.timerAt > now || !watch.timer.IsExpired();
    if (!isRunning || moment < watch.timerAt)
    {
        watch.timer.Cancel();
        watch.timer = Simulator::Schedule(wait, &FailureDetectorBank::OnTimer, this, index);
        watch.timerAt = moment;
    }
}

/**
 * Has a suspicion wait for the messages that have come and are not read yet.
 * @return whether it does
 */
bool
FailureDetectorBank::ReadsFirst(std::size_t index, Basis basis)
{
    if (basis == Basis::ALL || m_cpu->GetBacklog() == 0)
    {
        return false;
    }
    if (!m_watches[index].reads)
    {
        m_watches[index].reads = true;
        m_cpu->Execute([this, index, life = m_life]() {
            if (m_up && life == m_life)
            {
                m_watches[index].reads = false;
                Revise(index, Basis::ALL);
            }
        });
    }
    return true;
}

/** Traces what is thought of a peer, if that is something else than before. */
void
FailureDetectorBank::Report(std::size_t index, Basis basis)
{
    Watch& watch = m_watches[index];
    const Kind& kind = *m_kinds[watch.kind];
    const bool gossips = kind.quorum > 0;
    const bool suspected = gossips ? m_gossip->Suspects(kind.place, watch.target) : watch.own;
    if (suspected == watch.suspected || (suspected && ReadsFirst(index, basis)))
    {
        return;
    }
    watch.suspected = suspected;
    watch.since = m_clock->Monotonic();
    const double level = LevelOf(watch);
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << kind.Label() << " at server "
                           << m_observer << (suspected ? " suspects" : " trusts") << " server "
                           << watch.target << " at level " << level);
    if (watch.kind == 0)
    {
        CountSuspected();
    }
    m_suspicionTrace(Simulator::Now(), m_observer, watch.target, kind.Label(), suspected, level);
    kind.Announce(watch.target, {suspected, level, std::nullopt, watch.since});
}

/** @return on the detector's own scale, the number of votes where it gossips; 0 while it is down */
double
FailureDetectorBank::LevelOf(const Watch& watch) const
{
    const Kind& kind = *m_kinds[watch.kind];
    if (!m_up)
    {
        return 0;
    }
    return kind.quorum > 0 ? m_gossip->CountVotes(kind.place, watch.target)
                           : watch.detector->Level(m_clock->Monotonic());
}

void
FailureDetectorBank::Report(const std::vector<detection::SuspicionGossip::Change>& changes)
{
    for (const detection::SuspicionGossip::Change& change : changes)
    {
        Report(FirstWatchOf(change.target) + m_gossiping[change.detector], Basis::PRESENT);
    }
}

void
FailureDetectorBank::OnTimer(std::size_t index)
{
    m_cpu->Execute([this, index, life = m_life]() {
        if (m_up && life == m_life)
        {
            Revise(index);
        }
    });
}

/** @return votes of a new life; null if nobody gossips */
std::unique_ptr<detection::SuspicionGossip>
FailureDetectorBank::StartGossip() const
{
    if (m_gossiping.empty())
    {
        return nullptr;
    }
    std::vector<uint32_t> quorums;
    quorums.reserve(m_gossiping.size());
    for (const std::size_t kind : m_gossiping)
    {
        quorums.push_back(m_kinds[kind]->quorum);
    }
    return std::make_unique<detection::SuspicionGossip>(
        m_targets,
        std::move(quorums),
        detection::SuspicionGossip::VOTE_LIFE_PERIODS * m_period);
}

/** Waits for votes to grow too old. A timer that runs fires early enough: all live equally long. */
void
FailureDetectorBank::AwaitExpiry()
{
    const std::optional<Nanos> deadline =
        m_expiry.IsExpired() ? m_gossip->Deadline() : std::nullopt;
    if (deadline)
    {
        m_expiry = Simulator::Schedule(m_clock->UntilMonotonic(*deadline),
                                       &FailureDetectorBank::OnExpiry,
                                       this);
    }
}

void
FailureDetectorBank::OnExpiry()
{
    // Whoever voted may have done so again meanwhile.
    m_cpu->ExecuteLast([this, life = m_life]() {
        if (m_up && life == m_life)
        {
            Report(m_gossip->Expire(m_clock->Monotonic()));
            AwaitExpiry();
        }
    });
}

/** @return index of a peer's first watch; their number if it is not watched */
std::size_t
FailureDetectorBank::FirstWatchOf(uint32_t target) const
{
    const auto it = std::ranges::lower_bound(m_targets, target);
    return it != m_targets.end() && *it == target
               ? static_cast<std::size_t>(it - m_targets.begin()) * m_kinds.size()
               : m_watches.size();
}

} // namespace ns3
