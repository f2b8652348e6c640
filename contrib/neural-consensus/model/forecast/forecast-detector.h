// SPDX-License-Identifier: MIT
#ifndef FORECAST_DETECTOR_H
#define FORECAST_DETECTOR_H

#include "forecaster.h"
#include "observer-record.h"
#include "promise.h"
#include "wait-choice.h"

#include "ns3/failure-detector.h"
#include "ns3/heartbeat-order.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>

namespace ns3::forecast
{

/** What the forecast detectors of one observer remember, also when its process restarts. */
struct SharedForecast
{
    //! Other detectors of the observer may have the same one
    std::shared_ptr<ObserverRecord> record{std::make_shared<ObserverRecord>()};
    std::optional<Promise> fresh; //!< what each peer is promised at first; set before the start
    std::map<uint32_t, Promise> promises; //!< by peer
};

/**
 * Suspects a peer when its next heartbeat is later than is worth waiting for. A network forecasts
 * how late a healthy peer's may be, from what the observer saw until the last one. Unless the cost
 * of a mistake is fixed, it never waits longer than nine periods or one and a half times
 * PathRecord::LongestSilence(), whichever is more. No reading of the peer changes this limit. A
 * young path has not shown its silences yet, so its nine periods begin five times as long.
 *
 * The level is the silence over the one that is tolerated; suspicion begins at 1.
 */
class ForecastDetector : public detection::FailureDetector
{
  public:
    /**
     * @param forecaster not null
     * @param shared with the other detectors of the observer, not null
     * @param period of the heartbeats
     * @param longest silence that is ever tolerated; nothing where only the forecast counts
     */
    ForecastDetector(std::shared_ptr<Forecaster> forecaster,
                     std::shared_ptr<SharedForecast> shared,
                     Nanos period,
                     std::optional<Nanos> longest);

    void Start(Nanos now) override;
    void OnArrival(const detection::PeerArrival& arrival) override;
    void OnRefuted(bool agreed) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;
    detection::Reason DeadlineReason() const override;

  private:
    Nanos Span(double periods) const;
    Nanos LongestWait(float longestSilence) const;
    void Await(Nanos heard, WaitClaims claims);

    std::shared_ptr<Forecaster> m_forecaster;
    std::shared_ptr<SharedForecast> m_shared;
    Nanos m_period;
    std::optional<Nanos> m_longest;
    Promise* m_promise{nullptr}; //!< of the shared ones, once the peer is known
    detection::HeartbeatOrder m_order;
    Waits m_waits;                //!< for the next heartbeat
    bool m_failed{false};         //!< whether it came after a failure of the peer
    std::optional<Nanos> m_heard; //!< the last heartbeat, or the start
    Wait m_wait;                  //!< from then on
};

} // namespace ns3::forecast

#endif /* FORECAST_DETECTOR_H */
