// SPDX-License-Identifier: MIT
#include "netem-stalls.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <string>

namespace ns3
{

namespace
{

constexpr double LEAST = 0.3;  //!< shortest stall of a spell, in its longest
const Time AHEAD = Seconds(1); //!< how long delays rise before a stall

void
Require(bool holds, const std::string& expected)
{
    if (!holds)
    {
        throw std::invalid_argument("stalls: expected " + expected);
    }
}

bool
IsShare(double value)
{
    return value >= 0.0 && value <= 1.0;
}

} // namespace

NetemStalls::NetemStalls(const NetemStallsParameters& parameters)
    : m_parameters(parameters),
      m_uniform(CreateObject<UniformRandomVariable>()),
      m_pause(CreateObject<ExponentialRandomVariable>())
{
    Require(parameters.meanGap.IsStrictlyPositive() && parameters.meanPause.IsStrictlyPositive(),
            "mean times above 0 s between stalls and between spells");
    Require(parameters.shortest.IsStrictlyPositive() && parameters.longest > parameters.shortest,
            "a shortest stall above 0 s, and a longest one above that");
    Require(parameters.tail > 0.0, "an exponent of the tail above 0");
    Require(parameters.again >= 0.0 && parameters.again < 1.0,
            "a chance of another stall from 0 to below 1");
    Require(IsShare(parameters.lost) && IsShare(parameters.warning),
            "shares of stalls that lose packets, and that are announced, from 0 to 1");
    Require(!parameters.rise.IsStrictlyNegative(), "a rise of the delay of at least 0 s");
}

void
NetemStalls::DrawNext()
{
    const auto draw = [this] { return m_uniform->GetValue(0.0, 1.0); };
    if (!m_hasMore)
    {
        // The bounded Pareto law, by its inverse.
        const double least = std::pow(m_parameters.shortest.GetSeconds(), -m_parameters.tail);
        const double most = std::pow(m_parameters.longest.GetSeconds(), -m_parameters.tail);
        m_most = Seconds(std::pow(least - draw() * (least - most), -1.0 / m_parameters.tail));
    }
    const Time mean = m_hasMore ? m_parameters.meanPause : m_parameters.meanGap;
    m_start = m_end + Seconds(m_pause->GetValue(mean.GetSeconds(), 0.0));
    m_end = m_start + m_most * (LEAST + (1.0 - LEAST) * draw());
    m_hasMore = draw() < m_parameters.again;
    m_loses = draw() < m_parameters.lost;
    m_isForeseen = draw() < m_parameters.warning;
}

NetemProcess::Effect
NetemStalls::Meet(Time now)
{
    while (!m_begun || m_end <= now)
    {
        m_begun = true;
        DrawNext();
    }
    if (now >= m_start)
    {
        return {m_loses, m_end - now};
    }
    const Time left = m_start - now;
    const bool isRising = m_isForeseen && left < AHEAD;
    return {false, isRising ? m_parameters.rise * (1.0 - (left / AHEAD).GetDouble()) : Time(0)};
}

double
NetemStalls::MeanBeyond(double seconds) const
{
    const double a = m_parameters.tail;
    const double least = m_parameters.shortest.GetSeconds();
    const double most = m_parameters.longest.GetSeconds();
    const double from = std::clamp(seconds, least, most);
    const auto integral = [a](double x) {
        return a == 1.0 ? std::log(x) : std::pow(x, 1.0 - a) / (1.0 - a);
    };
    const double end = std::pow(most, -a);
    const double tail =
        (integral(most) - integral(from) - end * (most - from)) / (std::pow(least, -a) - end);
    return tail + std::max(0.0, least - seconds);
}

double
NetemStalls::Rate() const
{
    const double stalls = 1.0 / (1.0 - m_parameters.again); // of a spell
    return stalls / (m_parameters.meanGap.GetSeconds() +
                     (stalls - 1.0) * m_parameters.meanPause.GetSeconds() + stalls * MeanLength());
}

double
NetemStalls::MeanLength() const
{
    return (LEAST + 1.0) / 2.0 * MeanBeyond(0.0);
}

Time
NetemStalls::Deviation() const
{
    return Time(0);
}

Time
NetemStalls::Bound(double share) const
{
    // A packet waits longer than d with probability rate * E[(L - d)^+], which is less than with
    // the longest stall of each spell in place of L.
    const double held = Rate() * (1.0 - m_parameters.lost);
    double low = 0.0;
    double high = m_parameters.longest.GetSeconds();
    while (high - low > 1e-4)
    {
        const double middle = (low + high) / 2.0;
        (held * MeanBeyond(middle) > share ? low : high) = middle;
    }
    return Seconds(high);
}

double
NetemStalls::Loss() const
{
    return Rate() * m_parameters.lost * MeanLength();
}

int64_t
NetemStalls::AssignStreams(int64_t stream)
{
    m_uniform->SetStream(stream);
    m_pause->SetStream(stream + 1);
    return 2;
}

} // namespace ns3
