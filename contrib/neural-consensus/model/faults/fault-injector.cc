#include "fault-injector.h"

#include "active-fault.h"
#include "fault-kind.h"
#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "model/environment/host/warm-up-end.h"

#include "ns3/abort.h"
#include "ns3/consensus-server.h"
#include "ns3/double.h"
#include "ns3/event-id.h"
#include "ns3/log.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <iostream>
#include <stdexcept>
#include <utility>

namespace ns3
{

using namespace faults;

NS_LOG_COMPONENT_DEFINE("FaultInjector");
NS_OBJECT_ENSURE_REGISTERED(FaultInjector);

namespace
{

void
LogFault(const FaultRecord& fault, const char* what)
{
    NS_LOG_INFO("At time " << Simulator::Now().As(Time::S) << " " << FaultKindName(fault.kind)
                           << (fault.node == 0 ? " of links " : " of server ") << fault.target
                           << " " << what << (fault.detail.empty() ? "" : ": " + fault.detail));
}

} // namespace

/** One fault of the plan and where it stands. */
struct FaultInjector::Planned
{
    FaultSpec spec;
    Ptr<UniformRandomVariable> random;     //!< what this fault draws
    EventId next;                          //!< its start, then its end
    std::unique_ptr<ActiveFault> active;   //!< from its start on
    std::size_t record{0};                 //!< row in the log's faults, unless it is composite
    std::string cause;                     //!< of a failure that the program has reported
    std::optional<double> timeCompression; //!< in place of the attribute
    std::optional<uint32_t> voters;        //!< likewise
};

TypeId
FaultInjector::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::FaultInjector")
            .SetParent<Object>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<FaultInjector>()
            .AddAttribute("StartJitter",
                          "Faults that aren't exact start up to this much later than planned, "
                          "uniformly: one heartbeat period",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&FaultInjector::m_startJitter),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("TimeCompression",
                          "How many times faster than in reality a resource runs out, if its fault "
                          "has no duration",
                          DoubleValue(DEFAULT_TIME_COMPRESSION),
                          MakeDoubleAccessor(&FaultInjector::m_timeCompression),
                          MakeDoubleChecker<double>(1e-3, 1e6))
            .AddAttribute("Voters",
                          "The servers that vote, of which minority-crash and cascade spare a "
                          "majority; 0 for all",
                          UintegerValue(0),
                          MakeUintegerAccessor(&FaultInjector::m_voters),
                          MakeUintegerChecker<uint32_t>())
            .AddTraceSource("FaultStart",
                            "A fault starts",
                            MakeTraceSourceAccessor(&FaultInjector::m_startTrace),
                            "ns3::FaultInjector::FaultCallback")
            .AddTraceSource("FaultEnd",
                            "A fault ends",
                            MakeTraceSourceAccessor(&FaultInjector::m_endTrace),
                            "ns3::FaultInjector::FaultCallback");
    return tid;
}

FaultInjector::FaultInjector()
    : m_site(std::make_unique<FaultSite>(
          FaultSite::Listener{[this](const FaultRecord& fault) {
                                  LogFault(fault, "starts");
                                  m_startTrace(fault);
                              },
                              [this](const FaultRecord& fault) {
                                  LogFault(fault, "ends");
                                  m_endTrace(fault);
                              },
                              [this](std::size_t key, uint32_t node) { OnCrash(key, node); }})),
      m_jitter(CreateObject<UniformRandomVariable>()),
      m_choice(CreateObject<UniformRandomVariable>())
{
}

FaultInjector::~FaultInjector() = default;

void
FaultInjector::DoDispose()
{
    NS_LOG_FUNCTION(this);
    for (const auto& fault : m_planned)
    {
        fault->next.Cancel();
    }
    for (const std::size_t index : std::exchange(m_waiting, {}))
    {
        std::cerr << "warning: no server became the leader, so "
                  << FormatFault(m_planned[index]->spec) << " never began" << std::endl;
    }
    m_running.clear();
    m_planned.clear();
    m_site->Dispose();
    Object::DoDispose();
}

void
FaultInjector::SetServers(const NodeContainer& servers)
{
    m_site->SetServers(servers);
}

void
FaultInjector::SetPlan(FaultPlan plan)
{
    NS_ABORT_MSG_IF(m_started, "a fault plan is changed after its start");
    m_plan = std::move(plan);
    m_planned.clear();
    for (const FaultSpec& spec : m_plan)
    {
        Plan(spec);
    }
}

