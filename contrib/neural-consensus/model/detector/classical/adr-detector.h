#ifndef ADR_DETECTOR_H
#define ADR_DETECTOR_H

#include "fixed-timeout-detector.h"

#include <cstddef>
#include <vector>

namespace ns3::detection
{

/** Settings of AdrDetector. */
struct AdrSettings
{
    Nanos timeout{std::chrono::milliseconds(500)}; //!< tolerated silence, above 0
    std::size_t late{5};                           //!< heartbeats in a row, 1 to the window
    Nanos margin{std::chrono::milliseconds(1)};    //!< that clocks may drift apart in a window
    std::size_t window{100};                       //!< heartbeats that "usual" means, at least 10
    Nanos period{std::chrono::milliseconds(100)};  //!< between two heartbeats, above 0
};

/**
 * Suspects slow peers, too, after the rule of ADR (Lu et al., *One-Size-Fits-None*, NSDI 2025):
 * what takes longer than its own 99th percentile while fewer operations get done is a slow fault;
 * if as many get done, it is load or another way.
 *
 * Here a heartbeat is what comes late, behind the schedule that the first ones had, and entries
 * that the peer's log grows by are operations: fewer are less than 80 % of the usual number, where
 * there is any work, over some ten heartbeats. After a whole window of late ones they are the
 * usual. Late ones that come on top of each other count once: not their sender was slow. Against
 * silence there is a fixed timeout.
 *
 * The level is the silence in timeouts, or late heartbeats over those that are tolerated, whichever
 * is more; suspicion begins at 1.
 */
class AdrDetector : public FailureDetector
{
  public:
    /** @throws std::invalid_argument where a setting is out of its range */
    explicit AdrDetector(const AdrSettings& settings);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    bool GetsLessDone() const;
    bool IsSlow() const;
    Nanos DelayOf(const PeerArrival& heartbeat, bool restarted);
    bool IsLate(Nanos delay) const;
    void Learn(Nanos delay);
    void LearnLate();

    AdrSettings m_settings;
    FixedTimeoutDetector m_silence;
    HeartbeatOrder m_order;             //!< sorts out latecomers
    Nanos m_arrived{};                  //!< when the last one did
    PeerArrival m_first;                //!< where the schedule begins
    std::vector<Nanos> m_delays;        //!< behind it, of the window, in order of arrival
    std::vector<Nanos> m_sorted;        //!< the same by length
    std::size_t m_next{0};              //!< whose place in the window the next one takes
    std::vector<Nanos> m_late;          //!< delays of the late ones since the last that was not
    std::optional<uint64_t> m_progress; //!< of the peer's log
    double m_usual{0};                  //!< entries for a heartbeat, over the window
    double m_recent{0};                 //!< the same over the last ten
};

} // namespace ns3::detection

#endif /* ADR_DETECTOR_H */
