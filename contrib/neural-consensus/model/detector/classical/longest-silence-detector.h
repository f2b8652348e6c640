#ifndef LONGEST_SILENCE_DETECTOR_H
#define LONGEST_SILENCE_DETECTOR_H

#include "failure-detector.h"
#include "heartbeat-order.h"
#include "silence-record.h"

#include <memory>

namespace ns3::detection
{

/** Settings of LongestSilenceDetector. */
struct LongestSilenceSettings
{
    double factor{1.3};                             //!< of the longest silence, above 0
    Nanos window{std::chrono::minutes(10)};         //!< to look back on, at least 1 s
    Nanos floor{std::chrono::milliseconds(110)};    //!< least timeout, above 0
    Nanos ceiling{std::chrono::milliseconds(2000)}; //!< longest timeout, at least the floor
};

/**
 * Suspects a peer after `factor` times the longest healthy silence that the observer met of late,
 * of whichever peer: what one path does today, another may do tomorrow.
 *
 * A silence is healthy where it was shorter than the ceiling and the peer did not restart
 * meanwhile. Without any the timeout is the ceiling, and until the record is a minute old at least
 * half of it. The timeout is fixed when a heartbeat arrives: what other peers do later does not
 * move a deadline.
 *
 * The rule learns from faults, too, where they are short: an outage below the ceiling makes the
 * timeout longer for a whole window.
 *
 * The level is the silence in multiples of the timeout; suspicion begins at 1.
 */
class LongestSilenceDetector : public FailureDetector
{
  public:
    /**
     * @param settings what to tolerate
     * @param record of silences, not null; shared by the detectors of one observer
     * @throws std::invalid_argument where a setting is out of its range
     */
    LongestSilenceDetector(const LongestSilenceSettings& settings,
                           std::shared_ptr<SilenceRecord> record);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    Nanos Tolerated(Nanos now) const;

    LongestSilenceSettings m_settings;       //!< as given
    std::shared_ptr<SilenceRecord> m_record; //!< of this observer
    HeartbeatOrder m_order;                  //!< sorts out latecomers
    bool m_heard{false};                     //!< whether a heartbeat ever arrived
    std::optional<Nanos> m_last;             //!< last new heartbeat, or the start
    Nanos m_timeout;                         //!< tolerated silence since then
};

} // namespace ns3::detection

#endif /* LONGEST_SILENCE_DETECTOR_H */
