#include "tendermint-block.h"

#include "model/codec/bytes.h"

#include "ns3/evidence-keys.h"

#include <algorithm>
#include <utility>

namespace ns3
{

namespace
{

constexpr uint8_t END = 1;                   // behind the commands: what follows are zeros
constexpr uint64_t BLOCK = 0x746d2d626c6f63; // "tm-bloc", tells its hashes from others

} // namespace

TendermintBlockBytes::TendermintBlockBytes(const TendermintBlock& block, uint32_t size)
{
    codec::WriteNumber(m_bytes, block.height);
    codec::WriteNumber(m_bytes, block.round);
    codec::WriteNumber(m_bytes, block.maker);
    codec::WriteNumber(m_bytes, static_cast<uint32_t>(block.commands.size()));
    for (const std::string& command : block.commands)
    {
        codec::WriteNumber(m_bytes, static_cast<uint32_t>(command.size()));
        m_bytes += command;
    }
    codec::WriteNumber(m_bytes, END);
    m_size = std::max(size, static_cast<uint32_t>(m_bytes.size()));
    Trim();
}

TendermintBlockBytes::TendermintBlockBytes(std::string bytes)
    : m_bytes(std::move(bytes)),
      m_size(m_bytes.size())
{
    Trim();
}

void
TendermintBlockBytes::Trim()
{
    m_bytes.erase(m_bytes.find_last_not_of('\0') + 1);
    m_bytes.shrink_to_fit();
    m_id = std::max(evidence::Hash(BLOCK).Add(m_bytes).Add(m_size).Get(), tendermint::NIL + 1);
}

tendermint::ValueId
TendermintBlockBytes::GetId() const
{
    return m_id;
}

uint32_t
TendermintBlockBytes::GetSize() const
{
    return m_size;
}

std::string
TendermintBlockBytes::GetBytes(uint32_t from, uint32_t count) const
{
    std::string bytes = from < m_bytes.size() ? m_bytes.substr(from, count) : std::string();
    bytes.resize(std::min(count, m_size - std::min(from, m_size)), '\0');
    return bytes;
}

std::optional<TendermintBlock>
TendermintBlockBytes::Read() const
{
    codec::ByteReader in(m_bytes);
    TendermintBlock block;
    block.height = in.Number<tendermint::Height>();
    block.round = in.Number<tendermint::Round>();
    block.maker = in.Number<tendermint::ValidatorId>();
    const auto commands = in.Number<uint32_t>();
    for (uint32_t i = 0; in.Ok() && i < commands; ++i)
    {
        block.commands.push_back(in.Text());
    }
    const bool ends = in.Number<uint8_t>() == END && in.AtEnd();
    return ends ? std::make_optional(std::move(block)) : std::nullopt;
}

} // namespace ns3
