// SPDX-License-Identifier: MIT
#include "voting-transport.h"

#include "raft-client-header.h"

#include <algorithm>
#include <utility>

namespace ns3
{

VotingTransport::VotingTransport(Setup setup, std::vector<uint32_t> servers, uint32_t equalReplies)
    : m_deliver(std::move(setup.receiver)),
      m_servers(std::move(servers)),
      m_equalReplies(equalReplies)
{
    setup.receiver = [this](uint32_t from, Ptr<Packet> message) { Receive(from, message); };
    m_network = Open(std::move(setup));
}

void
VotingTransport::Send(uint32_t host, Ptr<Packet> message)
{
    const auto bytes = ClientRequestHeader::Parse(message->Copy());
    if (const auto command = store::Command::Decode(bytes.value_or("")))
    {
        if (command->acknowledged > 0) // the client has given up the requests before that one
        {
            m_polls.erase(m_polls.upper_bound(0), m_polls.lower_bound(command->acknowledged));
        }
        m_polls[command->request].asked = host;
    }
    for (const uint32_t server : m_servers)
    {
        m_network->Send(server, message->Copy());
    }
}

uint32_t
VotingTransport::MaxMessageSize() const
{
    return m_network->MaxMessageSize();
}

void
VotingTransport::Receive(uint32_t from, Ptr<Packet> message)
{
    const auto reply = ClientReplyHeader::Parse(message->Copy());
    const auto poll = reply ? m_polls.find(reply->request) : m_polls.end();
    if (poll == m_polls.end())
    {
        return;
    }
    auto& [asked, replies] = poll->second;
    const std::string& bytes = replies[from] = ClientReplyHeader::Encode(*reply);
    const auto isEqual = [&bytes](const auto& each) { return each.second == bytes; };
    if (std::ranges::count_if(replies, isEqual) >= m_equalReplies)
    {
        const uint32_t server = asked;
        m_polls.erase(poll);
        m_deliver(server, message);
    }
}

} // namespace ns3
