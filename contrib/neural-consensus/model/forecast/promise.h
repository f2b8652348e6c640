// SPDX-License-Identifier: MIT
#ifndef PROMISE_H
#define PROMISE_H

#include "waits.h"

#include "ns3/peer-arrival.h"

#include <array>
#include <cstddef>
#include <optional>

namespace ns3::forecast
{

/**
 * Learns what a mistake has to cost on one path, so that its healthy peer is suspected as often as
 * promised.
 */
class Promise
{
  public:
    using Nanos = detection::Nanos;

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

    /** @return whether so few heartbeats have come that no forecast can keep the promise */
    bool IsNew() const;

    /** @return what a mistake costs at present, in periods */
    double Cost() const;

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
    std::array<double, COSTS> Rates() const;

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
