#include "raft-cluster.h"

#include "safety-check.h"
#include "scenario-streams.h"

#include "ns3/boolean.h"
#include "ns3/raft-helper.h"
#include "ns3/string.h"

namespace ns3
{

RaftCluster::RaftCluster(const ScenarioOptions& options, const ConsensusTopology& topology)
    : m_options(options)
{
    RaftHelper raft;
    raft.SetServerAttribute("SocketFactory", SocketFactoryOf(options));
    if (options.evidence)
    {
        raft.EnableEvidence();
    }
    if (options.actOn)
    {
        raft.SetPolicy(options.actOn->policy);
    }
    m_servers = raft.InstallServers(topology.Servers(), options.voters.value_or(0));
    RaftHelper::AssignStreams(m_servers, PROTOCOL_STREAMS);
    InstallClients(options, topology);
    std::vector<RaftOperation> operations = options.operations;
    for (RaftOperation& operation : operations)
    {
        operation.start += options.warmUp;
    }
    m_operator = std::make_unique<RaftOperator>(m_servers, operations);
    m_servers.Start(topology.WarmUp());
}

RaftCluster::RaftCluster(const ScenarioOptions& options)
    : m_options(options)
{
}

ProtocolTraits
RaftCluster::Traits()
{
    ProtocolTraits traits;
    traits.name = traits.summaryKey = "raft";
    traits.title = "Raft";
    traits.serverType = RaftApplication::GetTypeId().GetName();
    traits.options = {"act-on",
                      "check-invariants",
                      "election-timeout",
                      "operation",
                      "raft-trace",
                      "replication-trace",
                      "voters"};
    traits.traceFile = "raft-trace.ndjson";
    traits.signs = true;
    traits.takesAdvice = true;
    return traits;
}

void
RaftCluster::Describe(Ptr<Application> server, ScenarioOptions& options)
{
    const auto raft = DynamicCast<RaftApplication>(server);
    options.voters = raft->GetServers().size();
    options.evidence = raft->HasIdentity();
}

void
RaftCluster::Watch()
{
    if (m_options.checkInvariants)
    {
        m_invariants = std::make_unique<RaftInvariantWatch>();
    }
    if (m_options.Writes("raft-trace.ndjson"))
    {
        m_trace = std::make_unique<RaftTrace>(m_options.out + "/raft-trace.ndjson");
    }
    for (auto at = m_servers.Begin(); at != m_servers.End(); ++at)
    {
        auto server = DynamicCast<RaftApplication>(*at);
        m_removed.Watch(server);
        if (m_trace)
        {
            server->SetAttribute("TagMessages", BooleanValue(true));
            m_trace->Watch(server);
        }
        if (m_invariants)
        {
            m_invariants->Watch(server);
        }
    }
}

void
RaftCluster::WatchSafety(SafetyCheck& check)
{
    const auto onApply = [&check](uint32_t server, const raft::Applied& applied) {
        const raft::Payload& command = applied.entry.command;
        check.OnCommit(server, "entry", applied.index, command ? *command : std::string_view());
    };
    for (auto server = m_servers.Begin(); server != m_servers.End(); ++server)
    {
        (*server)->TraceConnectWithoutContext(
            "Apply",
            Callback<void, uint32_t, const raft::Applied&>(onApply));
        StringValue readMode;
        (*server)->GetAttribute("ReadMode", readMode);
        if (readMode.Get() == "lease") // which needs right clocks, and a program may change any
        {
            check.Require();
        }
    }
}

void
RaftCluster::Commit()
{
    if (m_trace)
    {
        m_trace->Commit();
    }
}

void
RaftCluster::ActOn(uint32_t server, detection::SuspicionSource& detector)
{
    RaftHelper::Connect(DynamicCast<RaftApplication>(m_servers.Get(server - 1)), detector);
}

std::string
RaftCluster::ActsOn() const
{
    return DynamicCast<RaftApplication>(m_servers.Get(0))->GetDetectorLabel();
}

std::vector<std::string>
RaftCluster::Notes() const
{
    return m_removed.Notes();
}

ScenarioCluster::Operations
RaftCluster::GetOperations() const
{
    return m_operator ? m_operator->GetOperations() : Operations();
}

} // namespace ns3
