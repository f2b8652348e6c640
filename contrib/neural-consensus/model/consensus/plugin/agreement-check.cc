// SPDX-License-Identifier: MIT
#include "agreement-check.h"

#include <functional>
#include <utility>

namespace ns3
{

std::optional<uint32_t>
AgreementCheck::Add(uint32_t server, uint64_t position, std::string_view command)
{
    Recent& recent = m_recent[position % m_recent.size()];
    if (recent.position == position && recent.command == command)
    {
        return std::nullopt;
    }
    const std::size_t hash = std::hash<std::string_view>()(command);
    const auto [place, isNew] = m_sequence.try_emplace(position, Applied{server, hash});
    if (isNew)
    {
        recent.position = position;
        recent.command = command;
    }
    const Applied& first = place->second;
    if (first.hash == hash || std::exchange(m_hasFailed, true))
    {
        return std::nullopt;
    }
    return first.server;
}

} // namespace ns3
