#include "tendermint-cluster.h"

#include "safety-check.h"
#include "scenario-streams.h"

#include "ns3/boolean.h"
#include "ns3/tendermint-helper.h"
#include "ns3/uinteger.h"

namespace ns3
{

TendermintCluster::TendermintCluster(const ScenarioOptions& options,
                                     const ConsensusTopology& topology)
    : m_options(options)
{
    TendermintHelper tendermint;
    tendermint.SetAttribute("SocketFactory", SocketFactoryOf(options));
    tendermint.SetAttribute("Evidence", BooleanValue(options.evidence));
    tendermint.SetPowers(options.powers);
    if (options.blockSize)
    {
        tendermint.SetAttribute("BlockSize", UintegerValue(*options.blockSize));
    }
    if (options.commitDelay)
    {
        tendermint.SetAttribute("CommitDelay", TimeValue(*options.commitDelay));
    }
    m_servers = tendermint.Install(topology.Servers());
    TendermintHelper::AssignStreams(m_servers, PROTOCOL_STREAMS);
    InstallClients(options, topology);
    m_servers.Start(topology.WarmUp());
}

TendermintCluster::TendermintCluster(const ScenarioOptions& options)
    : m_options(options)
{
}

ProtocolTraits
TendermintCluster::Traits()
{
    ProtocolTraits traits;
    traits.name = traits.summaryKey = "tendermint";
    traits.title = "Tendermint";
    traits.kind = ProtocolTraits::Kind::CHAIN;
    traits.serverType = TendermintApplication::GetTypeId().GetName();
    traits.options = {"block-size",
                      "check-invariants",
                      "commit-delay",
                      "powers",
                      "raft-trace",
                      "replication-trace"};
    traits.traceFile = "tendermint-trace.ndjson";
    traits.signs = true;
    return traits;
}

void
TendermintCluster::Describe(Ptr<Application> server, ScenarioOptions& options)
{
    BooleanValue evidence;
    server->GetAttribute("Evidence", evidence);
    options.evidence = evidence.Get();
    for (const auto& validator : DynamicCast<TendermintApplication>(server)->GetValidators())
    {
        options.powers.push_back(validator.power);
    }
}

void
TendermintCluster::Watch()
{
    if (m_options.checkInvariants)
    {
        m_invariants = std::make_unique<TendermintInvariantWatch>();
    }
    if (m_options.Writes("tendermint-trace.ndjson"))
    {
        m_trace = std::make_unique<TendermintTrace>(m_options.out + "/tendermint-trace.ndjson");
    }
    for (auto at = m_servers.Begin(); at != m_servers.End(); ++at)
    {
        auto validator = DynamicCast<TendermintApplication>(*at);
        if (m_trace)
        {
            m_trace->Watch(validator);
        }
        if (m_invariants)
        {
            m_invariants->Watch(validator);
        }
    }
}

void
TendermintCluster::WatchSafety(SafetyCheck& check)
{
    const auto onDecision = [&check](uint32_t server, const tendermint::Commit& commit) {
        check.OnCommit(server, "block", commit.height, std::to_string(commit.value));
    };
    for (auto server = m_servers.Begin(); server != m_servers.End(); ++server)
    {
        (*server)->TraceConnectWithoutContext(
            "Decision",
            Callback<void, uint32_t, const tendermint::Commit&>(onDecision));
    }
}

void
TendermintCluster::Commit()
{
    if (m_trace)
    {
        m_trace->Commit();
    }
}

} // namespace ns3
