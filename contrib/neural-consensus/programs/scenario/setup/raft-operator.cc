#include "raft-operator.h"

#include "model/codec/format.h"
#include "model/environment/host/nanos.h"
#include "programs/options/option-values.h"

#include "ns3/fault-spec.h"
#include "ns3/node-cpu.h"
#include "ns3/node.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <sstream>
#include <stdexcept>

namespace ns3
{

namespace
{

/** Pause before an operation is tried again, unless a server commits or takes another role. */
constexpr uint64_t PAUSE_MS = 100;

const std::pair<const char*, RaftOperation::Kind> NAMES[] = {
    {"add", RaftOperation::Kind::ADD},
    {"remove", RaftOperation::Kind::REMOVE},
    {"transfer", RaftOperation::Kind::TRANSFER}};

} // namespace

RaftOperation
ParseRaftOperation(const std::string& text, uint32_t servers)
{
    const char* expected = "add@TIME:node=ID, remove@TIME:node=ID or transfer@TIME[:node=ID]";
    const auto at = text.find('@');
    const auto colon = text.find(':');
    const std::string name = text.substr(0, at);
    const auto known = std::find_if(std::begin(NAMES), std::end(NAMES), [&](const auto& each) {
        return each.first == name;
    });
    if (at == std::string::npos || known == std::end(NAMES) || colon < at)
    {
        RefuseValue("operation", text, expected);
    }
    RaftOperation operation;
    operation.kind = known->second;
    operation.start = ReadTimeValue("operation", text.substr(at + 1, colon - at - 1));
    const std::string key = "node=";
    if (colon != std::string::npos)
    {
        if (text.compare(colon + 1, key.size(), key) != 0)
        {
            RefuseValue("operation", text, expected);
        }
        operation.server =
            ReadCountValue("operation", text.substr(colon + 1 + key.size()), 1, servers);
    }
    else if (operation.kind != RaftOperation::Kind::TRANSFER)
    {
        RefuseValue("operation", text, expected);
    }
    return operation;
}

std::string
ToString(const RaftOperation& operation)
{
    std::ostringstream text;
    for (const auto& [name, kind] : NAMES)
    {
        text << (kind == operation.kind ? name : "");
    }
    std::string start = faults::FormatSeconds(ToNanos(operation.start));
    start.erase(start.find_last_not_of('0') + 1); // all of them are decimals
    text << "@" << start << (start.back() == '.' ? "0s" : "s");
    if (operation.server != 0)
    {
        text << ":node=" << operation.server;
    }
    return text.str();
}

RaftOperator::RaftOperator(const ApplicationContainer& servers,
                           std::vector<RaftOperation> operations)
{
    for (auto at = servers.Begin(); at != servers.End(); ++at)
    {
        auto server = DynamicCast<RaftApplication>(*at);
        m_servers[server->GetServerId()] = server;
        if (!operations.empty())
        {
            server->TraceConnectWithoutContext(
                "Standing",
                Callback<void, uint32_t, const ConsensusStanding&>(
                    [this](uint32_t, const ConsensusStanding&) { LookAtOnce(); }));
            server->TraceConnectWithoutContext(
                "Commit",
                Callback<void, uint32_t, uint64_t>([this](uint32_t, uint64_t) { LookAtOnce(); }));
        }
    }
    std::ranges::stable_sort(operations,
                             [](const auto& a, const auto& b) { return a.start < b.start; });
    for (const auto& operation : operations)
    {
        m_operations.push_back({operation, std::nullopt, ""});
    }
    if (!m_operations.empty())
    {
        m_work =
            Simulator::Schedule(m_operations.front().operation.start, &RaftOperator::Work, this);
    }
}

RaftOperator::~RaftOperator()
{
    m_work.Cancel();
}

const std::vector<RaftOperationOutcome>&
RaftOperator::GetOperations() const
{
    return m_operations;
}

void
RaftOperator::LookAtOnce()
{
    if (m_next < m_operations.size() && m_operations[m_next].operation.start <= Simulator::Now())
    {
        m_work.Cancel();
        m_work = Simulator::ScheduleNow(&RaftOperator::Work, this);
    }
}

void
RaftOperator::Work()
{
    while (m_next < m_operations.size() && m_operations[m_next].operation.start <= Simulator::Now())
    {
        RaftOperationOutcome& outcome = m_operations[m_next];
        const Progress progress = Try(outcome);
        if (progress == Progress::UNDER_WAY)
        {
            break;
        }
        if (progress == Progress::DONE)
        {
            outcome.done = Simulator::Now();
        }
        m_handedOverBy = 0;
        ++m_next;
    }
    if (m_next < m_operations.size())
    {
        const Time wait = m_operations[m_next].operation.start - Simulator::Now();
        m_work = Simulator::Schedule(wait.IsStrictlyPositive() ? wait : MilliSeconds(PAUSE_MS),
                                     &RaftOperator::Work,
                                     this);
    }
}

RaftOperator::Progress
RaftOperator::Try(RaftOperationOutcome& outcome)
{
    Ptr<RaftApplication> leader;
    for (const auto& [id, server] : m_servers)
    {
        const raft::RaftCore* core = server->GetCore();
        const bool answers = core && !NodeCpu::Of(server->GetNode())->IsPaused();
        if (answers && core->GetRole() == raft::Role::LEADER &&
            (!leader || core->GetTerm() > leader->GetCore()->GetTerm()))
        {
            leader = server;
        }
    }
    if (!leader)
    {
        return Progress::UNDER_WAY;
    }
    return outcome.operation.kind == RaftOperation::Kind::TRANSFER
               ? TryTransfer(*leader, outcome)
               : TryMembership(*leader, outcome.operation);
}

RaftOperator::Progress
RaftOperator::TryMembership(RaftApplication& leader, const RaftOperation& operation) const
{
    using Kind = raft::ChangeMembership::Kind;
    const raft::RaftCore& core = *leader.GetCore();
    const raft::Membership& now = core.GetMembership();
    const bool adding = operation.kind == RaftOperation::Kind::ADD;
    if (adding ? now.IsVoter(operation.server) : !now.Contains(operation.server))
    {
        return core.GetMembershipIndex() <= core.GetCommitIndex() ? Progress::DONE
                                                                  : Progress::UNDER_WAY;
    }
    Kind kind = Kind::REMOVE;
    if (adding)
    {
        kind = now.IsLearner(operation.server) ? Kind::PROMOTE : Kind::ADD_LEARNER;
    }
    leader.ChangeMembership({kind, operation.server}); // refused or not, the next look will tell
    return Progress::UNDER_WAY;
}

RaftOperator::Progress
RaftOperator::TryTransfer(RaftApplication& leader, RaftOperationOutcome& outcome)
{
    const uint32_t target = outcome.operation.server;
    const raft::RaftCore& core = *leader.GetCore();
    const uint32_t id = leader.GetServerId();
    const bool moved = m_handedOverBy != 0 && core.GetTerm() > m_handedOverIn;
    if (id == target || (target == 0 && moved && id != m_handedOverBy))
    {
        leader.HandOver(id); // so it knows that it was chosen, even if it has led before
        return Progress::DONE;
    }
    if (moved)
    {
        outcome.failure = Format("server {} was elected instead", id);
        return Progress::GIVEN_UP;
    }
    if (core.IsTransferring())
    {
        return Progress::UNDER_WAY; // or another transfer, which has to end first
    }
    if (m_handedOverBy != 0)
    {
        outcome.failure = "no server took over within an election timeout";
        return Progress::GIVEN_UP;
    }
    if (!leader.HandOver(target))
    {
        outcome.failure = core.GetAdvice().GetOpinions().Suspects(target)
                              ? "the leader suspects server " + std::to_string(target)
                              : "there is no such voter besides the leader";
        return Progress::GIVEN_UP;
    }
    m_handedOverBy = id;
    m_handedOverIn = core.GetTerm();
    return Progress::UNDER_WAY;
}

} // namespace ns3
