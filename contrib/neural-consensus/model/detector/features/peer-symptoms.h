// SPDX-License-Identifier: MIT
#ifndef PEER_SYMPTOMS_H
#define PEER_SYMPTOMS_H

#include "baseline.h"
#include "model/detector/classical/witness-report.h"
#include "neural-peer-history.h"
#include "neural-types.h"
#include "ranking.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace ns3::neural
{

/**
 * By how much a peer's delays, losses and readings exceed their Baseline, and how fast they rise.
 * An excess that the other peers share is taken off: its cause is the observer or the network.
 */
class PeerSymptoms
{
  public:
    /** What is measured. The last four are in the order of VitalSigns::left. */
    enum Measure : uint8_t
    {
        ROUND_TRIP,
        LOSS,
        UNANSWERED,
        WRITE,
        LATENESS,
        QUEUE,
        MEMORY,
        QUOTA,
        LINK,
        DISK,
        MEASURES
    };

    /** The lowest excesses of all peers at a tick. */
    using Rankings = std::array<LowRanking, MEASURES>;

    explicit PeerSymptoms(const FeatureSettings& settings);

    void TakeArrival(const detection::PeerArrival& arrival);
    void TakeVitals(const detection::VitalSigns& signs);

    /**
     * The first step of a tick.
     * @param index of this peer
     * @param core its features
     * @param lostShare of its last heartbeats
     * @param all takes its excesses, unless it is silent
     */
    void Offer(std::size_t index, const FeatureRow& core, float lostShare, Rankings& all);

    /**
     * The second step of a tick.
     * @param index of this peer
     * @param all with the offers of all peers
     * @param witnessed DelayGrade() of this peer's witnesses, if it has any
     */
    void Compare(std::size_t index, const Rankings& all, std::optional<float> witnessed);

    /** @return the column delay_beyond_others, as WitnessReport::delay has it */
    uint8_t DelayGrade() const;

    /** Fills the columns from delay_excess to disk_urgency, and the scores of host metrics. */
    void Fill(float* row) const;

  private:
    /** The median of the last five values, which ignores two outliers. */
    class ShortMedian
    {
      public:
        void Add(double value);
        std::optional<double> Get() const;

      private:
        std::array<double, 5> m_values{};
        std::size_t m_count{0};
    };

    struct Symptom
    {
        explicit Symptom(float resolution)
            : baseline(resolution)
        {
        }

        /** @return the rise of the excess in a second */
        float Slope() const;

        Baseline baseline;
        std::optional<float> value; //!< the newest one
        float excess{0};            //!< over the baseline
        float beyondOthers{0};      //!< the same, less the excess that other peers share
        float smooth{0};            //!< mean excess of late
        float smoother{0};          //!< mean of that mean, which lags behind it
    };

    float InDelayDeviations(float seconds) const;

    float m_tick;   //!< s
    float m_period; //!< of heartbeats, s
    std::array<Symptom, MEASURES> m_symptoms;
    ShortMedian m_roundTrips;
    ShortMedian m_inbound;              //!< one-way delays, less the first
    std::optional<double> m_firstDelay; //!< one-way, with the offset between the clocks
    Baseline m_usualInbound;            //!< never held, since clocks drift
    float m_inboundExcess{0};
    float m_delayedSeconds{0}; //!< for which round trips have stood out
    bool m_isHeard{false};     //!< at this tick
};

} // namespace ns3::neural

#endif /* PEER_SYMPTOMS_H */
