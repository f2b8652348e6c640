// SPDX-License-Identifier: MIT
#ifndef REPLICATION_TRACE_H
#define REPLICATION_TRACE_H

#include "ns3/client-operation.h"
#include "ns3/nstime.h"
#include "ns3/raft-application.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * Writes replication.csv (doc/design/more-files.md): when each server had each operation of a
 * client in its log, on its disk, and knew it committed.
 */
class ReplicationTrace
{
  public:
    /** @param path of the file */
    explicit ReplicationTrace(std::string path);

    /** @param server of Raft; of any other, only its trace source Apply is known */
    void WatchServer(Ptr<Application> server);
    /** @param client with the trace source Operation */
    void WatchClient(Ptr<Application> client);

    /** Writes the file, once the clients have ended. */
    void Commit() const;

  private:
    /** What a server did with an operation; it may have the same one at several places of its log.
     */
    struct Copy
    {
        uint32_t client{0};
        uint64_t request{0};
        uint32_t server{0};
        uint64_t index{0}; //!< of the log entry; in Tendermint, height of the block
        std::optional<Time> logged{};
        std::optional<Time> stored{};
        std::optional<Time> committed{};
    };

    /** A disk write that has not ended, and the copies in it. */
    struct Write
    {
        uint64_t ticket;
        std::size_t begin; //!< position in m_copies
        std::size_t end;
    };

    struct Log
    {
        std::map<uint64_t, std::size_t> copies; //!< by index: position in m_copies
        std::deque<Write> writes;               //!< oldest first
        uint64_t committed{0};                  //!< index
    };

    void OnOperation(const ClientOperation& operation);
    void OnLife(uint32_t server, bool up);
    void OnStep(const raft::RaftCore& core, const raft::Update& update);
    void OnApply(uint32_t server, uint64_t height, const store::Command& command);

    std::string m_path;
    std::vector<Copy> m_copies;
    std::map<uint32_t, Log> m_logs; //!< by server
    std::map<std::pair<uint32_t, uint64_t>, Time>
        m_requests; //!< when a client asked, by its number
};

} // namespace ns3

#endif /* REPLICATION_TRACE_H */
