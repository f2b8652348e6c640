#include "netem-jitter.h"

#include <cmath>

namespace ns3
{

namespace
{

/// Variance of the logarithm where mean and deviation are equal.
const double VARIANCE = std::log(2.0);
const double SIGMA = std::sqrt(VARIANCE);
/// Of the logarithm, with a mean of 1.
const double MU = -VARIANCE / 2.0;
/// Logarithm of the most frequent delay.
const double MODE = MU - VARIANCE;
/// A slice lasts one mean on average: after so many nothing is left of the last one.
constexpr int64_t MEMORY = 50;

/** @return a standard normal number, the same with every version of ns-3 */
double
DrawNormal(UniformRandomVariable& uniform)
{
    double x;
    double square;
    do
    {
        x = 2.0 * uniform.GetValue(0.0, 1.0) - 1.0;
        const double y = 2.0 * uniform.GetValue(0.0, 1.0) - 1.0;
        square = x * x + y * y;
    } while (square > 1.0 || square == 0.0);
    return x * std::sqrt(-2.0 * std::log(square) / square);
}

/** @return the logarithm of a number that is uniform above 0 and up to 1, turned positive */
double
DrawDepth(UniformRandomVariable& uniform)
{
    return -std::log(1.0 - uniform.GetValue(0.0, 1.0));
}

} // namespace

NetemJitter::NetemJitter(Time deviation)
    : m_deviation(deviation),
      m_end(-1)
{
}

Time
NetemJitter::GetDeviation() const
{
    return m_deviation;
}

Time
NetemJitter::Meet(Time now, UniformRandomVariable& uniform)
{
    if (m_end.IsStrictlyNegative() || now - m_end > MEMORY * m_deviation)
    {
        // In the middle of a slice: the height is uniform up to the density at the delay drawn.
        const double fromMode = MU + SIGMA * DrawNormal(uniform) - MODE;
        Begin(now + Delay(fromMode),
              std::sqrt(fromMode * fromMode + 2.0 * VARIANCE * DrawDepth(uniform)));
    }
    while (m_end <= now)
    {
        const double distance = SIGMA * std::sqrt(2.0 * DrawDepth(uniform));
        Begin(m_end + Delay(distance), distance);
    }
    return m_arrival - now;
}

void
NetemJitter::Begin(Time arrival, double distance)
{
    m_arrival = arrival;
    m_end = arrival - Delay(-distance);
}

Time
NetemJitter::Delay(double distance) const
{
    // In time steps: converting from and to seconds would take half of a simulation's time.
    return Time(std::llround(m_deviation.GetDouble() * std::exp(MODE + distance)));
}

} // namespace ns3
