// SPDX-License-Identifier: MIT
#ifndef STALLED_HEAD_DETECTOR_H
#define STALLED_HEAD_DETECTOR_H

#include "failure-detector.h"

namespace ns3::detection
{

/**
 * Suspects a peer that has told of no new agreed entry for some time, looking once in a while, as
 * the health check of op-conductor does. The level is that time in multiples of the timeout.
 */
class StalledHeadDetector : public FailureDetector
{
  public:
    /** @param timeout above 0; @param interval between two looks, above 0 */
    StalledHeadDetector(Nanos timeout, Nanos interval);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    Nanos m_timeout;
    Nanos m_interval;
    std::optional<Nanos> m_start; //!< the first look
    Nanos m_last{};               //!< when a new entry was told of, or the start
    uint64_t m_settled{0};        //!< the last one
};

} // namespace ns3::detection

#endif /* STALLED_HEAD_DETECTOR_H */
