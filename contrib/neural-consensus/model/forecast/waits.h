// SPDX-License-Identifier: MIT
#ifndef WAITS_H
#define WAITS_H

#include "lateness-law.h"

#include <array>
#include <cstddef>

/**
 * @file
 * How long to wait for a heartbeat, given how late a healthy peer's may be.
 *
 * Waiting costs time if the peer has crashed, and not waiting costs a mistake if it has not. Where
 * a mistake is worth m periods, the best moment to suspect a peer is that with the least t + m *
 * (chance that the heartbeat is later than t). One m serves a whole network: then a mistake is made
 * where it saves most.
 */
namespace ns3::forecast
{

/** What a mistake may be worth, in periods: each four times the one before. */
constexpr std::size_t WORTHS = 13;
constexpr double LEAST_WORTH = 3;
constexpr double WORTH_STEP = 4;

/** Moments at which a suspicion may begin. */
constexpr std::size_t MOMENTS = 80;

/** How late a heartbeat may be for each worth of a mistake. */
struct Waits
{
    std::array<double, WORTHS> lateness{}; //!< in periods
    std::array<double, WORTHS> chance{};   //!< that a healthy peer's is later
    double chosen{0};                      //!< for the worth that was asked for
};

/** What a law says of all moments, to be asked for any worth of a mistake. */
class Outlook
{
  public:
    Outlook() = default;

    /** @param law of the next heartbeat */
    explicit Outlook(const LatenessLaw<double>& law);

    /** @param worth of a mistake, in periods */
    Waits Find(double worth) const;

  private:
    std::array<float, MOMENTS> m_chances{}; //!< that the heartbeat is later
    Waits m_waits;                          //!< without the chosen one
};

} // namespace ns3::forecast

#endif /* WAITS_H */
