// SPDX-License-Identifier: MIT
#ifndef RECORDING_TABLE_H
#define RECORDING_TABLE_H

#include "table-columns.h"
#include "text-table.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace ns3::codec
{

/**
 * The rows of a recording of heartbeats (doc/reference/files.md), for replays and for networks
 * alike. python/neural_consensus/recording.py reads by the same rules:
 *
 * - A heartbeat is lost where its arrival is empty, or 0 or -1 and before its sending. The latter
 *   is a time only after an arrival before 0.
 * - It is also lost where a column such as `status` has a word such as `Timeout`.
 * - The sendings of a pair may go back if its numbers do, too. Otherwise a clock was set back.
 * - The header may come again, as where files were put one behind the other.
 * - A last line without an end is left out if it is no good, or its arrival lacks digits: that is
 *   shorter than the one before, and quicker than all.
 */
class RecordingTable
{
  public:
    using Nanos = std::chrono::nanoseconds;

    /** A row. */
    struct Heartbeat
    {
        std::size_t pair{0};                      //!< index in Pairs()
        uint64_t sequence{0};                     //!< counted where the table has none
        Nanos sent{};                             //!< by the target's clock
        std::optional<Nanos> arrived;             //!< by the observer's; nothing where it is lost
        std::optional<std::array<float, 2>> heap; //!< young and old, where the row has them
    };

    /** An observer and a target, and what their rows have told so far. */
    struct Pair
    {
        std::string observer;      //!< as it is written; empty without that column
        std::string target;        //!< likewise
        uint64_t count{0};         //!< of rows
        uint64_t sequence{0};      //!< of the last row
        Nanos sent{};              //!< likewise
        Nanos arrived{};           //!< of the last row that has an arrival
        std::size_t digits{0};     //!< of that arrival
        Nanos least{Nanos::max()}; //!< of the delays
    };

    /** Positions in ColumnsOf(). */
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

    /** @return the columns of a recording in this header; only the two times have to be there */
    static TableColumns ColumnsOf(const TextTable::Row& header);

    /**
     * @param lines of the table; outlive this
     * @param table whose header was read last; outlives this
     * @param header that header, with nothing wrong in ColumnsOf()
     */
    RecordingTable(TextLines& lines, TextTable& table, const TextTable::Row& header);

    /**
     * @param heartbeat set to the next row
     * @return false at the end
     * @throws std::runtime_error `name:line: what: expected ...`
     */
    bool Next(Heartbeat& heartbeat);

    /** @return those of the rows so far, in the order in which they appeared */
    const std::vector<Pair>& Pairs() const;

    /** @return whether the rows of each pair were in the order of their sending so far */
    bool IsInOrder() const;

    /** @return what the user should know of how the rows so far were read, a sentence each */
    std::vector<std::string> Notes() const;

  private:
    void Read(Heartbeat& heartbeat, bool mayBeCut);
    bool HasFailed() const;
    std::size_t FindPair();
    Nanos Time(Column column);
    float Share(Column column);
    [[noreturn]] void RefuseCell(Column column, const std::string& expected) const;

    TextLines& m_lines;
    TextTable& m_table;
    TableColumns m_columns;
    std::size_t m_width;    //!< cells in the header
    std::string m_sentName; //!< one of them
    bool m_hasHeap;
    std::vector<std::size_t> m_statuses; //!< places of the columns that may name a failure
    bool m_hasFailures{false};           //!< in rows that have an arrival
    TextTable::Row m_row;
    std::vector<Pair> m_pairs;
    std::unordered_map<std::string, std::size_t> m_indices; //!< by the cells of a pair
    std::string m_key;                                      //!< of the last row; keeps its memory
    bool m_isInOrder{true};
    bool m_hasMarks{false}; //!< of lost heartbeats
    bool m_isCut{false};    //!< the last row
};

} // namespace ns3::codec

#endif /* RECORDING_TABLE_H */
