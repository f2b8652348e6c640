#ifndef NETEM_SHIFTS_H
#define NETEM_SHIFTS_H

#include "netem-process.h"

#include "ns3/random-variable-stream.h"

namespace ns3
{

/** How NetemShifts go. */
struct NetemShiftsParameters
{
    /// Mean time between two changes, above 0; exponential.
    Time meanLength{Minutes(1)};
    /// The delay of a stretch is log-uniform from this, above 0,
    Time shortest{MilliSeconds(1)};
    /// to this.
    Time longest{MilliSeconds(100)};
    /// Its share of packets lost is log-uniform from this, above 0,
    double lowestLoss{1e-5};
    /// to this, at most 1.
    double highestLoss{0.03};
};

/**
 * A way that is another one from time to time: routes that change, neighbours that come and go.
 * Delay and loss stay as they are for a while, and then jump, independently of what they were. From
 * a to b their mean is (b - a) / ln(b / a). Over some seconds the delay mostly stands still, so
 * that its deviation is told as 0.
 */
class NetemShifts : public NetemProcess
{
  public:
    /** @throws std::invalid_argument naming the parameter out of range */
    explicit NetemShifts(const NetemShiftsParameters& parameters);

    Effect Meet(Time now) override;
    Time Deviation() const override;
    Time Bound(double share) const override;
    double Loss() const override;
    int64_t AssignStreams(int64_t stream) override;

  private:
    NetemShiftsParameters m_parameters;
    Time m_until{-1}; //!< when it changes next; negative before the first packet
    Time m_delay;     //!< until then
    double m_share{0};
    Ptr<UniformRandomVariable> m_course;
    Ptr<UniformRandomVariable> m_loss;
};

} // namespace ns3

#endif /* NETEM_SHIFTS_H */
