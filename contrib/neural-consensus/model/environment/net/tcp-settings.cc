#include "tcp-settings.h"

#include "node-addresses.h"

#include "ns3/boolean.h"
#include "ns3/net-device.h"
#include "ns3/node.h"
#include "ns3/nstime.h"
#include "ns3/simulator.h"
#include "ns3/tcp-socket-base.h"
#include "ns3/type-id.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <stdexcept>
#include <string>

namespace ns3
{

namespace
{

/// Of IPv4 and TCP, without options.
constexpr uint32_t HEADERS_SIZE = 40;
/// What the header of IPv6 has more.
constexpr uint32_t IPV6_EXTRA_SIZE = 20;
/// That of time stamps, with padding.
constexpr uint32_t TIMESTAMP_SIZE = 12;

/// Windows are told in steps of up to so many bytes (RFC 7323).
constexpr uint32_t WINDOW_STEP = 1 << 14;

/** @return the default that the user has set, null for none */
Ptr<const AttributeValue>
ValueOfUser(const std::string& attribute)
{
    TypeId::AttributeInformation info;
    const bool isSet = TcpSocketBase::GetTypeId().LookupAttributeByName(attribute, &info) &&
                       info.initialValue != info.originalInitialValue;
    return isSet ? info.initialValue : nullptr;
}

void
SetUnlessByUser(Ptr<Socket> socket, const std::string& attribute, const AttributeValue& value)
{
    if (!ValueOfUser(attribute))
    {
        socket->SetAttributeFailSafe(attribute, value);
    }
}

uint32_t
SmallestMtu(Ptr<Node> node)
{
    uint32_t smallest = 65535;
    for (const NodeAddress& own : AddressesOf(node))
    {
        smallest = std::min<uint32_t>(smallest, own.device->GetMtu());
    }
    return smallest;
}

/** Opens what ns-3 keeps for its own subclasses. */
class TcpAccess : public TcpSocketBase
{
  public:
    static void Forget(TcpSocketBase& socket)
    {
        (socket.*(&TcpAccess::DeallocateEndPoint))();
    }
};

} // namespace

void
ConfigureTcp(Ptr<Socket> socket, const TcpUse& use)
{
    // Time stamps (RFC 7323) guard against wrapped sequence numbers and refine the timing of round
    // trips, of which a consensus protocol on its own connections needs neither; and in ns-3 they
    // are a fifth of the work on a segment.
    SetUnlessByUser(socket, "Timestamp", BooleanValue(false));
    BooleanValue timestamp;
    socket->GetAttributeFailSafe("Timestamp", timestamp);
    const uint32_t headers =
        HEADERS_SIZE + (use.isIpv6 ? IPV6_EXTRA_SIZE : 0) + (timestamp.Get() ? TIMESTAMP_SIZE : 0);
    SetUnlessByUser(socket, "SegmentSize", UintegerValue(SmallestMtu(socket->GetNode()) - headers));

    // Linux retransmits after the round trip and at least 200 ms more (TCP_RTO_MIN), which is what
    // ns-3 makes of the granularity of its clock.
    SetUnlessByUser(socket, "MinRto", TimeValue(MilliSeconds(200)));
    SetUnlessByUser(socket, "ClockGranularity", TimeValue(MilliSeconds(200)));
    SetUnlessByUser(socket, "DelAckTimeout", TimeValue(MilliSeconds(40)));
    // One later segment that arrives tells Linux of a loss (RACK, RFC 8985), three do ns-3.
    SetUnlessByUser(socket, "ReTxThreshold", UintegerValue(1));
    // SYNs after 0, 1, 3, 7, 15, 31 and 63 s (tcp_syn_retries); data 15 times (tcp_retries2).
    SetUnlessByUser(socket, "ConnTimeout", TimeValue(Seconds(1)));
    // Who is called also counts its answers to SYNs that come again.
    SetUnlessByUser(socket, "ConnCount", UintegerValue(use.listens ? 11 : 7));
    SetUnlessByUser(socket, "DataRetries", UintegerValue(15));

    if (use.sendBuffer > 0)
    {
        socket->SetAttributeFailSafe("SndBufSize",
                                     UintegerValue(SendBufferOr(use.sendBuffer, use.leastBuffer)));
    }
    // The large receive buffer keeps ns-3 from a crash: a sender with exactly the receiver's window
    // under way that learns by a selective acknowledgement of losses tries to send a segment of no
    // bytes (TcpTxBuffer::NextSeg() and TcpSocketBase::SendPendingData() of ns-3 3.37). So a sender
    // never has as much under way as the receiver would take.
    const uint32_t underWay =
        SendBufferOr(std::max(use.sendBuffer, use.peersBuffer), use.leastBuffer);
    SetUnlessByUser(socket, "RcvBufSize", UintegerValue(2 * underWay));
    UintegerValue buffer;
    if (socket->GetAttributeFailSafe("RcvBufSize", buffer) && buffer.Get() < underWay + WINDOW_STEP)
    {
        throw std::invalid_argument("ns3::TcpSocket::RcvBufSize is " +
                                    std::to_string(buffer.Get()) + ": expected at least " +
                                    std::to_string(underWay + WINDOW_STEP) +
                                    ", more than a peer may send before it is acknowledged");
    }
}

uint32_t
SendBufferOr(uint32_t wanted, uint32_t least)
{
    const auto users = ValueOfUser("SndBufSize");
    return std::max(least,
                    users ? static_cast<uint32_t>(DynamicCast<const UintegerValue>(users)->Get())
                          : wanted);
}

void
ForgetTcp(Ptr<Socket> socket)
{
    Ptr<TcpSocketBase> tcp = DynamicCast<TcpSocketBase>(socket);
    if (!tcp)
    {
        socket->Close();
        return;
    }
    // Later: it may be this socket that is calling.
    Simulator::ScheduleNow([tcp] { TcpAccess::Forget(*tcp); });
}

} // namespace ns3
