// A validator's life, the steps of its core, and what they ask for.

#include "tendermint-application.h"

#include "model/environment/host/nanos.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using namespace tendermint;

namespace
{

/** Over connections: the parts of the largest block leave at once, and votes behind them. */
constexpr uint32_t SEND_BUFFER = TendermintBlockBytes::MAX_BYTES + (1 << 20);

} // namespace

NS_LOG_COMPONENT_DEFINE("TendermintApplication");

TendermintApplication::TendermintApplication()
    : m_timer([this] { Feed(Tick{}); }),
      m_lookout([this] { LookForProgress(); })
{
}

TendermintApplication::~TendermintApplication() = default;

void
TendermintApplication::SetValidators(std::vector<Validator> validators)
{
    m_validators = std::move(validators);
}

const std::vector<Validator>&
TendermintApplication::GetValidators() const
{
    return m_validators;
}

bool
TendermintApplication::IsUp() const
{
    return m_core != nullptr;
}

const TendermintCore*
TendermintApplication::GetCore() const
{
    return m_core.get();
}

const TendermintDurable&
TendermintApplication::GetDurable() const
{
    return m_storage->GetDurable();
}

ConsensusProgress
TendermintApplication::Progress() const
{
    if (!m_core)
    {
        return {};
    }
    const Round round = m_core->GetRound();
    ConsensusProgress progress;
    progress.attempt = round + 1;
    progress.progress = 3 * std::max(round, 0) + static_cast<uint64_t>(m_core->GetStep());
    progress.durable = m_held.empty() ? progress.progress : m_durableProgress;
    progress.settled = m_core->GetDecidedHeight();
    progress.coordinator = round != NO_ROUND && m_core->GetProposer(round) == m_serverId;
    return progress;
}

bool
TendermintApplication::HandOver(uint32_t)
{
    return false;
}

void
TendermintApplication::SetInterceptors(
    const std::vector<std::shared_ptr<MessageInterceptor>>& interceptors)
{
    m_interceptors.Set(interceptors);
}

bool
TendermintApplication::IsIntercepted() const
{
    return !m_interceptors.IsEmpty();
}

void
TendermintApplication::DoDispose()
{
    NS_LOG_FUNCTION(this);
    m_timer.Cancel();
    m_lookout.Cancel();
    m_transport.reset();
    m_core.reset();
    m_interceptors.Set({});
    m_storage.reset();
    m_timer.SetNode(nullptr, nullptr);
    m_lookout.SetNode(nullptr, nullptr);
    ReplicaApplication::DoDispose();
}

void
TendermintApplication::StartApplication()
{
    NS_LOG_FUNCTION(this);
    NS_ABORT_MSG_UNLESS(m_signer && m_keys, "validator without a key: call SetIdentity()");
    ReplicaApplication::StartApplication();
    m_timer.SetNode(m_clock, m_cpu);
    m_lookout.SetNode(m_clock, m_cpu);
    m_peers.clear();
    for (const Validator& validator : m_validators)
    {
        if (validator.id != m_serverId)
        {
            m_peers.push_back(validator.id);
        }
    }
    if (!m_storage)
    {
        m_storage = std::make_unique<TendermintStorage>(NodeDisk::Of(GetNode()));
    }
    Restart();
}

Config
TendermintApplication::MakeConfig() const
{
    Config config;
    config.id = m_serverId;
    config.validators = m_validators;
    config.proposeTimeout = ToNanos(m_proposeTimeout);
    config.prevoteTimeout = ToNanos(m_prevoteTimeout);
    config.precommitTimeout = ToNanos(m_precommitTimeout);
    config.timeoutIncrement = ToNanos(m_timeoutIncrement);
    config.commitDelay = ToNanos(m_commitDelay);
    config.skipNeedsQuorum = m_skipNeedsQuorum;
    return config;
}

