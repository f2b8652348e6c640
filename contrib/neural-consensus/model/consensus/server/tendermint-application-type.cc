// What users see of a validator: its attributes and trace sources.

#include "tendermint-application.h"

#include "ns3/boolean.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/uinteger.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(TendermintApplication);

TypeId
TendermintApplication::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::TendermintApplication")
            .SetParent<ConsensusServer>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<TendermintApplication>()
            .AddAttribute("ServerId",
                          "Identity of this validator, 1..n, as in its HostNetwork.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&TendermintApplication::m_serverId),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Port",
                          "Port on which validators and clients listen.",
                          UintegerValue(9000),
                          MakeUintegerAccessor(&TendermintApplication::m_port),
                          MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("SocketFactory",
                          "Kind of sockets: ns3::UdpSocketFactory or ns3::TcpSocketFactory.",
                          TypeIdValue(UdpSocketFactory::GetTypeId()),
                          MakeTypeIdAccessor(&TendermintApplication::m_socketFactory),
                          MakeTypeIdChecker())
            .AddAttribute("ProposeTimeout",
                          "Time that a validator waits for the proposal of round 0.",
                          TimeValue(MilliSeconds(3000)),
                          MakeTimeAccessor(&TendermintApplication::m_proposeTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("PrevoteTimeout",
                          "Time from a quorum of any prevotes of round 0 to a precommit of nil.",
                          TimeValue(MilliSeconds(1000)),
                          MakeTimeAccessor(&TendermintApplication::m_prevoteTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("PrecommitTimeout",
                          "Time from a quorum of any precommits of round 0 to the next round.",
                          TimeValue(MilliSeconds(1000)),
                          MakeTimeAccessor(&TendermintApplication::m_precommitTimeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("TimeoutIncrement",
                          "What each of these timeouts grows by from round to round.",
                          TimeValue(MilliSeconds(500)),
                          MakeTimeAccessor(&TendermintApplication::m_timeoutIncrement),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("CommitDelay",
                          "Pause between a decision and the next height: timeout_commit of "
                          "CometBFT.",
                          TimeValue(MilliSeconds(1000)),
                          MakeTimeAccessor(&TendermintApplication::m_commitDelay),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("SkipNeedsQuorum",
                          "Whether a validator skips to a later round only once over 2/3 of the "
                          "power is there, as in CometBFT, instead of over 1/3.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&TendermintApplication::m_skipNeedsQuorum),
                          MakeBooleanChecker())
            .AddAttribute("BlockSize",
                          "Size in bytes to which blocks are padded, in place of other clients' "
                          "transactions.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&TendermintApplication::m_blockSize),
                          MakeUintegerChecker<uint32_t>(0, TendermintBlockBytes::MAX_BYTES))
            .AddAttribute("Evidence",
                          "Whether validators compare signed messages in heartbeats, to prove "
                          "double votes and proposals. Applies from the next start.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&TendermintApplication::m_evidence),
                          MakeBooleanChecker())
            .AddAttribute("Relay",
                          "Whether validators forward votes and proposals to those that lack them. "
                          "Decided blocks are always forwarded.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&TendermintApplication::m_relay),
                          MakeBooleanChecker())
            .AddAttribute("RelayInterval",
                          "Time without progress after which a validator asks another one for "
                          "what it lacks.",
                          TimeValue(MilliSeconds(500)),
                          MakeTimeAccessor(&TendermintApplication::m_relayInterval),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddTraceSource("Round",
                            "The validator's round at its current height, from 0.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_tracedRound),
                            "ns3::TracedValueCallback::Uint32")
            .AddTraceSource("Transition",
                            "The validator went on to another height, round or step.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_transitionTrace),
                            "ns3::TendermintApplication::TransitionCallback")
            .AddTraceSource("Decision",
                            "The validator knows a block to be decided, and has applied it.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_decisionTrace),
                            "ns3::TendermintApplication::DecisionCallback")
            .AddTraceSource("Apply",
                            "A client's command in a decided block was applied to the state "
                            "machine.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_applyTrace),
                            "ns3::TendermintApplication::ApplyCallback")
            .AddTraceSource("TxMessage",
                            "A message left for another validator, as it is on the wire.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_txTrace),
                            "ns3::TendermintApplication::MessageCallback")
            .AddTraceSource("RxMessage",
                            "A message from another validator arrived.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_rxTrace),
                            "ns3::TendermintApplication::MessageCallback")
            .AddTraceSource("Rejected",
                            "Tendermint refused a message, with the reason.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_rejectedTrace),
                            "ns3::ConsensusServer::ComplaintCallback")
            .AddTraceSource("Proof",
                            "Signed messages prove that another validator voted or proposed twice.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_proofTrace),
                            "ns3::EvidenceExchange::ProofCallback")
            .AddTraceSource("Step",
                            "Tendermint took a step; fired before its consequences are carried "
                            "out.",
                            MakeTraceSourceAccessor(&TendermintApplication::m_stepTrace),
                            "ns3::TendermintApplication::StepCallback");
    return tid;
}

} // namespace ns3
