// SPDX-License-Identifier: MIT
#ifndef UNCOMMITTED_REQUESTS_H
#define UNCOMMITTED_REQUESTS_H

#include "ns3/raft-log.h"

#include <cstdint>
#include <map>
#include <string_view>
#include <tuple>

namespace ns3
{

/**
 * Where the log of a leader holds requests of clients that are not committed yet. Only requests in
 * a session have copies: without one each is applied anew.
 */
class UncommittedRequests
{
  public:
    /** Of a server that does not lead: none. */
    UncommittedRequests() = default;

    /**
     * Of a server that begins to lead, with requests that earlier leaders took.
     * @param log its log
     * @param committed index up to which it is committed
     */
    UncommittedRequests(const raft::RaftLog& log, raft::Index committed);

    /** @param index of a new entry; @param command in it, encoded */
    void Add(raft::Index index, std::string_view command);

    /** @param command that is committed now */
    void Remove(std::string_view command);

    /** @return index of the entry with this request, 0 if there is none */
    raft::Index Find(std::string_view command) const;

  private:
    /** Client, session, number of the request. */
    using Key = std::tuple<uint32_t, uint64_t, uint64_t>;

    static Key KeyOf(std::string_view command);

    std::map<Key, raft::Index> m_indices;
};

} // namespace ns3

#endif /* UNCOMMITTED_REQUESTS_H */
