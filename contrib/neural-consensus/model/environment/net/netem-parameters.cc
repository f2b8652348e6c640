#include "netem-parameters.h"

#include "model/codec/format.h"

#include <cmath>
#include <stdexcept>
#include <string>

namespace ns3
{

namespace
{

[[noreturn]] void
Reject(const std::string& name, double value, const std::string& expected)
{
    throw std::invalid_argument(
        Format("impairment: {} is {:g}, expected {}", name, value, expected));
}

void
CheckShare(const std::string& name, double share)
{
    // Written so that it rejects NaN too.
    if (!(share >= 0.0 && share <= 1.0))
    {
        Reject(name, share, "a share from 0 to 1");
    }
}

void
CheckTime(const std::string& name, Time time)
{
    if (time.IsStrictlyNegative())
    {
        Reject(name, time.GetSeconds(), "a time of at least 0 s");
    }
}

} // namespace

bool
NetemParameters::IsNeutral() const
{
    return delay.IsZero() && jitter.IsZero() && loss == 0.0 && burstLoss.meanLoss == 0.0 &&
           duplicate == 0.0 && reorder == 0.0;
}

void
NetemParameters::Validate() const
{
    CheckTime("delay", delay);
    CheckTime("jitter", jitter);
    CheckShare("loss", loss);
    CheckShare("duplicate", duplicate);
    CheckShare("reorder", reorder);
    if (!reorderHold.IsStrictlyPositive())
    {
        Reject("reorder hold", reorderHold.GetNanoSeconds() / 1e9, "a time of more than 0 s");
    }
    CheckShare("burst loss", burstLoss.meanLoss);
    CheckTime("burst time", burstLoss.meanBurstTime);
    if (!burstLoss.meanBurstTime.IsZero())
    {
        return;
    }
    const double length = burstLoss.meanBurstLength;
    if (!(length >= 1.0) || !std::isfinite(length))
    {
        Reject("burst length", length, "a number of packets of at least 1");
    }
    if (burstLoss.meanLoss > length / (length + 1.0))
    {
        Reject("burst loss",
               burstLoss.meanLoss,
               Format("at most {:g} with bursts of {:g} packets", length / (length + 1.0), length));
    }
}

} // namespace ns3
