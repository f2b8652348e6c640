#ifndef STREAM_TRANSPORT_H
#define STREAM_TRANSPORT_H

#include "message-frames.h"
#include "message-transport.h"

#include "ns3/nstime.h"
#include "ns3/socket.h"

#include <cstddef>
#include <map>
#include <memory>
#include <unordered_map>

namespace ns3
{

/**
 * Messages over connections, each behind its length (4 bytes, network order). A host keeps one
 * connection to every host that it sends to and opens it when there is something to send; a host
 * that was called answers on the caller's connection, so clients need not listen.
 *
 * TCP alone would leave a host that comes back alone for up to a minute, as it tries ever more
 * seldom. So, as real servers do, a host dials again when there is something to send and the peer
 * has acknowledged nothing for a second, or for two round trips if that is more. The old connection
 * still delivers what it holds, and the first attempt to reach a host goes on for as long as TCP
 * has patience: it may be far away. A peer that calls is answered on its new connection at once.
 */
class StreamTransport : public MessageTransport
{
  public:
    /** Frames above this many bytes end the connection that they come on. */
    static constexpr uint32_t MAX_FRAME = 1 << 20;

    /**
     * @param setup see MessageTransport
     * @param listener fresh socket of the setup's factory
     */
    StreamTransport(Setup setup, Ptr<Socket> listener);
    ~StreamTransport() override;

    void Send(uint32_t host, Ptr<Packet> message) override;
    uint32_t MaxMessageSize() const override;

  private:
    /** One connection; incoming ones are only answered on. */
    struct Connection
    {
        Ptr<Socket> socket;
        uint32_t host{0};
        bool incoming{false};
        bool established{false};
        uint32_t idleTxAvailable{0}; //!< room in an empty send buffer
        uint32_t txAvailable{0};     //!< room when last asked
        Time openedAt;
        Time progressAt; //!< when it was opened, had nothing to send, or was last acknowledged
        FrameReader received;

        /** @return whether the peer has yet to answer or to acknowledge something. */
        bool IsWaiting() const;
    };

    /** @return the connection for the next message to a host, a new one if need be */
    Connection* ChooseConnection(uint32_t host);
    Connection* FindOutgoing(uint32_t host);
    /** @return the latest by which the host has called */
    Connection* FindIncoming(uint32_t host);
    Connection* FindConnection(Ptr<Socket> socket);
    /** @return whether the peer should have answered by now */
    bool IsStalled(const Connection& connection) const;
    /** Dials, in place of the connection that there is. */
    Connection* Reconnect(uint32_t host);
    Connection* Connect(uint32_t host);
    /** Gives a new connection a port that tells the peer this transport's slot, if one is free. */
    bool BindCaller(Ptr<Socket> socket);
    /** Gives up attempts to reach a host that were not answered yet, but for the first `kept`. */
    void DropAttempts(uint32_t host, std::size_t kept);
    void Adopt(Ptr<Socket> socket, uint32_t host, bool incoming);
    void Drop(Ptr<Socket> socket);
    /** Ends a connection as the stack of a real machine would. */
    void Leave(const Connection& connection) const;

    void HandleAccept(Ptr<Socket> socket, const Address& from);
    void HandleConnected(Ptr<Socket> socket);
    void HandleEnd(Ptr<Socket> socket);
    void HandleAcknowledged(Ptr<Socket> socket, uint32_t available);
    void HandleRead(Ptr<Socket> socket);
    /** @return false if the connection was dropped */
    bool PassMessages(Ptr<Socket> socket);

    Setup m_setup;
    bool m_isIpv6{false};
    /** Gone with this object, whom connections that were half open outlive. */
    const std::shared_ptr<const bool> m_life{std::make_shared<const bool>(true)};
    Ptr<Socket> m_listener;
    std::map<uint64_t, Connection> m_connections; //!< by number, in the order of their opening
    std::map<uint32_t, uint64_t> m_outgoing;      //!< by host, number of the one opened from here
    /** Number of each socket's connection. Never iterated: addresses have no lasting order. */
    std::unordered_map<const Socket*, uint64_t> m_numbers;
    uint64_t m_lastNumber{0};
    uint16_t m_lastPort{0};                //!< within the slot
    std::map<uint32_t, Time> m_roundTrips; //!< by host, as TCP has measured them last
};

} // namespace ns3

#endif /* STREAM_TRANSPORT_H */
