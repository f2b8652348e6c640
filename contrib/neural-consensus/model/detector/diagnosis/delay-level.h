// SPDX-License-Identifier: MIT
#ifndef DELAY_LEVEL_H
#define DELAY_LEVEL_H

#include "ns3/nanoseconds.h"

#include <optional>

namespace ns3::neural
{

/** The recent mean of a delay, beside the lowest that this mean has been. */
class DelayLevel
{
  public:
    /** Takes the samples in the order of their times. */
    void Take(Nanos time, Nanos delay);

    /** @return by how much the mean of about the last 1.5 s exceeds the lowest one */
    Nanos Excess() const;
    /** @return whether that excess is over 5 ms, and over a quarter of the lowest mean */
    bool IsRaised() const;

  private:
    Nanos m_lastTime{};
    Nanos m_mean{};
    std::optional<Nanos> m_lowest; //!< slowly follows a delay that has risen for good
    int m_samples{0};              //!< counted until the mean can be trusted
};

} // namespace ns3::neural

#endif /* DELAY_LEVEL_H */
