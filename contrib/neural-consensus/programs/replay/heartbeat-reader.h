#ifndef HEARTBEAT_READER_H
#define HEARTBEAT_READER_H

#include "model/codec/recording-table.h"
#include "model/codec/table-cells.h"
#include "programs/files/line-reader.h"

#include "ns3/peer-arrival.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

using codec::ParseFileTime;
using codec::ParseTimeCell;
using codec::ParseWholeCell;

/** A heartbeat of a recording. */
struct RecordedHeartbeat
{
    uint32_t observer{0};                       //!< server, 0 where the file does not say
    uint32_t target{0};                         //!< server that sent it, likewise
    uint64_t sequence{0};                       //!< its number
    detection::Nanos sent{};                    //!< by the target's clock
    std::optional<detection::Nanos> arrived;    //!< by the observer's clock; nothing where lost
    std::optional<detection::HeapReading> heap; //!< of the target, where the file tells it
};

/**
 * Reads a recording of heartbeats (`heartbeats.csv`, doc/reference/files.md) row by row: a
 * codec::RecordingTable with `seq`, and with both servers or neither. Servers with names get
 * numbers in the order in which they appear.
 */
class HeartbeatReader
{
  public:
    /**
     * Opens a file and reads its header.
     * @throws std::runtime_error in one line
     */
    explicit HeartbeatReader(const std::string& path);

    /** Reads all rows into memory, so that Next() gives them in the order of their sending. */
    void Sort();

    /**
     * @param heartbeat set to the next row
     * @return false at the end
     * @throws std::runtime_error `path:line: what: expected ...`
     */
    bool Next(RecordedHeartbeat& heartbeat);

    /** @return whether the file names observers and targets */
    bool HasPairs() const;

    /** @return the lines below */
    const LineReader& Lines() const;

    /** @return whether Next() has given the rows of each pair in the order of their sending */
    bool IsInOrder() const;

    /** @return what the user should know of how the rows so far were read, a sentence each */
    std::vector<std::string> Notes();

  private:
    codec::TextTable::Row ReadHeader(const std::string& path);
    bool Read(RecordedHeartbeat& heartbeat);
    uint32_t Server(const char* role, const std::string& cell);

    LineReader m_lines;
    codec::TextTable m_table;
    bool m_hasPairs{false};
    codec::RecordingTable m_rows;
    std::vector<std::pair<uint32_t, uint32_t>> m_servers;   //!< by pair of m_rows
    bool m_hasNumbers{false};                               //!< whether a server had one
    std::map<std::string, uint32_t> m_numbers;              //!< of names, by codec::SpellingKey()
    std::string m_names;                                    //!< with their numbers, for a note
    std::optional<std::vector<RecordedHeartbeat>> m_sorted; //!< what is left, the next one last
};

} // namespace ns3

#endif /* HEARTBEAT_READER_H */
