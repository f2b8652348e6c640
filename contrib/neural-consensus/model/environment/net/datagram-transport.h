#ifndef DATAGRAM_TRANSPORT_H
#define DATAGRAM_TRANSPORT_H

#include "message-transport.h"
#include "part-collector.h"

#include "ns3/socket.h"

#include <deque>
#include <map>

namespace ns3
{

/**
 * Messages in datagrams, which may be lost, duplicated and reordered.
 *
 * A datagram that IP has to fragment is lost with any of its fragments (RFC 8900). So a message
 * that is larger than an Ethernet frame goes in parts, and its receiver asks for those that are
 * missing, as in the BLAST protocol of the x-kernel. Such a repair sends at most as many parts
 * again. No message may begin with PartHeader::MAGIC.
 */
class DatagramTransport : public MessageTransport
{
  public:
    /**
     * @param setup see MessageTransport
     * @param socket fresh socket of the setup's factory
     */
    DatagramTransport(Setup setup, Ptr<Socket> socket);
    ~DatagramTransport() override;

    void Send(uint32_t host, Ptr<Packet> message) override;
    uint32_t MaxMessageSize() const override;

  private:
    /** A message that was sent in parts. */
    struct Split
    {
        uint32_t host{0};
        Ptr<const Packet> message;
        Time sentAt;
        uint32_t repairsLeft{0}; //!< parts that may be sent again
    };

    uint32_t CountParts(const Packet& message) const;
    void SendParts(uint32_t number, uint64_t which, uint8_t attempt);
    void HandleRead(Ptr<Socket> socket);
    void HandlePart(uint32_t from, Ptr<Packet> packet);
    void Repair(uint32_t host, const PartHeader& request);

    Setup m_setup;
    Ptr<Socket> m_socket;
    uint32_t m_largestWhole{0};                     //!< bytes of a message that fits into one frame
    std::deque<Split> m_split;                      //!< of the last seconds, by number
    uint32_t m_firstNumber;                         //!< of the first of these
    std::map<uint32_t, PartCollector> m_collectors; //!< by sender
};

} // namespace ns3

#endif /* DATAGRAM_TRANSPORT_H */
