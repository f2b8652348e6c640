#include "consensus-server.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(ConsensusServer);

TypeId
ConsensusServer::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::ConsensusServer")
            .SetParent<HostProcess>()
            .SetGroupName("NeuralConsensus")
            .AddTraceSource("Standing",
                            "The server's role, term or round has changed.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_standingTrace),
                            "ns3::ConsensusServer::StandingCallback")
            .AddTraceSource("Commit",
                            "The server's commit index has advanced.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_commitTrace),
                            "ns3::ConsensusServer::CommitCallback")
            .AddTraceSource("Life",
                            "The process started or died.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_lifeTrace),
                            "ns3::ConsensusServer::LifeCallback")
            .AddTraceSource("Malformed",
                            "A malformed message was dropped.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_malformedTrace),
                            "ns3::ConsensusServer::ComplaintCallback")
            .AddTraceSource("MessageSent",
                            "The server gave its transport a message for a server or client.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_messageSentTrace),
                            "ns3::ConsensusServer::TrafficCallback")
            .AddTraceSource("MessageReceived",
                            "A message arrived, and waits for the server's processor.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_messageReceivedTrace),
                            "ns3::ConsensusServer::TrafficCallback")
            .AddTraceSource("Tx",
                            "The packet of MessageSent.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_txPacketTrace),
                            "ns3::Packet::TracedCallback")
            .AddTraceSource("Rx",
                            "The packet of MessageReceived.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_rxPacketTrace),
                            "ns3::Packet::TracedCallback")
            .AddTraceSource("CommitIndex",
                            "The commit index, or Tendermint's last decided height; 0 from a crash "
                            "until the next commit.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_commitIndex),
                            "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("Votes",
                            "Tendermint only: the validator begins the next height, and knows "
                            "which validators voted at the last.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_votesTrace),
                            "ns3::ConsensusServer::VotesCallback")
            .AddTraceSource("VoteSeen",
                            "Tendermint only: the validator has cast a vote, or received one.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_voteSeenTrace),
                            "ns3::ConsensusServer::VoteSeenCallback")
            .AddTraceSource("Membership",
                            "Raft only: the server applies an entry that adds or removes a member; "
                            "after a restart, it may do so again.",
                            MakeTraceSourceAccessor(&ConsensusServer::m_membershipTrace),
                            "ns3::ConsensusServer::MembershipCallback");
    return tid;
}

ConsensusServer::ConsensusServer()
{
    m_commitTrace.ConnectWithoutContext(Callback<void, uint32_t, uint64_t>(
        [this](uint32_t, uint64_t settled) { m_commitIndex = static_cast<uint32_t>(settled); }));
    m_lifeTrace.ConnectWithoutContext(
        Callback<void, uint32_t, bool>([this](uint32_t, bool) { m_commitIndex = 0; }));
}

Ptr<ConsensusServer>
ConsensusServer::Of(Ptr<Node> node)
{
    return FindApplication<ConsensusServer>(node);
}

void
StopWithServer(Ptr<Node> node, Ptr<HostProcess> process)
{
    if (const Ptr<ConsensusServer> server = ConsensusServer::Of(node))
    {
        process->StartWith(server);
        server->TraceConnectWithoutContext("Stopped",
                                           MakeCallback(&HostProcess::Stop, PeekPointer(process)));
    }
}

} // namespace ns3
