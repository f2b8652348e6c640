#include "swim-application.h"

#include "model/environment/host/nanos.h"
#include "swim-header.h"

#include "ns3/abort.h"
#include "ns3/host-network.h"
#include "ns3/log.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using detection::SwimCore;
using detection::SwimMessage;
using detection::SwimStatus;
using detection::SwimUpdate;

NS_LOG_COMPONENT_DEFINE("SwimApplication");
NS_OBJECT_ENSURE_REGISTERED(SwimApplication);

TypeId
SwimApplication::GetTypeId()
{
    constexpr uint32_t smallest = SwimHeader::SIZE + SwimHeader::STATEMENT_SIZE;
    constexpr uint32_t largest =
        SwimHeader::SIZE + SwimHeader::MAX_STATEMENTS * SwimHeader::STATEMENT_SIZE;
    static TypeId tid =
        TypeId("ns3::SwimApplication")
            .SetParent<DatagramProcess>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<SwimApplication>()
            .AddAttribute("Port",
                          "UDP port of the SWIM protocol, the same on all hosts",
                          UintegerValue(9002),
                          MakeUintegerAccessor(&SwimApplication::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("ProbeInterval",
                          "Protocol period: time from one probe to the next",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&SwimApplication::m_probeInterval),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("ProbeTimeout",
                          "Time without an answer after which others are asked to probe; below "
                          "ProbeInterval",
                          TimeValue(MilliSeconds(500)),
                          MakeTimeAccessor(&SwimApplication::m_probeTimeout),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("IndirectProbes",
                          "Members that are asked then; 0 for none",
                          UintegerValue(3),
                          MakeUintegerAccessor(&SwimApplication::m_indirectProbes),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("SuspicionMultiplier",
                          "Shortest suspicion timeout, in probe intervals, times log10 of the "
                          "members where that is above 1",
                          UintegerValue(4),
                          MakeUintegerAccessor(&SwimApplication::m_suspicionMultiplier),
                          MakeUintegerChecker<uint32_t>(1, 1000))
            .AddAttribute("SuspicionMaxMultiplier",
                          "Longest suspicion timeout, in shortest ones; 1 for no Lifeguard there",
                          UintegerValue(6),
                          MakeUintegerAccessor(&SwimApplication::m_suspicionMax),
                          MakeUintegerChecker<uint32_t>(1, 1000))
            .AddAttribute(
                "RetransmitMultiplier",
                "How often news are passed on, times log10 of the members + 1, rounded up",
                UintegerValue(4),
                MakeUintegerAccessor(&SwimApplication::m_retransmit),
                MakeUintegerChecker<uint32_t>(1, 1000))
            .AddAttribute("MaxLocalHealth",
                          "Highest local health multiplier; 0 for no self-awareness",
                          UintegerValue(8),
                          MakeUintegerAccessor(&SwimApplication::m_maxLocalHealth),
                          MakeUintegerChecker<uint32_t>(0, 1000))
            .AddAttribute("MaxMessageSize",
                          "Bytes of a message with its news, without the headers of UDP and IP",
                          UintegerValue(1400),
                          MakeUintegerAccessor(&SwimApplication::m_maxMessageSize),
                          MakeUintegerChecker<uint32_t>(smallest, largest))
            .AddTraceSource(
                "SuspectedPeers",
                "The number of members that are suspected or dead; 0 while the process is down",
                MakeTraceSourceAccessor(&SwimApplication::m_suspectedPeers),
                "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("Suspicion",
                            "A member is suspected, declared dead, or trusted again",
                            MakeTraceSourceAccessor(&SwimApplication::m_suspicionTrace),
                            "ns3::FailureDetectorBank::SuspicionCallback")
            .AddTraceSource("Tx",
                            "A message was sent",
                            MakeTraceSourceAccessor(&SwimApplication::m_txTrace),
                            "ns3::SwimApplication::TxCallback");
    return tid;
}

SwimApplication::SwimApplication()
    : SuspicionSource("swim")
{
}

SwimApplication::~SwimApplication() = default;

void
SwimApplication::SetMembers(uint32_t self, std::vector<uint32_t> others)
{
    m_self = self;
    m_others = std::move(others);
    MakeConfig().Validate();
}

const SwimCore*
SwimApplication::GetCore() const
{
    return m_core.get();
}

detection::Opinion
SwimApplication::OpinionOf(uint32_t member) const
{
    const auto known = m_reported.find(member);
    if (known == m_reported.end())
    {
        return {};
    }
    const auto& [status, since] = known->second;
    return {status != SwimStatus::ALIVE, static_cast<double>(status), std::nullopt, since};
}

detection::SwimConfig
SwimApplication::MakeConfig() const
{
    detection::SwimConfig config;
    config.self = m_self;
    config.others = m_others;
    config.probeInterval = ToNanos(m_probeInterval);
    config.probeTimeout = ToNanos(m_probeTimeout);
    config.indirectProbes = m_indirectProbes;
    config.suspicionMultiplier = m_suspicionMultiplier;
    config.suspicionMaxMultiplier = m_suspicionMax;
    config.retransmitMultiplier = m_retransmit;
    config.maxLocalHealth = m_maxLocalHealth;
    config.maxStatements = (m_maxMessageSize - SwimHeader::SIZE) / SwimHeader::STATEMENT_SIZE;
    return config;
}

void
SwimApplication::Begin()
{
    NS_LOG_FUNCTION(this);
    NS_ABORT_MSG_IF(m_self != GetHostId(),
                    "SwimApplication got its members for host " << m_self << " and runs on host "
                                                                << GetHostId());
    const Time phase = Seconds(m_random->GetValue(0, m_probeInterval.GetSeconds()));
    m_core = std::make_shared<SwimCore>(
        MakeConfig(),
        [random = m_random] { return random->GetValue(0, 1); },
        m_clock->Monotonic() + ToNanos(phase));
    for (const uint32_t member : m_others)
    {
        Report(member, SwimStatus::ALIVE);
    }
    ArrangeTimer();
}

void
SwimApplication::End()
{
    NS_LOG_FUNCTION(this);
    m_timer.Cancel();
    m_tickWaits = false;
    m_core = nullptr;
    m_suspectedPeers = 0;
}

void
SwimApplication::ReceiveFrom(Ptr<const Packet> packet, const Address& source)
{
    const std::optional<SwimMessage> message = SwimHeader::Parse(packet);
    if (!message)
    {
        Drop("no SWIM message");
        return;
    }
    if (!IsFrom(message->sender, source))
    {
        return;
    }
    if (message->type == SwimMessage::Type::PING && message->subject != m_self)
    {
        Drop("ping for another member");
        return;
    }
    const std::shared_ptr<SwimCore> core = m_core;
    CarryOut(core, core->Receive(m_clock->Monotonic(), *message));
}

void
SwimApplication::OnTimer()
{
    m_tickWaits = true;
    Execute([this] {
        m_tickWaits = false;
        const std::shared_ptr<SwimCore> core = m_core;
        CarryOut(core, core->Tick(m_clock->Monotonic()));
    });
}

void
SwimApplication::CarryOut(const std::shared_ptr<SwimCore>& core, const SwimUpdate& update)
{
    // Whoever listens may let the process die.
    for (std::size_t i = 0; i < update.changes.size() && core == m_core; ++i)
    {
        Report(update.changes[i].member, update.changes[i].status);
    }
    for (std::size_t i = 0; i < update.messages.size() && core == m_core; ++i)
    {
        Transmit(update.messages[i]);
    }
    if (core == m_core)
    {
        ArrangeTimer();
    }
}

void
SwimApplication::Transmit(const SwimUpdate::Send& send)
{
    Ptr<Packet> packet = Create<Packet>();
    packet->AddHeader(SwimHeader(send.message));
    const uint32_t bytes = SendTo(packet, m_network->SocketAddressOf(send.to, m_port));
    m_txTrace(m_self, send.to, bytes);
}

void
SwimApplication::Report(uint32_t member, SwimStatus status)
{
    Reported& reported = m_reported[member];
    if (status == reported.status)
    {
        return;
    }
    const bool suspected = status != SwimStatus::ALIVE;
    if (suspected != (reported.status != SwimStatus::ALIVE))
    {
        reported.since = m_clock->Monotonic();
    }
    reported.status = status;
    m_suspectedPeers =
        static_cast<uint32_t>(std::ranges::count_if(m_reported, [](const auto& each) {
            return each.second.status != SwimStatus::ALIVE;
        }));
    const detection::Opinion opinion = OpinionOf(member);
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << Label() << " at server "
                           << m_self
                           << (status == SwimStatus::ALIVE     ? " trusts"
                               : status == SwimStatus::SUSPECT ? " suspects"
                                                               : " declares dead")
                           << " server " << member);
    m_suspicionTrace(Simulator::Now(), m_self, member, Label(), suspected, opinion.level);
    Announce(member, opinion);
}

void
SwimApplication::ArrangeTimer()
{
    if (m_tickWaits)
    {
        return;
    }
    // Deadlines mostly move back: the timer that is there may fire early and look again.
    const Time wait = m_clock->UntilMonotonic(m_core->Deadline());
    const Time moment = Simulator::Now() + wait;
    if (m_timer.IsExpired() || moment < m_timerAt)
    {
        m_timer.Cancel();
        m_timer = Simulator::Schedule(wait, &SwimApplication::OnTimer, this);
        m_timerAt = moment;
    }
}

} // namespace ns3
