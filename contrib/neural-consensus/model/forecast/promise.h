// SPDX-License-Identifier: MIT
#ifndef PROMISE_H
#define PROMISE_H

#include "waits.h"

#include "ns3/peer-arrival.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <optional>

namespace ns3::forecast
{

/**
 * Learns what a mistake has to cost on one path, so that its healthy peer is suspected as often as
 * promised. A young path has no record of mistakes, so there a mistake costs as much as the time in
 * which one is allowed. That cost fades into the learned one.
 */
class Promise
{
  public:
    using Nanos = detection::Nanos;

    /** Age from which a path is no longer young. */
    static constexpr std::chrono::minutes YOUTH{10};

    /**
     * @param mistakes an hour, above 0
     * @param period of the heartbeats
     * @param together whether a suspicion only counts where other observers agree
     */
    Promise(double mistakes, Nanos period, bool together = false);

    /** Has a mistake always cost so much, whatever that does to the promise. */
    void Fix(double cost);

    /** @return whether Fix() was called */
    bool IsFixed() const;

    /** @return from 1 for a new path down to 0 at the age of YOUTH */
    double Youth() const;

    /** @return what a mistake about the next heartbeat costs, in periods */
    double Cost(const Outlook& next) const;

    /**
     * A heartbeat arrived.
     * @param now when, since the observer began to learn
     * @param silence before it, in periods
     * @param waits that were forecast for it
     * @param lateness in periods
     */
    void Add(Nanos now, double silence, const Waits& waits, double lateness);

    /**
     * A suspicion was wrong for which others have to agree. The fewer do, the more often it may be.
     * @param agreed whether enough of them did
     */
    void OnRefuted(bool agreed);

  private:
    std::array<double, COSTS> Rates(const Waits& next) const;
    double LearnedCost(double allowed, const Waits& next) const;

    bool m_together;                        //!< whether others have to agree
    Nanos m_period;                         //!< of the heartbeats
    std::optional<double> m_fixed;          //!< cost, if it is not learned
    double m_allowed;                       //!< mistakes a period
    Nanos m_now{};                          //!< of the last heartbeat
    Nanos m_faded{};                        //!< when counts were last lowered
    double m_periods{0};                    //!< that count
    std::array<double, COSTS> m_expected{}; //!< mistakes, by the forecasts
    std::array<double, COSTS> m_made{};     //!< those there would have been
    double m_refuted{0};                    //!< own suspicions, where others have to agree
    double m_agreed{0};                     //!< those of them with which they did
};

} // namespace ns3::forecast

#endif /* PROMISE_H */
