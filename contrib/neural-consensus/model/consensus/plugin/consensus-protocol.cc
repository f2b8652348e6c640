// SPDX-License-Identifier: MIT
#include "consensus-protocol.h"

#include "ns3/store-command.h"

#include <stdexcept>
#include <utility>

namespace ns3
{

std::optional<KeyValueRequest>
ReadRequest(std::string_view command)
{
    std::optional<store::Command> read = store::Command::Decode(command);
    if (!read || (read->op != store::CommandOp::PUT && read->op != store::CommandOp::GET))
    {
        return std::nullopt;
    }
    return KeyValueRequest{read->client,
                           read->request,
                           read->op == store::CommandOp::PUT,
                           std::move(read->key),
                           std::move(read->value)};
}

void
ProtocolHost::Reply(std::string_view /* command */, std::string_view /* value */)
{
    throw std::logic_error("this host cannot answer a client directly: expected Apply()");
}

} // namespace ns3
