// What a validator does for clients: takes their commands, makes blocks of them, applies those that
// are decided, and answers.

#include "raft-client-header.h"
#include "tendermint-application.h"

#include <algorithm>
#include <utility>

namespace ns3
{

using namespace tendermint;

void
TendermintApplication::HandleRequest(uint32_t from, Ptr<Packet> packet)
{
    auto bytes = ClientRequestHeader::Parse(packet);
    const auto command = bytes ? store::Command::Decode(*bytes) : std::nullopt;
    const bool isPassedOn = std::ranges::contains(m_peers, from);
    if (!command || (command->client != from && !isPassedOn))
    {
        Complain("client request that is no command of that client");
        return;
    }
    if (auto result = m_store.Recall(*command))
    {
        if (!isPassedOn) // a copy that comes late needs no further block
        {
            m_transport->Send(from,
                              PacketOf(ClientReply::Of(command->request, std::move(*result))));
        }
        return;
    }
    const bool isNew = !m_mempool.Has(*command);
    const bool waits = m_mempool.Add(*command, std::move(*bytes));
    if (isPassedOn)
    {
        return;
    }
    if (!waits)
    {
        ClientReply reply;
        reply.request = command->request;
        reply.status = ClientReply::Status::NOT_LEADER; // others may have room
        m_transport->Send(from, PacketOf(reply));
        return;
    }
    m_waiting.emplace(command->client, command->session, command->request);
    for (std::size_t i = 0; isNew && i < m_peers.size(); ++i)
    {
        m_transport->Send(m_peers[i], packet->Copy()); // anybody may be the next to propose
    }
}

void
TendermintApplication::MakeBlock(const ValueRequest& request)
{
    constexpr std::size_t HEADER = 64; // more than there is beside the commands
    TendermintBlock block;
    block.height = request.height;
    block.round = request.round;
    block.maker = m_serverId;
    block.commands = m_mempool.GetOldest(TendermintBlockBytes::MAX_BYTES - HEADER);
    auto bytes = std::make_shared<const TendermintBlockBytes>(block, m_blockSize);
    const ValueId value = bytes->GetId();
    m_blocks.Keep(std::move(bytes), m_serverId);
    Feed(ProposeValue{request.height, request.round, value});
}

void
TendermintApplication::Decide(const Commit& commit)
{
    if (const TendermintBlockPtr block = m_blocks.Find(commit.value))
    {
        Apply(*block);
    }
    m_blocks.Forget(commit.height);
    m_onDisk.clear();
    CountVotes(commit);
    m_decisionTrace(m_serverId, commit);
    m_commitTrace(m_serverId, commit.height);
}

void
TendermintApplication::Apply(const TendermintBlockBytes& block)
{
    const auto content = block.Read();
    if (!content)
    {
        return; // decided by liars
    }
    for (const std::string& bytes : content->commands)
    {
        ++m_applied;
        const auto command = store::Command::Decode(bytes);
        if (!command)
        {
            continue;
        }
        const store::CommandResult result = m_store.Apply(m_applied, *command);
        m_mempool.Remove(*command);
        m_applyTrace(m_serverId, content->height, *command);
        if (m_waiting.erase({command->client, command->session, command->request}) > 0)
        {
            m_transport->Send(command->client, PacketOf(ClientReply::Of(command->request, result)));
        }
    }
}

} // namespace ns3
