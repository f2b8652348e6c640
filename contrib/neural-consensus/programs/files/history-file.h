// SPDX-License-Identifier: MIT
#ifndef HISTORY_FILE_H
#define HISTORY_FILE_H

#include "chosen-files.h"
#include "spool.h"

#include "ns3/client-operation.h"

#include <chrono>

namespace ns3
{

/**
 * Writes history.ndjson in the order of the calls. It holds only those operations in memory that
 * were under way at the same time.
 */
class HistoryFile
{
  public:
    /** @param operation that has just ended */
    void Add(const ClientOperation& operation);

    void Write(const ChosenFiles& files) const;

  private:
    struct Line
    {
        std::chrono::nanoseconds call;
        uint64_t client;
        uint64_t request;
        std::chrono::nanoseconds end;
        std::size_t length;
    };

    Spool<Line> m_lines; //!< in the order of their ends
    Spool<char> m_texts; //!< of these lines
    std::chrono::nanoseconds m_longestWait{};
};

} // namespace ns3

#endif /* HISTORY_FILE_H */
