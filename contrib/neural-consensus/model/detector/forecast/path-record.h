// SPDX-License-Identifier: MIT
#ifndef PATH_RECORD_H
#define PATH_RECORD_H

#include "heap-record.h"
#include "lateness-record.h"
#include "path-trend.h"
#include "periods.h"
#include "rare-silences.h"
#include "recent-past.h"
#include "rhythm.h"
#include "stall-record.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>

/**
 * @file
 * What an observer remembers of the path from a peer, and what a forecast is made from.
 *
 * A heartbeat is *due* a period after the last one was sent, and as long on its way as the quickest
 * of the last four; never before the last one arrived. Its *lateness* runs from then on. Its
 * *delay* is what it took longer than the quickest one of the last minute, so clocks need not
 * agree.
 */
namespace ns3::forecast
{

constexpr std::size_t FIRST_STALL_INPUT = 56;
constexpr std::size_t INPUTS = FIRST_STALL_INPUT + 2 * StallRecord::INPUTS + HeapRecord::INPUTS + 8;

/** Numbers that a forecast is made from, mostly logarithms: see PathRecord::Describe(). */
using Inputs = std::array<float, INPUTS>;

/**
 * What other paths of an observer can tell of one path: the logarithms of
 * LatenessRecord::Tail::lateness, then of the highest delay and lateness in 1 s and in 5 s.
 */
using Trouble = std::array<float, LatenessRecord::RANKS + 4>;
constexpr Trouble NO_TROUBLE{-9, -9, -9, -9, -9, -9, -9, -9, -9, -9}; //!< below any logarithm here

/** The time before a heartbeat, in periods. */
struct Silence
{
    float length{0};   //!< since the last one
    float lateness{0}; //!< from 0 up
    //! Whether the silence was far beyond all on record, and one of a kind (RareSilences). It then
    //! is taken for a failure that has ended, and left out: the next one is to be noticed as soon.
    bool isFailure{false};
};

/** The path from one peer. Pure: time comes with the calls, on the observer's clock. */
class PathRecord
{
  public:
    /** @param period of the heartbeats, above 0 */
    explicit PathRecord(Nanos period);

    /**
     * @param heartbeat newer than all before
     * @param restarted whether its sender, or the observer, restarted since the last one
     * @param common trouble of the observer's paths
     * @return the silence that it ends; nothing for the first one and after a restart
     */
    std::optional<Silence> Add(const detection::PeerArrival& heartbeat,
                               bool restarted,
                               const Trouble& common = NO_TROUBLE);

    /** @return how long after the last heartbeat the next one is due, from 0 to a period */
    Nanos UntilDue() const;

    /** @return the lateness of the next heartbeat if it arrives then, in periods */
    float LatenessAt(Nanos arrival) const;

    /** @return the time from the first heartbeat to the last one */
    Nanos Age() const;

    /** @return the longest silence on record, in periods */
    float LongestSilence() const;

    /** @return the highest delay of the last ten minutes, in periods */
    float HighestDelay() const;

    /** @return the trouble of this path, without what is too old by now */
    Trouble TroubleAt(Nanos now) const;

    /**
     * New inputs are appended, so that earlier weights keep their meaning.
     *
     * @return logarithms, as of the last heartbeat. *Common* ones are the higher of this path's
     *         and of `common`.
     * - its delay and lateness
     * - highest delay, highest lateness and share of losses in 1, 5, 20, 60 and 600 s
     * - lateness that 1, 4, 16 and 64 heartbeats reached on this path, and the common ones
     * - the common highest delay and lateness in 1 and 5 s
     * - how many heartbeats the record rests on, twice
     * - PathTrend::Describe() and Rhythm::Describe()
     * - common lateness that 256 and 1024 heartbeats reached, and how steeply the tail ends
     * - how much unrest came before the latest 4 and 64, and how much there is now
     * - the period in seconds
     * - StallRecord::Describe() for all stalls, and for those near the longest ones
     * - HeapRecord::Describe()
     * - lateness that 2, 8, 32 and 128 heartbeats reached, and the steps from 4 to 64
     */
    Inputs Describe(const Trouble& common = NO_TROUBLE) const;

  private:
    Silence Judge(Nanos now, bool losesHeartbeats, const Trouble& common);
    void RememberStall(const StallRecord::Stall& stall);
    Nanos ExcessOf(Nanos now, Nanos delay);
    void Remember(Nanos now, Nanos delay, const Silence& silence);

    /** The least delay within a piece of time. */
    struct Quickest
    {
        int64_t number{std::numeric_limits<int64_t>::min()};
        Nanos delay{};
    };

    Nanos m_period;
    Nanos m_origin{};  //!< when the first heartbeat arrived; other moments count from it
    Nanos m_begun{};   //!< when the first one after a failure did
    Nanos m_arrived{}; //!< the last one
    uint64_t m_sequence{0};
    Nanos m_lastDelay{};
    Nanos m_due{};
    bool m_any{false};
    float m_delay{0};    //!< of the last one, above the usual
    float m_lateness{0}; //!< of the last one
    std::array<Quickest, 5> m_quickest;
    std::array<RecentPast, 5> m_past;
    PathTrend m_trend;
    LatenessRecord m_record;
    Rhythm m_rhythm;
    RareSilences m_rare;
    StallRecord m_stalls;
    StallRecord m_longStalls;
    HeapRecord m_heap;
};

} // namespace ns3::forecast

#endif /* PATH_RECORD_H */
