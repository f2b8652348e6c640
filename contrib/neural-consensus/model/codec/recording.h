// SPDX-License-Identifier: MIT
#ifndef CODEC_RECORDING_H
#define CODEC_RECORDING_H

#include "clock-drift.h"
#include "nanoseconds.h"
#include "recording-file.h"
#include "session-gaps.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ns3::codec
{

/**
 * A recording of heartbeats, as replays, networks and the tools in Python all get it
 * (doc/design/more-files.md has the rules). Its times are on one clock, each lost heartbeat has a
 * row, and the gaps between sessions are left out.
 *
 * Memory does not grow with a file whose pairs are each in the order of sending: it is read in
 * several passes instead. Rows that are appended after the first pass are left out.
 */
class Recording
{
  public:
    using Heartbeat = RecordingTable::Heartbeat;
    using Host = RecordingTable::Host;
    using Kind = RecordingTable::Kind;
    using Visitor = std::function<void(const Heartbeat&)>;

    /** An observer and a target, with what all their rows tell. */
    struct Pair : RecordingTable::Pair
    {
        Nanos period{}; //!< median time between two sendings; 0 if that is not known

        /** @return the longest time between two sendings of one session */
        Nanos LongestStep() const;
    };

    /**
     * Reads and checks a file.
     * @param path of a file, not a pipe
     * @param progress may be null
     * @throws std::runtime_error `path:line: what: expected ...`
     */
    Recording(const std::string& path, const ReadingProgress& progress);

    /**
     * Reads and checks a table that cannot be read twice, and keeps its rows in memory.
     * @param name of its file, for messages
     * @param table before its first row
     * @param comment of its gzip data, if any
     * @param afterRow may end the reading with an exception
     * @throws std::runtime_error `name:line: what: expected ...`
     */
    Recording(const std::string& name,
              RecordingTable& table,
              const std::string& comment,
              const std::function<void()>& afterRow);

    /**
     * Visits all heartbeats, those of each pair in the order of their sending.
     * @param visit gets each
     * @param progress may be null
     */
    void ForEach(const Visitor& visit, const ReadingProgress& progress = nullptr) const;

    /** @return the name of the file */
    const std::string& Name() const;

    /** @return the hosts, in the order in which they appear */
    const std::vector<Host>& Hosts() const;

    /** @return the pairs, in the order in which they appear */
    const std::vector<Pair>& Pairs() const;

    /** @return the times that are left out */
    const SessionGaps& Gaps() const;

    /** @return what the user should know of the file, a sentence each */
    const std::vector<std::string>& Notes() const;

  private:
    struct Tally;
    class Stepper;

    void Hold(RecordingTable& table, const std::function<void()>& afterRow);
    void Adopt(const RecordingTable& table);
    void Count(const Heartbeat& heartbeat, std::vector<Tally>& tallies);
    void Interpret(std::vector<Tally>& tallies, const ReadingProgress& progress);
    void CheckArrivals(const std::vector<Tally>& tallies) const;
    void FindPeriods(std::vector<Tally>& tallies, const ReadingProgress& progress);
    void FindDrifts(std::vector<Tally>& tallies);
    void AlignClocks(const std::vector<Tally>& tallies);
    void FindGaps(const ReadingProgress& progress);
    void ForEachRow(const Visitor& visit, const ReadingProgress& progress) const;
    Heartbeat OnOneClock(Heartbeat heartbeat) const;
    [[noreturn]] void Refuse(const std::string& what) const;

    /** What is added to the times of a pair. */
    struct Correction
    {
        Nanos sent{};
        Nanos arrived{};
        ClockDrift drift{}; //!< which is taken from the arrivals
    };

    std::string m_name;
    std::optional<std::vector<Heartbeat>> m_held; //!< the rows, if the file is not read again
    uint64_t m_rows{0};                           //!< of the first pass
    bool m_listsAllLosses{false};                 //!< whether a number without a row is no loss
    std::vector<Host> m_hosts;
    std::vector<Pair> m_pairs;
    std::vector<Correction> m_corrections; //!< by pair
    SessionGaps m_gaps;
    std::vector<std::string> m_notes;
};

} // namespace ns3::codec

#endif /* CODEC_RECORDING_H */
