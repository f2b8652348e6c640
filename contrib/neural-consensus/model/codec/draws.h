// SPDX-License-Identifier: MIT
#ifndef DRAWS_H
#define DRAWS_H

#include <cmath>
#include <cstdint>
#include <numbers>
#include <random>

namespace ns3::codec
{

/** Random numbers that are the same with every standard library. */
class Draws
{
  public:
    explicit Draws(uint64_t seed)
        : m_random(seed)
    {
    }

    /** @return a number from 0, below 1 */
    double Share()
    {
        return static_cast<double>(m_random() >> 11) * 0x1p-53;
    }

    /** @return a number from 0, below `bound` */
    std::size_t Below(std::size_t bound)
    {
        return static_cast<std::size_t>(Share() * static_cast<double>(bound));
    }

    bool Chance(double share)
    {
        return Share() < share;
    }

    double Between(double low, double high)
    {
        return low + (high - low) * Share();
    }

    /** @return a number whose logarithm is uniform */
    double Scale(double low, double high)
    {
        return low * std::pow(high / low, Share());
    }

    double Exponential(double mean)
    {
        return -mean * std::log1p(-Share());
    }

    /** @return a number with mean 0 and deviation 1 */
    double Normal()
    {
        const double radius = std::sqrt(-2 * std::log1p(-Share()));
        return radius * std::cos(2 * std::numbers::pi * Share());
    }

  private:
    std::mt19937_64 m_random;
};

} // namespace ns3::codec

#endif /* DRAWS_H */
