// SPDX-License-Identifier: MIT
#ifndef VOTING_TRANSPORT_H
#define VOTING_TRANSPORT_H

#include "ns3/message-transport.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{

/**
 * The transport of a client that believes no single server. It sends each request to all servers,
 * and delivers a reply once enough of them have sent the same one. To the client, that reply comes
 * from the server that it has asked.
 */
class VotingTransport : public MessageTransport
{
  public:
    VotingTransport(Setup setup, std::vector<uint32_t> servers, uint32_t equalReplies);

    void Send(uint32_t host, Ptr<Packet> message) override;
    uint32_t MaxMessageSize() const override;

  private:
    struct Poll
    {
        uint32_t asked{0};
        std::map<uint32_t, std::string> replies; //!< the latest of each server
    };

    void Receive(uint32_t from, Ptr<Packet> message);

    Receiver m_deliver;
    std::vector<uint32_t> m_servers;
    uint32_t m_equalReplies;
    std::map<uint64_t, Poll> m_polls; //!< by the number of the request; 0 opens a session
    std::unique_ptr<MessageTransport> m_network;
};

} // namespace ns3

#endif /* VOTING_TRANSPORT_H */
