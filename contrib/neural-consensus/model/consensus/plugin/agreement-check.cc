// SPDX-License-Identifier: MIT
#include "agreement-check.h"

#include <functional>
#include <utility>

namespace ns3
{

std::optional<uint32_t>
AgreementCheck::Add(uint32_t server, uint64_t position, std::string_view command)
{
    const std::size_t hash = std::hash<std::string_view>()(command);
    if (position > m_sequence.size())
    {
        m_sequence.push_back({server, hash});
    }
    const Applied& first = m_sequence.at(position - 1);
    if (first.hash == hash || std::exchange(m_hasFailed, true))
    {
        return std::nullopt;
    }
    return first.server;
}

} // namespace ns3
