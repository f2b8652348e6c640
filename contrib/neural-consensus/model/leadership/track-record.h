// SPDX-License-Identifier: MIT
#ifndef TRACK_RECORD_H
#define TRACK_RECORD_H

#include "costs.h"

#include <cstddef>
#include <cstdint>
#include <deque>

namespace ns3::leadership
{

/**
 * What clients really got in the last two minutes in which one server led. Clients report to all
 * servers, so each keeps such a record of each, and a change of the leader loses none.
 *
 * A bad record expires after a while, so that the server gets another chance.
 */
class TrackRecord
{
  public:
    /** Clients report once in about this time. */
    static constexpr Nanos STEP = std::chrono::seconds(1);

    /** Takes the sums of the clients' reports since the observer's start, and adds what is new. */
    void TakeReports(Nanos now, uint64_t requests, uint64_t late);

    /** Takes about a second under this server, with the share of its requests that were late. */
    void Add(Nanos now, double lateShare);

    /**
     * @return the share of the time that clients lost under this server, beyond what chance and the
     *         record of another one explain; a record that is not known counts as clean
     */
    double ExcessOver(const TrackRecord& other, Nanos now) const;

    /** @return the seconds that clients lost in the last so many under this server */
    double LostInLast(std::size_t seconds) const;

    /** @return whether the server has led, and its record has not expired */
    bool IsKnown(Nanos now) const;

    /** @return whether the server has led for only a few seconds */
    bool IsShort() const;

  private:
    bool IsBad() const;

    std::deque<double> m_lateShares; //!< by second, the oldest first
    double m_lost{0};                //!< their sum without the worst, which any election may cause
    Nanos m_ledAt{};
    uint64_t m_requests{0}; //!< of the reports that were added
    uint64_t m_late{0};     //!< likewise
};

} // namespace ns3::leadership

#endif /* TRACK_RECORD_H */
