// SPDX-License-Identifier: MIT
#ifndef LATENESS_DISTRIBUTION_H
#define LATENESS_DISTRIBUTION_H

#include "model/codec/quick-exp.h"

#include <array>
#include <cmath>
#include <cstddef>

/**
 * @file
 * How late the next heartbeat of a healthy peer may be.
 */
namespace ns3::forecast
{

/**
 * The chance that a heartbeat is later than so many periods. A mixture of two kinds of
 * distributions:
 *
 * - Four log-logistic ones for heartbeats that are held up. Their tails are power laws, as those of
 *   real stalls are, also where data are rare.
 * - One for heartbeats that are lost: the next one comes a whole number of periods later, with a
 *   small delay. So a deadline is best right after a heartbeat was due.
 *
 * @tparam Real double, or a number that knows its derivatives
 */
template <typename Real>
class LatenessDistribution
{
  public:
    static constexpr std::size_t HELD_UP = 4;
    static constexpr std::size_t PARAMETERS = 3 * HELD_UP + 5;

    using Parameters = std::array<Real, PARAMETERS>;

    /**
     * @param raw what the network says: weights, locations and widths of the distributions of
     * heartbeats that are held up; then weight, location and width of the number of losses,
     * location and width of the delay after them
     */
    explicit LatenessDistribution(const Parameters& raw)
    {
        using std::exp;
        Real sum = exp(raw[LOST]);
        for (std::size_t i = 0; i < HELD_UP; ++i)
        {
            sum = sum + exp(raw[i]);
        }
        for (std::size_t i = 0; i < HELD_UP; ++i)
        {
            m_heldUp[i] = {exp(raw[i]) / sum,
                           raw[HELD_UP + i],
                           1.0 / (Softplus(raw[2 * HELD_UP + i]) + 0.05)};
        }
        m_lost = exp(raw[LOST]) / sum;
        m_count = {Real(1), raw[LOST + 1], 1.0 / (Softplus(raw[LOST + 2]) + 0.1)};
        m_delay = {Real(1), raw[LOST + 3], 1.0 / (Softplus(raw[LOST + 4]) + 0.1)};
    }

    /** A moment at which the distribution is asked, with what does not depend on the distribution.
     */
    struct Moment
    {
        explicit Moment(double periods)
            : lateness(periods),
              log(std::log(periods)),
              lost(std::floor(periods + EARLY)),
              logLost(std::log(lost + TINY)),
              logNext(std::log(lost + 1)),
              logDelay(std::log(periods + EARLY - lost + 1e-4))
        {
        }

        double lateness; //!< in periods, above 0
        double log;      //!< its logarithm
        double lost;     //!< heartbeats that were due and did not come
        double logLost;  //!< and its logarithm
        double logNext;  //!< that of one more
        double logDelay; //!< since the last of them was due
    };

    /** @return the chance that the heartbeat comes later */
    Real Survival(const Moment& moment) const
    {
        const Real more = m_count.Survival(moment.logNext);
        const Real now = moment.lost > 0 ? m_count.Survival(moment.logLost) : Real(1);
        Real chance = m_lost * (more + (now - more) * m_delay.Survival(moment.logDelay));
        for (const Component& component : m_heldUp)
        {
            chance = chance + component.weight * component.Survival(moment.log);
        }
        return chance;
    }

    /** @return its density, by the logarithm of time */
    Real Density(const Moment& moment) const
    {
        const Real more = m_count.Survival(moment.logNext);
        const Real now = moment.lost > 0 ? m_count.Survival(moment.logLost) : Real(1);
        const double stretch = moment.lateness * std::exp(-moment.logDelay);
        Real density = m_lost * (now - more) * m_delay.Density(moment.logDelay) * stretch;
        for (const Component& component : m_heldUp)
        {
            density = density + component.weight * component.Density(moment.log);
        }
        return density;
    }

    /** Moments side by side, for SurvivalAll(). */
    template <std::size_t COUNT>
    struct Moments
    {
        std::array<float, COUNT> log{};
        std::array<float, COUNT> logNext{};
        std::array<float, COUNT> logLost{};
        std::array<float, COUNT> logDelay{};
    };

    /** As Survival() for many moments, quickly and to six digits. */
    template <std::size_t COUNT>
    std::array<float, COUNT> SurvivalAll(const Moments<COUNT>& moments) const
    {
        std::array<float, COUNT> chances{};
        for (const Component& component : m_heldUp)
        {
            const auto survival = component.SurvivalAll(moments.log);
            const auto weight = static_cast<float>(component.weight);
            for (std::size_t i = 0; i < COUNT; ++i)
            {
                chances[i] += weight * survival[i];
            }
        }
        const auto more = m_count.SurvivalAll(moments.logNext);
        const auto now = m_count.SurvivalAll(moments.logLost);
        const auto delay = m_delay.SurvivalAll(moments.logDelay);
        const auto lost = static_cast<float>(m_lost);
        for (std::size_t i = 0; i < COUNT; ++i)
        {
            chances[i] += lost * (more[i] + (now[i] - more[i]) * delay[i]);
        }
        return chances;
    }

  private:
    static constexpr std::size_t LOST = 3 * HELD_UP; //!< first parameter of its kind
    static constexpr double EARLY = 0.02;            //!< heartbeats may leave so many periods early
    static constexpr double TINY = 1e-6;
    static constexpr float LEAST_CHANCE = 1e-18F; //!< products of far smaller floats are slow

    /** A log-logistic distribution. */
    struct Component
    {
        Real weight{};
        Real location{}; //!< logarithm of the median
        Real shape{};    //!< exponent of the tail

        Real Survival(double log) const
        {
            using std::exp;
            return 1.0 / (exp((log - location) * shape) + 1.0);
        }

        template <std::size_t COUNT>
        std::array<float, COUNT> SurvivalAll(const std::array<float, COUNT>& logs) const
        {
            const auto own = static_cast<float>(location);
            const auto steep = static_cast<float>(shape);
            std::array<float, COUNT> chances;
            for (std::size_t i = 0; i < COUNT; ++i)
            {
                chances[i] = codec::QuickSigmoid((own - logs[i]) * steep) + LEAST_CHANCE;
            }
            return chances;
        }

        Real Density(double log) const
        {
            const Real survival = Survival(log);
            return shape * survival * (1.0 - survival);
        }
    };

    /** @return a number above 0 that grows with x: log(1 + exp(x)) */
    static Real Softplus(const Real& x)
    {
        using std::exp;
        using std::log;
        return log(exp(x) + 1.0);
    }

    std::array<Component, HELD_UP> m_heldUp;
    Real m_lost{};       //!< weight
    Component m_count{}; //!< of heartbeats that are lost in a row
    Component m_delay{}; //!< of the first one after them
};

} // namespace ns3::forecast

#endif /* LATENESS_DISTRIBUTION_H */
