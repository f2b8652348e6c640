// What users see of a Raft server: its attributes and trace sources.

#include "raft-application.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/string.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/uinteger.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RaftApplication);

TypeId
RaftApplication::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::RaftApplication")
            .SetParent<ConsensusServer>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<RaftApplication>()
            .AddAttribute("ServerId",
                          "Identity of this server, 1..n, as in its HostNetwork.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&RaftApplication::m_serverId),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Port",
                          "Port on which servers and clients listen.",
                          UintegerValue(9000),
                          MakeUintegerAccessor(&RaftApplication::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("SocketFactory",
                          "Kind of sockets: ns3::UdpSocketFactory or ns3::TcpSocketFactory.",
                          TypeIdValue(UdpSocketFactory::GetTypeId()),
                          MakeTypeIdAccessor(&RaftApplication::m_socketFactory),
                          MakeTypeIdChecker())
            .AddAttribute("HeartbeatInterval",
                          "Time between a leader's AppendEntries to an idle follower.",
                          TimeValue(MilliSeconds(100)),
                          MakeTimeAccessor(&RaftApplication::m_heartbeatInterval),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("ElectionTimeoutMin",
                          "Lower end of the randomised election timeout.",
                          TimeValue(MilliSeconds(1000)),
                          MakeTimeAccessor(&RaftApplication::m_electionTimeoutMin),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("ElectionTimeoutMax",
                          "Upper end of the randomised election timeout.",
                          TimeValue(MilliSeconds(2000)),
                          MakeTimeAccessor(&RaftApplication::m_electionTimeoutMax),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("PreVote",
                          "Whether a server asks for a majority's support before it raises the "
                          "term (dissertation 9.6).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&RaftApplication::m_preVote),
                          MakeBooleanChecker())
            .AddAttribute("CheckQuorum",
                          "Whether a leader that a majority has not answered for "
                          "ElectionTimeoutMin steps down (dissertation 6.2).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&RaftApplication::m_checkQuorum),
                          MakeBooleanChecker())
            .AddAttribute("QuorumTimeout",
                          "With CheckQuorum: the time after which the leader steps down, as the "
                          "leader lease of hashicorp/raft and Consul; 0 for ElectionTimeoutMin.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&RaftApplication::m_quorumTimeout),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("LeaderStickiness",
                          "Whether a server that heard from a leader within ElectionTimeoutMin "
                          "ignores candidates (dissertation 4.2.3).",
                          BooleanValue(true),
                          MakeBooleanAccessor(&RaftApplication::m_leaderStickiness),
                          MakeBooleanChecker())
            .AddAttribute("ReadMode",
                          "How reads are answered: log (as an entry), index (after a round of "
                          "heartbeats) or lease (at once; needs CheckQuorum, LeaderStickiness and "
                          "clocks within MaxClockDrift).",
                          StringValue("index"),
                          MakeStringAccessor(&RaftApplication::m_readMode),
                          MakeStringChecker())
            .AddAttribute("MaxClockDrift",
                          "Most that any clock runs fast or slow, as a share, for leases.",
                          DoubleValue(0.001),
                          MakeDoubleAccessor(&RaftApplication::m_maxClockDrift),
                          MakeDoubleChecker<double>(0, 0.499))
            .AddAttribute("SnapshotThreshold",
                          "Entries after which the state machine is written as a snapshot; as many "
                          "again stay in the log for followers that lag; 0 for never.",
                          UintegerValue(10000),
                          MakeUintegerAccessor(&RaftApplication::m_snapshotThreshold),
                          MakeUintegerChecker<uint64_t>())
            .AddAttribute("MaxInFlightMessages",
                          "AppendEntries with entries that may be unanswered by a follower.",
                          UintegerValue(64),
                          MakeUintegerAccessor(&RaftApplication::m_maxInFlightMessages),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute(
                "MaxInFlightBytes",
                "Most unanswered command bytes for a follower; the leader then waits for "
                "an answer. Loss and queues lower this limit. 0 means one message at a time.",
                UintegerValue(1 << 20),
                MakeUintegerAccessor(&RaftApplication::m_maxInFlightBytes),
                MakeUintegerChecker<uint64_t>())
            .AddAttribute("LeaderWritesFirst",
                          "Whether entries leave for followers only once the leader has written "
                          "them, instead of meanwhile (dissertation 10.2.1).",
                          BooleanValue(false),
                          MakeBooleanAccessor(&RaftApplication::m_leaderWritesFirst),
                          MakeBooleanChecker())
            .AddAttribute("MaxWriteSilence",
                          "A leader whose disk has not finished a write for this long steps down; "
                          "0 lets heartbeats go on whatever the disk does.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftApplication::m_maxWriteSilence),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("SilentWhileWriting",
                          "Whether a server sends nothing and checks no timeout while it writes, "
                          "as etcd does. hashicorp/raft goes on meanwhile.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&RaftApplication::m_silentWhileWriting),
                          MakeBooleanChecker())
            .AddAttribute("TickInterval",
                          "Period in which the server checks its timeouts, as etcd does once per "
                          "heartbeat interval; 0 for exact timeouts.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftApplication::m_tickInterval),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("LeastPromise",
                          "With an election policy: how long a voter ignores candidates after "
                          "hearing from a leader that it would replace; leases last no longer. 0 "
                          "for not at all, with leases for half of ElectionTimeoutMin.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftApplication::m_leastPromise),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("TellClients",
                          "With an election policy: whether a new leader announces itself to the "
                          "clients, which then report their round trips to the servers.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&RaftApplication::m_tellClients),
                          MakeBooleanChecker())
            .AddAttribute("TakeoverTime",
                          "How long a new leader lets requests of clients wait, as real ones do "
                          "while they renew leases or load state.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftApplication::m_takeoverTime),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("MaxBatchEntries",
                          "Entries in one AppendEntries at most.",
                          UintegerValue(64),
                          MakeUintegerAccessor(&RaftApplication::m_maxBatchEntries),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("MaxBatchBytes",
                          "Command bytes in one AppendEntries, and bytes in one chunk of a "
                          "snapshot, at most; one entry always fits. A datagram holds 65507 bytes.",
                          UintegerValue(32768),
                          MakeUintegerAccessor(&RaftApplication::m_maxBatchBytes),
                          MakeUintegerChecker<uint32_t>(1, 1 << 19))
            .AddAttribute("TagMessages",
                          "Whether messages carry a number for traces, beside their bytes.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&RaftApplication::m_tagMessages),
                          MakeBooleanChecker())
            .AddTraceSource("Term",
                            "The server's current term.",
                            MakeTraceSourceAccessor(&RaftApplication::m_tracedTerm),
                            "ns3::TracedValueCallback::Uint32")
            .AddTraceSource(
                "Leader",
                "The id of the leader that the server knows; 0 if it knows none or is down.",
                MakeTraceSourceAccessor(&RaftApplication::m_tracedLeader),
                "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("RoleChange",
                            "The server changed its role, term or known leader.",
                            MakeTraceSourceAccessor(&RaftApplication::m_roleTrace),
                            "ns3::RaftApplication::RoleCallback")
            .AddTraceSource("Apply",
                            "A committed entry was applied to the state machine.",
                            MakeTraceSourceAccessor(&RaftApplication::m_applyTrace),
                            "ns3::RaftApplication::ApplyCallback")
            .AddTraceSource("TxMessage",
                            "A message left for a peer, as it is on the wire.",
                            MakeTraceSourceAccessor(&RaftApplication::m_txTrace),
                            "ns3::RaftApplication::MessageCallback")
            .AddTraceSource("RxMessage",
                            "A message from a peer reached the server. Entries that came too early "
                            "are reported again when their turn comes.",
                            MakeTraceSourceAccessor(&RaftApplication::m_rxTrace),
                            "ns3::RaftApplication::MessageCallback")
            .AddTraceSource("Rejected",
                            "Raft refused or ignored a message, with the rule.",
                            MakeTraceSourceAccessor(&RaftApplication::m_rejectedTrace),
                            "ns3::ConsensusServer::ComplaintCallback")
            .AddTraceSource("Step",
                            "Raft took a step; fired before its consequences are carried out.",
                            MakeTraceSourceAccessor(&RaftApplication::m_stepTrace),
                            "ns3::RaftApplication::StepCallback")
            .AddTraceSource("Proof",
                            "Signed statements prove that a server has broken a rule.",
                            MakeTraceSourceAccessor(&RaftApplication::m_proofTrace),
                            "ns3::EvidenceExchange::ProofCallback")
            .AddTraceSource("Action",
                            "A leader has acted on a detector's report about a server.",
                            MakeTraceSourceAccessor(&RaftApplication::m_actionTrace),
                            "ns3::RaftApplication::ActionCallback")
            .AddTraceSource("FailedTransfer",
                            "A leadership transfer that no operator asked for has timed out.",
                            MakeTraceSourceAccessor(&RaftApplication::m_failedTransferTrace),
                            "ns3::RaftApplication::FailedTransferCallback");
    return tid;
}

} // namespace ns3
