#include "netem-shifts.h"

#include <cmath>
#include <stdexcept>

namespace ns3
{

namespace
{

double
LogUniform(double low, double high, double u)
{
    return low * std::pow(high / low, u);
}

/** @return the mean of a log-uniform number */
double
MeanOf(double low, double high)
{
    return high == low ? low : (high - low) / std::log(high / low);
}

} // namespace

NetemShifts::NetemShifts(const NetemShiftsParameters& parameters)
    : m_parameters(parameters),
      m_course(CreateObject<UniformRandomVariable>()),
      m_loss(CreateObject<UniformRandomVariable>())
{
    if (!parameters.meanLength.IsStrictlyPositive() || !parameters.shortest.IsStrictlyPositive() ||
        parameters.longest < parameters.shortest)
    {
        throw std::invalid_argument("shifts: expected a mean length and a shortest delay above 0 "
                                    "s, and a longest delay that is not below it");
    }
    if (!(parameters.lowestLoss > 0 && parameters.lowestLoss <= parameters.highestLoss &&
          parameters.highestLoss <= 1))
    {
        throw std::invalid_argument("shifts: expected shares of loss above 0 and up to 1, the "
                                    "lowest first");
    }
}

NetemProcess::Effect
NetemShifts::Meet(Time now)
{
    while (m_until <= now)
    {
        const NetemShiftsParameters& p = m_parameters;
        const Time start = m_until.IsStrictlyNegative() ? Time(0) : m_until;
        m_until =
            start + Seconds(-std::log1p(-m_course->GetValue(0, 1)) * p.meanLength.GetSeconds());
        m_delay = Seconds(
            LogUniform(p.shortest.GetSeconds(), p.longest.GetSeconds(), m_course->GetValue(0, 1)));
        m_share = LogUniform(p.lowestLoss, p.highestLoss, m_course->GetValue(0, 1));
    }
    return {m_loss->GetValue(0, 1) < m_share, m_delay};
}

Time
NetemShifts::Deviation() const
{
    return Time(0);
}

Time
NetemShifts::Bound(double share) const
{
    return Seconds(LogUniform(m_parameters.shortest.GetSeconds(),
                              m_parameters.longest.GetSeconds(),
                              1 - share));
}

double
NetemShifts::Loss() const
{
    return MeanOf(m_parameters.lowestLoss, m_parameters.highestLoss);
}

int64_t
NetemShifts::AssignStreams(int64_t stream)
{
    m_course->SetStream(stream);
    m_loss->SetStream(stream + 1);
    return 2;
}

} // namespace ns3
