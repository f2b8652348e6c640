// SPDX-License-Identifier: MIT
#ifndef WAITS_H
#define WAITS_H

#include "lateness-distribution.h"

#include <array>
#include <cstddef>

/**
 * @file
 * How long to wait for a heartbeat, given how late a healthy peer's may be.
 *
 * Waiting costs time if the peer has crashed, and not waiting costs a mistake if it has not. Where
 * a mistake costs m periods, the best moment to suspect a peer is that with the least t + m *
 * (chance that the heartbeat is later than t). One m serves a whole network: then a mistake is made
 * where it saves most.
 */
namespace ns3::forecast
{

/** What a mistake may cost, in periods: each four times the one before. */
constexpr std::size_t COSTS = 13;
constexpr double LEAST_COST = 3;
constexpr double COST_STEP = 4;

/** Moments at which a suspicion may begin. */
constexpr std::size_t MOMENTS = 80;

/** How late a heartbeat may be for each cost of a mistake. */
struct Waits
{
    std::array<double, COSTS> lateness{}; //!< in periods
    std::array<double, COSTS> chance{};   //!< that a healthy peer's is later
    double chosen{0};                     //!< for the cost that was asked for
};

/** What a distribution says of all moments, to be asked for any cost of a mistake. */
class Outlook
{
  public:
    Outlook() = default;

    /** @param distribution of the next heartbeat */
    explicit Outlook(const LatenessDistribution<double>& distribution);

    /** @param chances that the next heartbeat is later than each of Moments() */
    explicit Outlook(const std::array<float, MOMENTS>& chances);

    /** @return the latenesses at which a suspicion may begin, in periods, the least one first */
    static const std::array<double, MOMENTS>& Moments();

    /** @param cost of a mistake, in periods */
    Waits Find(double cost) const;

    /** @return as Find(), without a chosen wait */
    const Waits& GetWaits() const;

    /**
     * The surprise at a silence is -ln P(the heartbeat is later). In a long, flat tail it is
     * higher: -ln of the probability that each further period of waiting brings the heartbeat, at
     * best.
     *
     * @param surprise in nats, above 0
     * @return the lateness that reaches it, in periods
     */
    double LatenessAt(int surprise) const;

    /** @return how much of the time between two latenesses is expected to be spent waiting */
    double ExpectedWait(double from, double to) const;

    /**
     * @param cost of giving up, in periods
     * @return the lateness at which to give up, so that waiting and giving up cost least together
     */
    double Patience(double cost) const;

  private:
    std::array<float, MOMENTS> m_chances{}; //!< that the heartbeat is later
    Waits m_waits;                          //!< without the chosen one
};

} // namespace ns3::forecast

#endif /* WAITS_H */
