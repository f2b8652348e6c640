// SPDX-License-Identifier: MIT
#ifndef RECORDING_TABLE_H
#define RECORDING_TABLE_H

#include "nanoseconds.h"
#include "table-columns.h"
#include "text-table.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3::codec
{

/**
 * The rows of a recording of heartbeats as they are written. Recording says what they mean.
 *
 * - A heartbeat is lost where its arrival is empty, or 0 or -1 and before its sending. The latter
 *   is a time only after an arrival before 0.
 * - A table with a column such as `status` or `lost` is refused: import-recording reads those.
 * - The sendings of a pair may go back if its numbers do, too. Otherwise a clock was set back.
 * - The header may come again, as where files were put one behind the other.
 * - A last line without an end is left out if it is no good, or its arrival lacks digits: that is
 *   shorter than the one before, and quicker than all.
 */
class RecordingTable
{
  public:
    /** A row. */
    struct Heartbeat
    {
        std::size_t line{0};                      //!< of the file
        std::size_t pair{0};                      //!< index in Pairs()
        uint64_t sequence{0};                     //!< counted where the table has none
        Nanos sent{};                             //!< by the target's clock
        std::optional<Nanos> arrived;             //!< by the observer's; nothing where it is lost
        std::optional<std::array<float, 2>> heap; //!< young and old, where the row has them
    };

    /** What the column `kind` says of the time from sending to arrival. */
    enum class Kind
    {
        UNSTATED, //!< two clocks may have taken the times
        ONE_WAY,  //!< a delay on one clock
        ROUND_TRIP
    };

    /** A server. All spellings of its name or number are one. */
    struct Host
    {
        std::optional<std::string> name; //!< as first written; nothing if its column is missing
        std::size_t line{0};             //!< in which it first appears
    };

    /** An observer and a target. */
    struct Pair
    {
        std::size_t observer{0};   //!< index in Hosts()
        std::size_t target{0};     //!< index in Hosts()
        Kind kind{Kind::UNSTATED}; //!< of all its rows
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

    /** @return the end of a message on a header without these columns */
    static std::string ExpectedHeader();

    /**
     * @param lines of the table; outlive this
     * @param table whose header was read last; outlives this
     * @param header that header
     * @throws std::runtime_error `name:line: what` where the header is not that of a recording
     */
    RecordingTable(TextLines& lines, TextTable& table, const TextTable::Row& header);

    /**
     * @param heartbeat set to the next row
     * @return false at the end
     * @throws std::runtime_error `name:line: what: expected ...`
     */
    bool Next(Heartbeat& heartbeat);

    /** @return the hosts of the rows so far, in the order in which they appeared */
    const std::vector<Host>& Hosts() const;

    /** @return the pairs of the rows so far, in the order in which they appeared */
    const std::vector<Pair>& Pairs() const;

    /** @return whether the rows of each pair were in the order of their sending so far */
    bool IsInOrder() const;

    /** @return whether the last row was cut off, and left out */
    bool IsCutOff() const;

  private:
    /** What the rows of a pair have told so far. */
    struct Past
    {
        uint64_t count{0};         //!< of rows
        uint64_t sequence{0};      //!< of the last row
        Nanos sent{};              //!< of the last row
        Nanos arrived{};           //!< of the last row that has an arrival
        std::size_t digits{0};     //!< of that arrival
        Nanos least{Nanos::max()}; //!< of the delays
    };

    void Read(Heartbeat& heartbeat, bool mayBeCut);
    void CheckOrder(const Heartbeat& heartbeat, const Past& past) const;
    bool LacksEnd(Nanos delay, const Past& past) const;
    Kind KindOfRow() const;
    std::size_t FindHost(Column column);
    std::size_t FindPair();
    Nanos Time(Column column);
    float Share(Column column);
    [[noreturn]] void RefuseCell(Column column, const std::string& expected) const;

    TextLines& m_lines;
    TextTable& m_table;
    TableColumns m_columns;
    TableColumns m_kind;    //!< only that column
    std::size_t m_width;    //!< cells in the header
    std::string m_sentName; //!< one of them
    bool m_hasHeap;
    TextTable::Row m_row;
    std::vector<Host> m_hosts;
    std::vector<Pair> m_pairs;
    std::vector<Past> m_pasts;                                            //!< by pair
    std::map<std::string, std::size_t> m_hostIndices;                     //!< by SpellingKey()
    std::map<std::pair<std::size_t, std::size_t>, std::size_t> m_byHosts; //!< indices of pairs
    std::unordered_map<std::string, std::size_t> m_byCells;               //!< indices of pairs
    std::string m_key; //!< the cells of the last row's pair; keeps its memory
    bool m_isInOrder{true};
    bool m_isCut{false}; //!< the last row
};

} // namespace ns3::codec

#endif /* RECORDING_TABLE_H */
