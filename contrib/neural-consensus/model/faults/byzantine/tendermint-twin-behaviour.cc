#include "tendermint-twin-behaviour.h"

#include "ns3/simulator.h"
#include "ns3/tendermint-application.h"

#include <utility>
#include <variant>

namespace ns3::faults
{

using namespace tendermint;

TendermintTwinBehaviour::TendermintTwinBehaviour(const FaultParameters& parameters,
                                                 ByzantineContext context)
    : ByzantineBehaviour(parameters, std::move(context), Aim::HALF),
      m_first(DynamicCast<TendermintApplication>(GetContext().server)),
      m_clock(NodeClock::Of(m_first->GetNode())),
      m_timer([this] { Step(Tick{}); })
{
    m_timer.SetNode(m_clock, NodeCpu::Of(m_first->GetNode()));
    m_first->TraceConnectWithoutContext("Life",
                                        MakeCallback(&TendermintTwinBehaviour::OnLife, this));
    OnLife(GetContext().self, m_first->IsUp());
}

TendermintTwinBehaviour::~TendermintTwinBehaviour()
{
    m_wake.Cancel();
    m_first->TraceDisconnectWithoutContext("Life",
                                           MakeCallback(&TendermintTwinBehaviour::OnLife, this));
}

void
TendermintTwinBehaviour::OnLife(uint32_t /* server */, bool up)
{
    m_timer.Cancel();
    m_wake.Cancel();
    m_work.clear();
    m_core.reset();
    if (up)
    {
        // Not from here: what it sends at once would pass by an interceptor that isn't in place.
        m_wake = Simulator::ScheduleNow(&TendermintTwinBehaviour::Wake, this);
    }
}

void
TendermintTwinBehaviour::Wake()
{
    if (!m_cloned)
    {
        const TendermintDurable& durable = m_first->GetDurable();
        m_durable = durable.core;
        for (const auto& [value, block] : durable.blocks)
        {
            m_blocks.Keep(block, GetContext().self);
        }
        m_cloned = true;
    }
    m_core = std::make_unique<TendermintCore>(m_first->GetCore()->GetConfig(), m_durable);
    Step(Tick{});
}

void
TendermintTwinBehaviour::Step(Happening happening)
{
    m_work.push_back(std::move(happening));
    if (m_stepping)
    {
        return;
    }
    m_stepping = true;
    while (!m_work.empty() && m_core)
    {
        const Event event{m_clock->Monotonic(), std::move(m_work.front())};
        m_work.pop_front();
        // A copy: somebody who watches what is sent may make the process die.
        const Update update = m_core->Step(event);
        CarryOut(update);
    }
    m_stepping = false;
}

void
TendermintTwinBehaviour::CarryOut(const Update& update)
{
    for (const Record& record : update.records)
    {
        ApplyRecord(m_durable, record); // before anything is sent
    }
    if (update.decision)
    {
        m_blocks.Forget(update.decision->height);
    }
    m_timer.Arm(update.deadline);
    if (update.valueWanted)
    {
        TendermintBlock block;
        block.height = update.valueWanted->height;
        block.round = update.valueWanted->round;
        block.maker = GetContext().self;
        block.commands = {"a second one's"}; // no command, so that nothing comes of it
        const auto bytes = std::make_shared<const TendermintBlockBytes>(block, 0);
        m_blocks.Keep(bytes, GetContext().self);
        m_work.emplace_back(ProposeValue{block.height, block.round, bytes->GetId()});
    }
    for (const Message& message : update.messages)
    {
        Say(message);
    }
}

void
TendermintTwinBehaviour::Say(Message message)
{
    m_first->Sign(message);
    if (const auto* vote = std::get_if<Vote>(&message))
    {
        m_work.emplace_back(*vote);
        Send(TendermintVotes{*vote});
        return;
    }
    const auto& proposal = std::get<Proposal>(message);
    m_work.emplace_back(ReceiveProposal{proposal, true});
    if (const TendermintBlockPtr block = m_blocks.Find(proposal.value))
    {
        for (const TendermintPart& part : CutBlock(*block, proposal))
        {
            Send(part);
        }
    }
}

void
TendermintTwinBehaviour::Send(const TendermintMessage& message)
{
    for (const uint32_t to : GetContext().members)
    {
        if (m_core && IsTarget(to))
        {
            m_first->SendPastInterceptor(to, message);
        }
    }
}

bool
TendermintTwinBehaviour::OnTendermintArrival(const TendermintMessage& message, uint32_t from)
{
    // Nobody here forges what is passed on; the first one refuses what is not signed.
    if (const auto* votes = m_core ? std::get_if<TendermintVotes>(&message) : nullptr)
    {
        for (const Vote& vote : *votes)
        {
            Step(vote);
        }
    }
    else if (const auto* part = m_core ? std::get_if<TendermintPart>(&message) : nullptr)
    {
        for (const auto& happening : m_blocks.Take(from, *part, m_core->GetDecidedHeight() + 1))
        {
            std::visit([this](const auto& what) { Step(what); }, happening);
        }
    }
    return true;
}

bool
TendermintTwinBehaviour::DeviateMessage(raft::Message& /* message */)
{
    return true;
}

bool
TendermintTwinBehaviour::DeviateTendermint(TendermintMessage& /* message */, uint32_t /* to */)
{
    return !m_core;
}

bool
TendermintTwinBehaviour::DeviateHeartbeat(HeartbeatHeader& /* header */, uint32_t /* to */)
{
    return true;
}

} // namespace ns3::faults
