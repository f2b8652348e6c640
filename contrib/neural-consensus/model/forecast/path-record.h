// SPDX-License-Identifier: MIT
#ifndef PATH_RECORD_H
#define PATH_RECORD_H

#include "lateness-record.h"
#include "path-trend.h"
#include "periods.h"
#include "recent-past.h"
#include "rhythm.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>

/**
 * @file
 * What an observer remembers of the paths from its peers, and what a forecast is made from.
 *
 * A heartbeat is *due* a period after the last one was sent, and as long on its way as the quickest
 * of the last four; never before the last one arrived. Its *lateness* runs from then on. Its
 * *delay* is what it took longer than the quickest one of the last minute, so clocks need not
 * agree.
 */
namespace ns3::forecast
{

/** Numbers that a forecast is made from, logarithms all: see PathRecord::Describe(). */
constexpr std::size_t INPUTS = 56;
using Inputs = std::array<float, INPUTS>;

/** What all paths of one observer have in common. */
struct ObserverRecord
{
    /** @return the time since the first call, so that it does not matter what a clock shows */
    Nanos Since(Nanos now)
    {
        begun = begun.value_or(now);
        return now - *begun;
    }

    std::optional<Nanos> begun; //!< when the first heartbeat arrived
    std::size_t paths{0};       //!< how many there are
    RecentPast second{std::chrono::seconds(1)};
    RecentPast moment{std::chrono::seconds(5)};
    LatenessRecord lateness;
    Rhythm rhythm;
};

/** The time before a heartbeat, in periods. */
struct Silence
{
    float length{0};   //!< since the last one
    float lateness{0}; //!< from 0 up
    //! Whether the silence was far beyond all on record. It then is taken for a failure that has
    //! ended, and not remembered: the next one is to be noticed as soon.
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
     * @param observer takes what all paths have in common
     * @return the silence that it ends; nothing for the first one and after a restart
     */
    std::optional<Silence> Add(const detection::PeerArrival& heartbeat,
                               bool restarted,
                               ObserverRecord& observer);

    /** @return how long after the last heartbeat the next one is due, from 0 to a period */
    Nanos UntilDue() const;

    /** @return the silence, in periods, that is too long for a healthy peer in this network */
    float ShortestFailure(const ObserverRecord& observer) const;

    /**
     * New inputs are appended, so that earlier weights keep their meaning.
     *
     * @return logarithms, as of the last heartbeat, which has to be the observer's last one:
     * - its delay and lateness
     * - highest delay, highest lateness and share of losses in 1, 5, 20, 60 and 600 s
     * - lateness that 1, 4, 16 and 64 heartbeats reached on this path, and on all paths for each
     * - highest delay and lateness on any path in 1 and 5 s
     * - how many heartbeats these records rest on
     * - PathTrend::Describe() and Rhythm::Describe()
     * - lateness that 256 and 1024 heartbeats reached, and how steeply the tail ends
     * - how much unrest came before the latest 4 and 64, and how much there is now
     * - the period in seconds
     */
    Inputs Describe(const ObserverRecord& observer) const;

  private:
    Silence SilenceUntil(Nanos now, const ObserverRecord& observer) const;
    Nanos ExcessOf(Nanos now, Nanos delay);
    void Remember(Nanos now, Nanos delay, const Silence& silence, ObserverRecord& observer);

    /** The least delay within a piece of time. */
    struct Quickest
    {
        int64_t number{std::numeric_limits<int64_t>::min()};
        Nanos delay{};
    };

    Nanos m_period;
    Nanos m_begun{};   //!< when the first heartbeat arrived
    Nanos m_arrived{}; //!< the last one
    Nanos m_lastDelay{};
    Nanos m_due{};
    bool m_any{false};
    float m_delay{0};    //!< of the last one, above the usual
    float m_lateness{0}; //!< of the last one
    std::array<Quickest, 5> m_quickest;
    std::array<RecentPast, 5> m_past;
    PathTrend m_trend;
    LatenessRecord m_record;
};

} // namespace ns3::forecast

#endif /* PATH_RECORD_H */
