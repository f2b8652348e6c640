#ifndef DATAGRAM_TRANSPORT_H
#define DATAGRAM_TRANSPORT_H

#include "message-transport.h"

#include "ns3/socket.h"

namespace ns3
{

/** One message a datagram; larger ones than a datagram holds (65507 bytes) are dropped. */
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
    void HandleRead(Ptr<Socket> socket);

    Setup m_setup;
    Ptr<Socket> m_socket;
};

} // namespace ns3

#endif /* DATAGRAM_TRANSPORT_H */
