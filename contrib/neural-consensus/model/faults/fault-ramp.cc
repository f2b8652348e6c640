#include "fault-ramp.h"

#include "fault-site.h"
#include "model/environment/host/nanos.h"

#include <cmath>
#include <utility>

namespace ns3::faults
{

FaultRamp::FaultRamp(Nanos length, std::function<void(double)> apply)
    : m_length(length),
      m_apply(std::move(apply))
{
    m_next.SetFunction(&FaultRamp::Step, this);
}

void
FaultRamp::Start()
{
    m_start = FaultSite::Now();
    Step();
}

void
FaultRamp::Stop()
{
    m_next.Cancel();
}

void
FaultRamp::Step()
{
    const Nanos elapsed = FaultSite::Now() - m_start;
    const double strength = RampStrength(elapsed, m_length);
    m_apply(strength);
    if (strength < 1)
    {
        const auto steps = static_cast<int64_t>(std::lround(strength * 10));
        const Nanos next((steps * m_length.count() + 8) / 9); // rounded up: the step is reached
        m_next.Schedule(ToTime(next - elapsed));
    }
}

Time
ShareOf(Nanos span, double share)
{
    return NanoSeconds(std::llround(share * static_cast<double>(span.count())));
}

} // namespace ns3::faults
