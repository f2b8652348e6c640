// SPDX-License-Identifier: MIT
#include "uncommitted-requests.h"

#include "model/codec/bytes.h"

namespace ns3
{

using raft::Index;

UncommittedRequests::UncommittedRequests(const raft::RaftLog& log, Index committed)
{
    for (Index index = committed + 1; index <= log.GetLastIndex(); ++index)
    {
        const raft::Entry& entry = log.GetEntry(index);
        if (entry.type == raft::EntryType::COMMAND)
        {
            Add(index, *entry.command);
        }
    }
}

UncommittedRequests::Key
UncommittedRequests::KeyOf(std::string_view command)
{
    // These fields come first (store::Command), and values may be long.
    codec::ByteReader in(command);
    const auto client = in.Number<uint32_t>();
    const auto session = in.Number<uint64_t>();
    return {client, session, in.Number<uint64_t>()};
}

void
UncommittedRequests::Add(Index index, std::string_view command)
{
    const Key key = KeyOf(command);
    if (std::get<1>(key) != 0)
    {
        m_indices.emplace(key, index); // of two copies the first one is committed first
    }
}

void
UncommittedRequests::Remove(std::string_view command)
{
    if (!m_indices.empty())
    {
        m_indices.erase(KeyOf(command));
    }
}

Index
UncommittedRequests::Find(std::string_view command) const
{
    const auto at = m_indices.find(KeyOf(command));
    return at == m_indices.end() ? 0 : at->second;
}

} // namespace ns3
