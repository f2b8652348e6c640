// SPDX-License-Identifier: MIT
#include "key-value-map.h"

#include "model/codec/bytes.h"

#include <map>
#include <utility>

namespace ns3::store
{

std::string
KeyValueMap::Apply(std::string_view bytes)
{
    std::optional<Command> command = Command::Decode(bytes);
    return command ? Execute(std::move(*command)) : "";
}

std::string
KeyValueMap::Execute(Command command)
{
    if (command.op == CommandOp::PUT)
    {
        m_values.insert_or_assign(std::move(command.key), command.value);
        return std::move(command.value);
    }
    return command.op == CommandOp::GET ? Get(command.key) : "";
}

std::string
KeyValueMap::Snapshot() const
{
    const std::map<std::string, std::string> sorted(m_values.begin(), m_values.end());
    std::string out;
    codec::WriteNumber(out, uint64_t{sorted.size()});
    for (const auto& [key, value] : sorted)
    {
        codec::WriteText(out, key);
        codec::WriteText(out, value);
    }
    return out;
}

void
KeyValueMap::Restore(std::string_view snapshot)
{
    m_values.clear();
    codec::ByteReader in(snapshot);
    const auto keys = in.Number<uint64_t>();
    for (uint64_t i = 0; i < keys && in.Ok(); ++i)
    {
        std::string key = in.Text();
        m_values[std::move(key)] = in.Text();
    }
}

const std::string&
KeyValueMap::Get(const std::string& key) const
{
    static const std::string missing;
    const auto found = m_values.find(key);
    return found == m_values.end() ? missing : found->second;
}

std::size_t
KeyValueMap::GetSize() const
{
    return m_values.size();
}

bool
KeyValueMap::operator==(const KeyValueMap& o) const
{
    return m_values == o.m_values;
}

} // namespace ns3::store
