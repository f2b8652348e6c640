#ifndef HEARTBEAT_READER_H
#define HEARTBEAT_READER_H

#include "model/codec/table-columns.h"
#include "study/files/line-reader.h"

#include "ns3/peer-arrival.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{

/**
 * @param text seconds in decimals, as -12.345678901; more than 9 are rounded
 * @return the time in ns, or nothing where the text is none or lies beyond 3e9 s
 */
std::optional<detection::Nanos> ParseFileTime(std::string_view text);

/**
 * Reads a time as tables have it.
 * @param table that the cell is from
 * @param cell with a number of seconds, a number with a unit, or a moment
 * @param unit of a bare number, nothing for seconds
 * @return the time in ns, or nothing where the cell has none
 */
std::optional<detection::Nanos> ParseTimeCell(codec::TextTable& table,
                                              std::string_view cell,
                                              const std::string& unit);

/**
 * @param cell with a whole number, as 7 or 7.0
 * @param number set to it
 * @return whether the cell has one
 */
bool ParseWholeCell(std::string_view cell, uint64_t& number);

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
 * Reads a recording of heartbeats (`heartbeats.csv`, doc/files.md) row by row: a codec::TextTable
 * with the columns `observer,target,seq,sent_s,arrived_s`, of which the first two may be left out
 * together. The columns `young,old` may follow.
 */
class HeartbeatReader
{
  public:
    /**
     * Opens a file and reads its header.
     * @throws std::runtime_error in one line
     */
    explicit HeartbeatReader(const std::string& path);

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

  private:
    enum Column
    {
        OBSERVER,
        TARGET,
        SEQUENCE,
        SENT,
        ARRIVED,
        YOUNG,
        OLD
    };

    codec::TableColumns FindColumns(const std::string& path);

    std::string_view Cell(Column column) const
    {
        return m_columns.Cell(m_row, column);
    }

    uint32_t Server(Column column);
    std::optional<detection::Nanos> Time(Column column);
    float Share(Column column);

    LineReader m_lines;
    codec::TextTable m_table;
    codec::TextTable::Row m_row;
    bool m_hasArrivals{false}; //!< whether a heartbeat arrived after 0 s
    bool m_hasHeap{false};     //!< whether the file has these columns
    codec::TableColumns m_columns;
    std::size_t m_width{0}; //!< cells in the header
};

} // namespace ns3

#endif /* HEARTBEAT_READER_H */
