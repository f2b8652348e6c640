// SPDX-License-Identifier: MIT
#ifndef TRACK_RECORD_H
#define TRACK_RECORD_H

#include "costs.h"

#include "ns3/neural-types.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>

namespace ns3::leadership
{

/**
 * What clients really got in the last two minutes in which one server led. Clients report to all
 * servers, so each keeps such a record of each, and a change of the leader loses none.
 *
 * A bad record expires after a back-off, so that the server gets another chance. The back-off grows
 * with the time that clients lost, and doubles with each chance that ends badly.
 *
 * The record also has the recent terms in which the server was slow, which tell load from a fault.
 */
class TrackRecord
{
  public:
    /** Clients report once in about this time. */
    static constexpr Nanos STEP = std::chrono::seconds(1);

    /** Takes the sums of the clients' reports since the observer's start, and adds what is new. */
    void TakeReports(Nanos now, uint64_t requests, uint64_t late);
    /** Takes these sums without adding anything, where the leader is not to blame. */
    void SkipReports(uint64_t requests, uint64_t late);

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

    /**
     * Takes a moment at which the server leads and is slow.
     * @param term in which it leads
     * @param cause that is reported, or NONE
     * @param loss by its delays
     */
    void AddSlowness(uint64_t term, neural::FailureCause cause, double loss);

    /** Drops what AddSlowness() has taken. */
    void ForgetSlowness();

    /** Drops only the losses, and keeps the terms. */
    void ForgetWorstSlowness();

    /** @return the number of terms in which the server was slow for a cause; NONE for any */
    int SlowTerms(neural::FailureCause cause) const;

    /** @return the highest loss by its delays in these terms */
    double WorstSlowness() const;

  private:
    struct Terms
    {
        int count{0};
        std::optional<uint64_t> last;
    };

    bool IsBad() const;

    std::deque<double> m_lateShares; //!< by second, the oldest first
    double m_lost{0};                //!< their sum without the worst, which any election may cause
    Nanos m_ledAt{};
    uint64_t m_requests{0};                            //!< of the reports that were added
    uint64_t m_late{0};                                //!< likewise
    int m_badChances{0};                               //!< in a row
    std::map<neural::FailureCause, Terms> m_slowTerms; //!< NONE has those of all causes
    double m_worstSlowness{0};
};

} // namespace ns3::leadership

#endif /* TRACK_RECORD_H */
