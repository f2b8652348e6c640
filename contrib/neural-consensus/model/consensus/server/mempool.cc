#include "mempool.h"

#include <utility>

namespace ns3
{

Mempool::Key
Mempool::KeyOf(const store::Command& command)
{
    return {command.client, command.session, command.request};
}

bool
Mempool::Add(const store::Command& command, std::string bytes)
{
    if (Has(command))
    {
        return true;
    }
    if (m_byArrival.size() == MOST)
    {
        return false;
    }
    m_arrivals[KeyOf(command)] = ++m_last;
    m_byArrival.emplace_hint(m_byArrival.end(), m_last, std::move(bytes));
    return true;
}

bool
Mempool::Has(const store::Command& command) const
{
    return m_arrivals.contains(KeyOf(command));
}

void
Mempool::Remove(const store::Command& command)
{
    const auto at = m_arrivals.find(KeyOf(command));
    if (at != m_arrivals.end())
    {
        m_byArrival.erase(at->second);
        m_arrivals.erase(at);
    }
}

std::vector<std::string>
Mempool::GetOldest(std::size_t size) const
{
    std::vector<std::string> commands;
    for (const auto& [arrival, bytes] : m_byArrival)
    {
        const std::size_t needed = sizeof(uint32_t) + bytes.size();
        if (needed > size)
        {
            break;
        }
        size -= needed;
        commands.push_back(bytes);
    }
    return commands;
}

void
Mempool::Clear()
{
    m_byArrival.clear();
    m_arrivals.clear();
}

} // namespace ns3
