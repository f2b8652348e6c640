// SPDX-License-Identifier: MIT
#ifndef FORECAST_DETECTOR_H
#define FORECAST_DETECTOR_H

#include "suspicion-core.h"

#include "ns3/failure-detector.h"

#include <memory>
#include <optional>

namespace ns3::forecast
{

/**
 * One peer of a lone observer's SuspicionCore, with the interface of the classical detectors.
 * Replays and real hosts use it. The level is the silence over the tolerated one.
 */
class ForecastDetector : public detection::FailureDetector
{
  public:
    /** @param core shared with the detectors of the observer's other peers, not null */
    explicit ForecastDetector(std::shared_ptr<SuspicionCore> core);

    void Start(Nanos now) override;
    void OnArrival(const detection::PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    std::shared_ptr<SuspicionCore> m_core;
    bool m_knowsPeer{false}; //!< only its first heartbeat names the peer
    std::optional<SuspicionCore::Deadline> m_deadline;
};

} // namespace ns3::forecast

#endif /* FORECAST_DETECTOR_H */