void
FaultInjector::Plan(const FaultSpec& spec)
{
    const auto exists = [this](uint32_t id) { return id <= m_site->Size(); };
    const FaultParameters& p = spec.parameters;
    const bool good = exists(p.node.id) && std::ranges::all_of(p.to, exists) &&
                      std::ranges::all_of(p.cuts, [&](const Cut& cut) {
                          return exists(cut.from) && exists(cut.to);
                      });
    NS_ABORT_MSG_IF(!good, FormatFault(spec) << " names a server that doesn't exist");
    m_planned.push_back(std::make_unique<Planned>());
    m_planned.back()->spec = spec;
    m_planned.back()->random = CreateObject<UniformRandomVariable>();
}

void
FaultInjector::AddPlan(const FaultPlan& plan, int64_t stream, Ptr<const FaultInjector> settings)
{
    m_site->WatchStops();
    for (const FaultSpec& spec : plan)
    {
        m_plan.push_back(spec);
        Plan(spec);
        if (stream >= 0)
        {
            m_planned.back()->random->SetStream(stream++);
        }
        m_planned.back()->timeCompression = settings->m_timeCompression;
        m_planned.back()->voters = settings->m_voters;
        Schedule(m_planned.size() - 1, settings->m_startJitter);
    }
}

std::size_t
FaultInjector::ReportFailure(FaultKind kind, uint32_t server, const std::string& cause)
{
    // These are the same whether they are done once or twice.
    if (!Describe(kind).isUnreachable || Describe(kind).isComposite)
    {
        throw std::invalid_argument("reported failure " + FaultKindName(kind) +
                                    ": expected host-crash, process-crash, blackout or partition");
    }
    if (server == 0 || server > m_site->Size())
    {
        throw std::invalid_argument(
            Format("reported failure of server {}: expected 1 to {}", server, m_site->Size()));
    }
    FaultSpec spec{kind, FaultSite::Now(), std::nullopt, DefaultParameters(kind)};
    spec.parameters.node = {FaultTarget::Role::ID, server};
    Plan(spec);
    const std::size_t index = m_planned.size() - 1;
    m_planned[index]->cause = "cause=" + cause;
    // Not at once: the caller may be a trace source of the very device that is to fall silent.
    m_planned[index]->next = Simulator::ScheduleNow(&FaultInjector::Begin, this, index);
    return index;
}

void
FaultInjector::ReportRecovery(std::size_t failure)
{
    NS_ABORT_MSG_IF(failure >= m_planned.size(), "failure " << failure << " was not reported");
    Simulator::ScheduleNow(&FaultInjector::End, this, failure);
}

const FaultPlan&
FaultInjector::GetPlan() const
{
    return m_plan;
}

int64_t
FaultInjector::AssignStreams(int64_t stream)
{
    const int64_t first = stream;
    m_jitter->SetStream(stream++);
    m_choice->SetStream(stream++);
    for (const auto& fault : m_planned)
    {
        fault->random->SetStream(stream++);
    }
    return stream - first;
}

void
FaultInjector::Start()
{
    NS_LOG_FUNCTION(this);
    NS_ABORT_MSG_IF(m_started, "a fault plan is started twice");
    m_started = true;
    for (std::size_t i = 0; i < m_planned.size(); ++i)
    {
        Schedule(i, m_startJitter);
    }
}

void
FaultInjector::Schedule(std::size_t index, Time startJitter)
{
    Planned& fault = *m_planned[index];
    // Drawn for exact ones too, so that the others' jitter doesn't depend on them.
    const double jitter = m_jitter->GetValue(0, startJitter.GetDouble());
    Time start = ToTime(fault.spec.start);
    if (!fault.spec.parameters.exact)
    {
        start += Time(static_cast<int64_t>(jitter));
    }
    // A warm-up is known only when the simulation runs.
    fault.next =
        Simulator::Schedule(std::max(start - Simulator::Now(), Time(0)), [this, index, start] {
            const Time left = WarmUpEnd() + start - Simulator::Now();
            if (left.IsStrictlyPositive())
            {
                m_planned[index]->next =
                    Simulator::Schedule(left, &FaultInjector::Begin, this, index);
            }
            else
            {
                Begin(index);
            }
        });
}

const FaultLog&
FaultInjector::GetLog() const
{
    return m_site->Log();
}

uint32_t
FaultInjector::Leader() const
{
    uint32_t leader = 0;
    uint64_t latest = 0;
    for (const uint32_t id : m_site->Live())
    {
        const Ptr<ConsensusServer> server = m_site->Host(id).GetServer();
        const ConsensusProgress progress = server ? server->Progress() : ConsensusProgress{};
        if (progress.coordinator && (leader == 0 || progress.attempt > latest))
        {
            leader = id;
            latest = progress.attempt;
        }
    }
    return leader;
}

