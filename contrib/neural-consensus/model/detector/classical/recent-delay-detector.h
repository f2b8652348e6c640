// SPDX-License-Identifier: MIT
#ifndef RECENT_DELAY_DETECTOR_H
#define RECENT_DELAY_DETECTOR_H

#include "failure-detector.h"
#include "heartbeat-order.h"
#include "sliding-maximum.h"

#include <optional>

namespace ns3::detection
{

/** Settings of RecentDelayDetector. */
struct RecentDelaySettings
{
    Nanos timeout{std::chrono::milliseconds(500)}; //!< silence that is always tolerated, above 0
    Nanos window{std::chrono::seconds(5)};         //!< in which delays count, at least 1 ms
};

/**
 * Tolerates a constant silence, and as much more as the slowest heartbeat of the last seconds took
 * longer than the quickest one of the last minute: in networks of mobile phones, delays rise before
 * a connection stalls.
 *
 * The level is the silence in multiples of the one that is tolerated; suspicion begins at 1.
 */
class RecentDelayDetector : public FailureDetector
{
  public:
    /** @throws std::invalid_argument where a setting is out of its range */
    explicit RecentDelayDetector(const RecentDelaySettings& settings);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    using Quickness = SlidingMaximum<Nanos, 4>; //!< of ORIGIN less the delay
    using Slowness = SlidingMaximum<Nanos, 10>; //!< of the delay above the usual

    RecentDelaySettings m_settings;
    HeartbeatOrder m_order;
    Quickness m_quickest;
    Slowness m_slowest;
    std::optional<Nanos> m_begun; //!< when the first heartbeat arrived
    Nanos m_first{};              //!< its delay, which others are compared with
    std::optional<Nanos> m_last;  //!< last new heartbeat, or the start
    Nanos m_tolerated{};          //!< silence since then
};

} // namespace ns3::detection

#endif /* RECENT_DELAY_DETECTOR_H */
