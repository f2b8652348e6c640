#include "tendermint-network.h"

#include "model/consensus/tendermint/tendermint-wal.h"

#include <algorithm>
#include <utility>

namespace ns3::tendermint::test
{

namespace
{

/** @return the message as a validator takes it in, with its application's judgement */
decltype(Event::what)
ToHappening(const Message& message)
{
    if (const auto* vote = std::get_if<Vote>(&message))
    {
        return *vote;
    }
    const auto& proposal = std::get<Proposal>(message);
    return ReceiveProposal{proposal, Network::IsValid(proposal.value)};
}

} // namespace

Network::Network(const std::vector<Config>& configs, World world, uint64_t seed)
    : m_nodes(configs.size()),
      m_world(world),
      m_dice(seed),
      m_checker(ValidatorSet(configs.front().validators))
{
    for (Node node = 0; node < configs.size(); ++node)
    {
        m_nodes[node].config = configs[node];
        m_nodes[node].correct =
            std::count_if(configs.begin(), configs.end(), [&](const Config& config) {
                return config.id == configs[node].id;
            }) == 1;
    }
}

void
Network::Start()
{
    for (Node node = 0; node < m_nodes.size(); ++node)
    {
        Restart(node);
    }
}

void
Network::RunUntil(TimePoint end)
{
    while (!m_due.empty() && m_due.top().at <= end)
    {
        const Due due = m_due.top();
        m_due.pop();
        m_now = due.at;
        Happen(due);
    }
    m_now = end;
}

void
Network::RunFor(Duration span)
{
    RunUntil(m_now + span);
}

void
Network::At(TimePoint at, Node node, Due::Kind kind, Happening what)
{
    m_due.push({at, m_scheduled++, node, m_nodes[node].life, kind, std::move(what)});
}

void
Network::Happen(const Due& due)
{
    Machine& machine = m_nodes[due.node];
    if (due.kind == Due::Kind::ARRIVAL)
    {
        if (machine.core)
        {
            Hear(due.node, due.what);
            Feed(due.node, due.what);
        }
        return;
    }
    if (due.life != machine.life)
    {
        return;
    }
    switch (due.kind)
    {
    case Due::Kind::TICK:
        if (due.at == machine.wake)
        {
            machine.wake = NEVER;
            Feed(due.node, Tick{});
        }
        break;
    case Due::Kind::WRITTEN:
        FinishWrite(due.node);
        break;
    case Due::Kind::CRASH:
        if (m_world.crash > 0)
        {
            Crash(due.node);
        }
        break;
    case Due::Kind::RELAY:
        Relay(due.node);
        break;
    case Due::Kind::ARRIVAL:
        break;
    }
}

void
Network::Hear(Node node, const Happening& what) const
{
    if (const auto* vote = std::get_if<Vote>(&what); vote && onReceive)
    {
        onReceive(node, *vote);
    }
    if (const auto* received = std::get_if<ReceiveProposal>(&what); received && onReceive)
    {
        onReceive(node, received->proposal);
    }
}

void
Network::Feed(Node node, const Happening& what)
{
    Machine& machine = m_nodes[node];
    const Update& update = machine.core->Step({machine.clock.Read(m_now), what});
    ++m_tally.steps;
    m_tally.rejections += update.rejections.size();
    for (const Transition& transition : update.transitions)
    {
        m_tally.rounds += transition.step == RoundStep::PROPOSE && transition.round > 0 ? 1 : 0;
        if (m_keepTranscript)
        {
            m_transcript.push_back(std::to_string(m_now / std::chrono::milliseconds(1)) +
                                   " ms, node " + std::to_string(node) + ": height " +
                                   std::to_string(transition.height) + ", round " +
                                   std::to_string(transition.round) + ", " +
                                   StepName(transition.step) + ": " + transition.reason);
        }
    }
    if (machine.correct)
    {
        m_checker.AfterStep(*machine.core, update);
    }
    if (!update.records.empty() || !update.messages.empty())
    {
        machine.writes.push_back({update.records, update.messages});
        if (machine.writes.size() == 1)
        {
            StartWrite(node);
        }
    }
    if (update.decision)
    {
        ++m_tally.decisions;
        if (machine.correct && !IsValid(update.decision->value))
        {
            throw InvariantViolation("validity: a decision for a value that is not valid");
        }
        if (onDecision)
        {
            onDecision(node, *update.decision);
        }
    }
    machine.deadline = update.deadline;
    ArmTick(node);
    if (update.valueWanted)
    {
        const ValueRequest request = *update.valueWanted;
        while (!IsValid(++m_values))
        {
        }
        Feed(node, ProposeValue{request.height, request.round, m_values});
    }
}

void
Network::ArmTick(Node node)
{
    Machine& machine = m_nodes[node];
    const TimePoint wake =
        machine.deadline == NEVER ? NEVER : std::max(m_now, machine.clock.When(machine.deadline));
    if (wake != machine.wake)
    {
        machine.wake = wake;
        if (wake != NEVER)
        {
            At(wake, node, Due::Kind::TICK);
        }
    }
}

void
Network::StartWrite(Node node)
{
    const auto most = static_cast<uint64_t>(m_world.writeMax.count());
    const Duration span(m_dice.Below(most + 1));
    if (m_world.crash > 0 && m_dice.Share() < m_world.crash / 2 && m_nodes[node].correct)
    {
        At(m_now + span / 2, node, Due::Kind::CRASH);
    }
    At(m_now + span, node, Due::Kind::WRITTEN);
}

void
Network::FinishWrite(Node node)
{
    Machine& machine = m_nodes[node];
    Write write = std::move(machine.writes.front());
    machine.writes.pop_front();
    for (const Record& record : write.records)
    {
        ApplyRecord(machine.disk, record);
    }
    if (!machine.writes.empty())
    {
        StartWrite(node);
    }
    for (Message& message : write.messages)
    {
        message = Signed(message);
        if (machine.correct)
        {
            m_checker.AfterSend(message);
            const auto* vote = std::get_if<Vote>(&message);
            if (vote && vote->value != NIL && !IsValid(vote->value))
            {
                throw InvariantViolation("validity: a vote for a value that is not valid");
            }
        }
        if (onSend)
        {
            onSend(node, message);
        }
        const bool crashes =
            m_world.crash > 0 && m_dice.Share() < m_world.crash / 2 && machine.correct;
        for (Node to = 0; to < m_nodes.size(); ++to)
        {
            if (crashes && m_dice.OnceIn(m_nodes.size()))
            {
                Crash(node);
                return;
            }
            if (to != node)
            {
                ++m_tally.broadcast;
                Send(node, to, message);
            }
        }
    }
    for (const Message& message : write.messages)
    {
        Feed(node, ToHappening(message));
    }
}

Message
Network::Signed(const Message& message) const
{
    if (!sign)
    {
        return message;
    }
    const Signature signature = sign(message);
    Message result = message;
    std::visit([&](auto& m) { m.signature = signature; }, result);
    return result;
}

void
Network::Send(Node from, Node to, const Message& message)
{
    if (!m_filter || m_filter(from, to, message))
    {
        Transmit(to, ToHappening(message));
    }
}

void
Network::Transmit(Node to, const Happening& what)
{
    if (m_world.drop > 0 && m_dice.Share() < m_world.drop)
    {
        ++m_tally.lost;
        return;
    }
    const auto spread = static_cast<uint64_t>((m_world.delayMax - m_world.delayMin).count());
    const bool twice = m_world.duplicate > 0 && m_dice.Share() < m_world.duplicate;
    for (int copy = 0; copy < (twice ? 2 : 1); ++copy)
    {
        const Duration delay =
            m_world.delayMin + Duration(spread > 0 ? m_dice.Below(spread + 1) : 0);
        At(m_now + delay, to, Due::Kind::ARRIVAL, what);
    }
}

void
Network::Crash(Node node)
{
    Machine& machine = m_nodes[node];
    if (!machine.core)
    {
        return;
    }
    if (!machine.writes.empty())
    {
        std::string bytes;
        for (const Record& record : machine.writes.front().records)
        {
            AppendRecord(record, bytes);
        }
        const std::size_t reached = m_dice.Below(bytes.size() + 1);
        m_tally.tornWrites += reached > 0 && reached < bytes.size() ? 1 : 0;
        RecoverRecords(std::string_view(bytes).substr(0, reached), machine.disk);
    }
    machine.writes.clear();
    machine.core.reset();
    machine.deadline = NEVER;
    machine.wake = NEVER;
    ++machine.life;
    ++m_tally.crashes;
}

void
Network::Restart(Node node)
{
    Machine& machine = m_nodes[node];
    machine.core = std::make_unique<TendermintCore>(machine.config, machine.disk);
    if (machine.correct)
    {
        m_checker.AfterRestart(*machine.core, machine.disk);
    }
    if (m_world.relayInterval > Duration::zero())
    {
        At(m_now + m_world.relayInterval, node, Due::Kind::RELAY);
    }
    machine.deadline = machine.clock.Read(m_now);
    ArmTick(node);
}

void
Network::StartRelaying()
{
    for (Node node = 0; node < m_nodes.size(); ++node)
    {
        At(m_now + m_world.relayInterval, node, Due::Kind::RELAY);
    }
}

void
Network::SetClockRate(Node node, double rate)
{
    m_nodes[node].clock.SetRate(m_now, rate);
    ArmTick(node);
}

void
Network::JumpClock(Node node, Duration by)
{
    m_nodes[node].clock.Jump(m_now, by);
    ArmTick(node);
}

void
Network::Inject(Node from, Node to, const Message& message)
{
    Send(from, to, Signed(message));
}

bool
Network::IsValid(ValueId value)
{
    return value % 7 != 0;
}

void
Network::KeepTranscript(bool keep)
{
    m_keepTranscript = keep;
}

const std::vector<std::string>&
Network::GetTranscript() const
{
    return m_transcript;
}

World&
Network::GetWorld()
{
    return m_world;
}

TimePoint
Network::GetNow() const
{
    return m_now;
}

void
Network::SetFilter(Filter filter)
{
    m_filter = std::move(filter);
}

bool
Network::IsUp(Node node) const
{
    return m_nodes[node].core != nullptr;
}

std::size_t
Network::GetSize() const
{
    return m_nodes.size();
}

const TendermintCore&
Network::GetCore(Node node) const
{
    return *m_nodes[node].core;
}

const DurableState&
Network::GetDisk(Node node) const
{
    return m_nodes[node].disk;
}

const InvariantChecker&
Network::GetChecker() const
{
    return m_checker;
}

const NetworkTally&
Network::GetTally() const
{
    return m_tally;
}

} // namespace ns3::tendermint::test