/** @return the server, or 0 for a leader while there is none */
uint32_t
FaultInjector::Resolve(const FaultTarget& target)
{
    if (target.role == FaultTarget::Role::ID)
    {
        return target.id;
    }
    // One draw for each role, so that targets of later faults don't depend on who leads.
    const double draw = m_choice->GetValue(0, 1);
    if (target.role == FaultTarget::Role::LEADER)
    {
        return Leader();
    }
    std::vector<uint32_t> live = m_site->Live();
    if (target.role == FaultTarget::Role::FOLLOWER && live.size() > 1)
    {
        live.erase(std::remove(live.begin(), live.end(), Leader()), live.end());
    }
    const auto count = static_cast<double>(live.empty() ? m_site->Size() : live.size());
    const auto at = static_cast<std::size_t>(std::min(draw * count, count - 1));
    return live.empty() ? at + 1 : live[at];
}

void
FaultInjector::Begin(std::size_t index)
{
    NS_LOG_FUNCTION(this << index);
    const FaultSpec& spec = m_planned[index]->spec;
    if (IsComposite(spec.kind) || !spec.parameters.cuts.empty())
    {
        BeginAt(index, 0);
    }
    else if (const uint32_t node = Resolve(spec.parameters.node); node != 0)
    {
        BeginAt(index, node);
    }
    else
    {
        WatchElections();
        m_waiting.push_back(index);
    }
}

void
FaultInjector::WatchElections()
{
    if (std::exchange(m_watchesElections, true))
    {
        return;
    }
    const auto wake = [this](uint32_t, const ConsensusStanding& standing) {
        if (!standing.coordinator)
        {
            return;
        }
        // Not at once, since the new leader is in the middle of a step.
        for (const std::size_t index : std::exchange(m_waiting, {}))
        {
            m_planned[index]->next =
                Simulator::ScheduleNow(&FaultInjector::BeginAtLeader, this, index);
        }
    };
    for (uint32_t id = 1; id <= m_site->Size(); ++id)
    {
        if (const Ptr<ConsensusServer> server = m_site->Host(id).GetServer())
        {
            server->TraceConnectWithoutContext(
                "Standing",
                Callback<void, uint32_t, const ConsensusStanding&>(wake));
        }
    }
}

/** Another fault that has waited may already have crashed the new leader. */
void
FaultInjector::BeginAtLeader(std::size_t index)
{
    if (const uint32_t leader = Leader(); leader != 0)
    {
        BeginAt(index, leader);
    }
    else
    {
        m_waiting.push_back(index);
    }
}

void
FaultInjector::BeginAt(std::size_t index, uint32_t node)
{
    Planned& fault = *m_planned[index];
    const FaultSpec& spec = fault.spec;
    const KindDescription& kind = Describe(spec.kind);
    const double compression = fault.timeCompression.value_or(m_timeCompression);
    FaultScene scene{*m_site, spec, index, node, 0, fault.random, compression, {}};
    scene.finish = [this, index] { End(index); };
    const uint32_t voters = fault.voters.value_or(m_voters);
    scene.voters = voters > 0 ? voters : m_site->Size();
    m_running.insert(index);
    if (!kind.isComposite)
    {
        const FaultParameters& p = spec.parameters;
        const bool isLink = !p.cuts.empty();
        fault.record = m_site->OpenRecord(
            {{},
             spec.kind,
             isLink ? FormatCuts(p.cuts) : std::to_string(scene.node),
             fault.cause.empty() ? FormatParameters(spec) : fault.cause,
             scene.node,
             isLink           ? p.cuts
             : kind.cutsLinks ? CutsAround(scene.node, p.direction, m_site->Size())
                              : std::vector<Cut>()});
        scene.record = fault.record;
    }
    fault.active = kind.make(scene);
    fault.active->Begin();
    if (spec.duration && !kind.latestEnd) // which ends by itself
    {
        fault.next = Simulator::Schedule(ToTime(*spec.duration), &FaultInjector::End, this, index);
    }
}

void
FaultInjector::End(std::size_t index)
{
    NS_LOG_FUNCTION(this << index);
    Planned& fault = *m_planned[index];
    if (m_running.erase(index) == 0)
    {
        return;
    }
    fault.active->End();
    if (!Describe(fault.spec.kind).isComposite)
    {
        m_site->CloseRecord(fault.record);
    }
}

void
FaultInjector::OnCrash(std::size_t key, uint32_t node)
{
    for (const std::size_t i : std::set(m_running)) // a copy, since faults may end
    {
        if (i != key && m_running.contains(i))
        {
            m_planned[i]->active->OnCrash(node);
        }
    }
}

} // namespace ns3