void
TendermintApplication::Restart()
{
    NS_LOG_FUNCTION(this << m_serverId);
    if (m_core || !m_storage || IsStopped() || m_cpu->IsHalted())
    {
        return;
    }
    const TendermintDurable& durable = m_storage->GetDurable();
    m_core = std::make_unique<TendermintCore>(MakeConfig(), durable.core);
    if (m_evidence)
    {
        m_proofFinder.emplace(m_serverId, m_keys);
    }
    m_tally = PrecommitTally(m_core->GetDecidedHeight());
    ResetStore();
    m_applied = 0;
    for (const TendermintBlockPtr& block : durable.chain)
    {
        Apply(*block);
    }
    for (const auto& [value, block] : durable.blocks)
    {
        m_blocks.Keep(block, m_serverId);
        m_onDisk.insert(value);
    }
    const uint64_t life = ++m_life;
    m_storage->SetWritten([this, life](uint64_t ticket) {
        if (life == m_life)
        {
            m_writtenTicket = ticket;
            Release();
        }
    });
    Listen(SEND_BUFFER);
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " validator " << m_serverId
                           << " starts");
    m_lifeTrace(m_serverId, true);
    m_lookout.Arm(m_clock->Monotonic() + ToNanos(m_relayInterval));
    Feed(Tick{});
}

void
TendermintApplication::Crash()
{
    NS_LOG_FUNCTION(this << m_serverId);
    if (!m_core)
    {
        return;
    }
    if (IsBusy())
    {
        // Asked for by somebody who watches a trace source: die when the call is over.
        Simulator::ScheduleNow(&TendermintApplication::Crash, this);
        return;
    }
    ++m_life;
    m_timer.Cancel();
    m_lookout.Cancel();
    m_storage->Crash(m_random->GetValue());
    m_storage->SetWritten({});
    m_transport.reset();
    m_proofFinder.reset();
    m_core.reset();
    m_work.clear();
    m_held.clear();
    m_writtenTicket = m_lastTicket;
    m_blocks = TendermintBlockPool();
    m_onDisk.clear();
    m_mempool.Clear();
    m_waiting.clear();
    m_lastSeen.reset();
    m_standing = {};
    m_decided = {};
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " validator " << m_serverId
                           << " is down");
    m_lifeTrace(m_serverId, false);
}

void
TendermintApplication::Feed(Happening what)
{
    m_work.push_back(std::move(what));
    if (m_stepping)
    {
        return; // its own messages, and writes without latency
    }
    m_stepping = true;
    while (!m_work.empty())
    {
        const Event event{m_clock->Monotonic(), std::move(m_work.front())};
        m_work.pop_front();
        CarryOut(m_core->Step(event));
    }
    m_stepping = false;
}

void
TendermintApplication::CarryOut(const Update& update)
{
    m_stepTrace(*m_core, update);
    for (const Rejection& rejection : update.rejections)
    {
        m_rejectedTrace(m_serverId, rejection.reason);
    }
    for (const Transition& transition : update.transitions)
    {
        NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " validator " << m_serverId
                               << " is at " << StepName(transition.step) << " of height "
                               << transition.height << ", round " << transition.round << ": "
                               << transition.reason);
        m_tracedRound = static_cast<uint32_t>(transition.round);
        m_transitionTrace(m_serverId, transition);
        TellVotes(transition.height);
    }
    if (!update.transitions.empty())
    {
        TellStanding();
    }
    Persist(update);
    if (update.decision)
    {
        Decide(*update.decision);
    }
    if (update.valueWanted)
    {
        MakeBlock(*update.valueWanted);
    }
    m_timer.Arm(update.deadline);
}

/** Begins to wait for late votes for a decided height, and notes whose turns came to nothing. */
void
TendermintApplication::CountVotes(const Commit& commit)
{
    m_decided = {};
    if (m_isCatchingUp)
    {
        m_tally.Close(commit.height, commit.round); // a commit from others need not have all votes
        return;
    }
    for (const CommitSignature& each : commit.signatures)
    {
        m_tally.Count(PrecommitOf(commit, each));
    }
    m_decided.entry = commit.height;
    m_decidedIn = commit.round;
    for (Round round = 0; round < commit.round && m_core->GetHeight() == commit.height; ++round)
    {
        m_decided.missedTurns.push_back(m_core->GetProposer(round));
    }
}

/** Tells who voted for the last height, once the next one begins. */
void
TendermintApplication::TellVotes(Height next)
{
    if (m_decided.entry > 0 && next > m_decided.entry)
    {
        m_decided.voters = m_tally.Close(m_decided.entry, m_decidedIn);
        m_votesTrace(m_serverId, m_decided);
        m_decided = {};
    }
}

void
TendermintApplication::TellStanding()
{
    const ConsensusProgress progress = Progress();
    if (m_standing.attempt != progress.attempt || m_standing.coordinator != progress.coordinator)
    {
        m_standing = {progress.coordinator ? "proposer" : "validator",
                      progress.attempt,
                      progress.coordinator};
        m_standingTrace(m_serverId, m_standing);
    }
}

} // namespace ns3
