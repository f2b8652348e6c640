#ifndef TCP_SETTINGS_H
#define TCP_SETTINGS_H

#include "ns3/ptr.h"
#include "ns3/socket.h"

#include <cstdint>

namespace ns3
{

/** What a socket is for. */
struct TcpUse
{
    bool listens;         //!< whether others call it
    uint32_t sendBuffer;  //!< bytes that may wait to be sent; 0 for what sockets have by default
    uint32_t peersBuffer; //!< bytes that may wait at a peer, at most
    uint32_t leastBuffer; //!< bytes that have to find room, whatever the user says
    bool isIpv6{false};
};

/**
 * Sets a fresh TCP socket up as Linux would, where ns-3 does otherwise: segments as large as the
 * devices of the host take, and Linux's timers. An attribute whose default the user has set, as by
 * Config::SetDefault(), keeps the user's value.
 *
 * - SegmentSize: the smallest MTU of the host's IP interfaces, less 40 bytes (IPv6: 60).
 * - MinRto, ClockGranularity, DataRetries: data are sent again after the round trip and at least
 *   200 ms, a wait that doubles with each of up to 15 attempts.
 * - ReTxThreshold: a segment is lost once one later segment has arrived (RACK, RFC 8985).
 * - DelAckTimeout: acknowledgements wait for up to 40 ms.
 * - ConnTimeout, ConnCount: a SYN is repeated 1, 3, 7, 15, 31 and 63 s after the first.
 * - SndBufSize, RcvBufSize: room for two of the largest messages to send, and twice as much to
 *   receive. A message for which the send buffer has no room is dropped.
 * - Timestamp: off, unlike in Linux, since it costs a fifth of a segment's processor time.
 *
 * @throws std::invalid_argument if the user's receive buffer is so small that ns-3 would crash
 */
void ConfigureTcp(Ptr<Socket> socket, const TcpUse& use);

/**
 * @param wanted bytes that may wait to be sent, if the user does not say otherwise
 * @param least bytes that have to find room all the same
 * @return how many may
 */
uint32_t SendBufferOr(uint32_t wanted, uint32_t least);

/**
 * Lets a connection disappear without a word to its peer, as when the machine loses power or a
 * connection that was never answered is given up. Packets for it are answered with a reset.
 */
void ForgetTcp(Ptr<Socket> socket);

} // namespace ns3

#endif /* TCP_SETTINGS_H */
