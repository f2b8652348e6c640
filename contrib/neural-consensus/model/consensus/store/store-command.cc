#include "store-command.h"

#include "model/codec/bytes.h"

#include <stdexcept>

namespace ns3::store
{

namespace
{

bool
FitsItsOp(const Command& command)
{
    switch (command.op)
    {
    case CommandOp::PUT:
        return true;
    case CommandOp::GET:
        return command.value.empty();
    case CommandOp::APPLY:
        return command.key.empty();
    case CommandOp::REGISTER:
        return command.session == 0 && command.key.empty() && command.value.empty();
    }
    return false;
}

} // namespace

std::string
Command::Encode() const
{
    if (key.size() > MAX_KEY_BYTES || value.size() > MAX_VALUE_BYTES)
    {
        throw std::invalid_argument("command: a key has at most 65535 bytes, a value 1048576");
    }
    if (!FitsItsOp(*this))
    {
        throw std::invalid_argument(
            "command: a GET has no value, an APPLY no key, and a REGISTER nothing at all");
    }
    std::string out;
    out.reserve(HEADER_BYTES + key.size() + value.size());
    codec::WriteNumber(out, client);
    codec::WriteNumber(out, session);
    codec::WriteNumber(out, request);
    codec::WriteNumber(out, acknowledged);
    codec::WriteNumber(out, static_cast<uint8_t>(op));
    codec::WriteNumber(out, static_cast<uint16_t>(key.size()));
    codec::WriteNumber(out, static_cast<uint32_t>(value.size()));
    out += key;
    out += value;
    return out;
}

std::optional<Command>
Command::Decode(std::string_view bytes)
{
    codec::ByteReader in(bytes);
    Command command;
    command.client = in.Number<uint32_t>();
    command.session = in.Number<uint64_t>();
    command.request = in.Number<uint64_t>();
    command.acknowledged = in.Number<uint64_t>();
    const auto op = in.Number<uint8_t>();
    const std::size_t keyBytes = in.Number<uint16_t>();
    const std::size_t valueBytes = in.Number<uint32_t>();
    command.key = in.Bytes(keyBytes);
    command.value = in.Bytes(valueBytes);
    if (!in.AtEnd() || op > static_cast<uint8_t>(CommandOp::APPLY) || valueBytes > MAX_VALUE_BYTES)
    {
        return std::nullopt;
    }
    command.op = static_cast<CommandOp>(op);
    if (!FitsItsOp(command))
    {
        return std::nullopt;
    }
    return command;
}

} // namespace ns3::store
