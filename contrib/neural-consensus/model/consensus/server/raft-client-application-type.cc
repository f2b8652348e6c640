// SPDX-License-Identifier: MIT
// What users see of a client: its attributes and trace sources.

#include "raft-client-application.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/udp-socket-factory.h"
#include "ns3/uinteger.h"

namespace ns3
{

NS_OBJECT_ENSURE_REGISTERED(RaftClientApplication);

TypeId
RaftClientApplication::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::RaftClientApplication")
            .SetParent<Application>()
            .SetGroupName("NeuralConsensus")
            .AddConstructor<RaftClientApplication>()
            .AddAttribute(
                "Port",
                "Port on which servers listen, and clients that have a node of their own.",
                UintegerValue(9000),
                MakeUintegerAccessor(&RaftClientApplication::m_port),
                MakeUintegerChecker<uint16_t>(1))
            .AddAttribute("SocketFactory",
                          "Kind of sockets, as on the servers.",
                          TypeIdValue(UdpSocketFactory::GetTypeId()),
                          MakeTypeIdAccessor(&RaftClientApplication::m_socketFactory),
                          MakeTypeIdChecker())
            .AddAttribute("ClosedLoop",
                          "Whether a fixed number of operations is kept under way, instead of "
                          "Poisson arrivals.",
                          BooleanValue(false),
                          MakeBooleanAccessor(&RaftClientApplication::m_closedLoop),
                          MakeBooleanChecker())
            .AddAttribute("Rate",
                          "Open loop: operations per second, on average; 0 for none.",
                          DoubleValue(10.0),
                          MakeDoubleAccessor(&RaftClientApplication::m_rate),
                          MakeDoubleChecker<double>(0.0))
            .AddAttribute("ShiftInterval",
                          "Open loop: mean time between two shifts of the load, exponential; 0 for "
                          "none.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftClientApplication::m_shiftInterval),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("ShiftFactor",
                          "A shift multiplies Rate by a log-uniform factor between 1 / ShiftFactor "
                          "and ShiftFactor.",
                          DoubleValue(4.0),
                          MakeDoubleAccessor(&RaftClientApplication::m_shiftFactor),
                          MakeDoubleChecker<double>(1.0))
            .AddAttribute("Outstanding",
                          "Closed loop: operations under way at a time.",
                          UintegerValue(1),
                          MakeUintegerAccessor(&RaftClientApplication::m_outstanding),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("ThinkTime",
                          "Closed loop: pause between an answer and the next operation.",
                          TimeValue(Seconds(0)),
                          MakeTimeAccessor(&RaftClientApplication::m_thinkTime),
                          MakeTimeChecker(Seconds(0)))
            .AddAttribute("Timeout",
                          "Time after which an operation without an answer ends as unknown.",
                          TimeValue(Seconds(5)),
                          MakeTimeAccessor(&RaftClientApplication::m_timeout),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute(
                "RetryTimeout",
                "Time after which a request without an answer is sent again, to another "
                "server, or twice the time that the last answer took if that is longer; "
                "0 for never. A request that a later one has overtaken is sent again "
                "sooner, to the same server, and one that waits behind earlier ones later.",
                TimeValue(Seconds(1)),
                MakeTimeAccessor(&RaftClientApplication::m_retryTimeout),
                MakeTimeChecker(Seconds(0)))
            .AddAttribute("FollowRedirects",
                          "Whether a refused request goes to the server that the refusal names, "
                          "instead of trying one after the other.",
                          BooleanValue(true),
                          MakeBooleanAccessor(&RaftClientApplication::m_followRedirects),
                          MakeBooleanChecker())
            .AddAttribute("RetryDelay",
                          "Pause before a request is sent again, if its refusal named no leader or "
                          "a later one has overtaken it.",
                          TimeValue(MilliSeconds(50)),
                          MakeTimeAccessor(&RaftClientApplication::m_retryDelay),
                          MakeTimeChecker(NanoSeconds(1)))
            .AddAttribute("WriteRatio",
                          "Share of writes among the operations.",
                          DoubleValue(0.5),
                          MakeDoubleAccessor(&RaftClientApplication::m_writeRatio),
                          MakeDoubleChecker<double>(0.0, 1.0))
            .AddAttribute("Keys",
                          "Number of keys, chosen uniformly.",
                          UintegerValue(16),
                          MakeUintegerAccessor(&RaftClientApplication::m_keys),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute(
                "ValueSize",
                "Bytes of a written value at least; it always names its operation. At most "
                "60000 over UDP, and 1000000 over TCP.",
                UintegerValue(16),
                MakeUintegerAccessor(&RaftClientApplication::m_valueSize),
                MakeUintegerChecker<uint32_t>())
            .AddTraceSource("Operation",
                            "An operation ended.",
                            MakeTraceSourceAccessor(&RaftClientApplication::m_operationTrace),
                            "ns3::RaftClientApplication::OperationCallback")
            .AddTraceSource("Malformed",
                            "A malformed reply was dropped.",
                            MakeTraceSourceAccessor(&RaftClientApplication::m_malformedTrace),
                            "ns3::RaftClientApplication::ComplaintCallback");
    return tid;
}

} // namespace ns3
