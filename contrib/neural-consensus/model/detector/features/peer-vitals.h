// SPDX-License-Identifier: MIT
#ifndef PEER_VITALS_H
#define PEER_VITALS_H

#include "model/detector/classical/witness-report.h"
#include "running-statistics.h"

#include "ns3/nanoseconds.h"

#include <array>
#include <chrono>
#include <optional>

namespace ns3::neural
{

/** What a peer tells of its resources. Hosts differ, so each is compared with its own past. */
class PeerVitals
{
  public:
    void Take(const detection::VitalSigns& signs);

    /** A tick: once a second what it told last becomes part of what is usual. */
    void TakeTick(Nanos now);

    /** @return what it told last; null before the first time */
    const detection::VitalSigns* Told() const
    {
        return m_told ? &*m_told : nullptr;
    }

    /** Fills NC_VITAL_COLUMNS, and the columns of the noise. */
    void Fill(float* row) const;

  private:
    /** One of VitalSigns, on the scale of a RunningMedian. */
    struct Sign
    {
        double last{0};
        double mean{0};           //!< of 10 or 30 s
        RunningMedian usual{150}; //!< of five minutes
    };

    /** How much a metric usually changes from one reading to the next. */
    class Noise
    {
      public:
        /** @param resolution a change of this size gives the value 1 */
        explicit Noise(double resolution)
            : m_resolution(resolution)
        {
        }

        void Add(double reading);

        float Get() const
        {
            return m_value;
        }

      private:
        double m_resolution;
        std::optional<double> m_last;
        RunningMedian m_change{150}; //!< of five minutes
        float m_value{0};
    };

    /** @return the newest reading behind one of NC_VITAL_COLUMNS */
    double ReadingOf(std::size_t column) const;

    Noise m_writeNoise{0.1}; //!< in octaves
    Noise m_memoryNoise{0.01};
    Noise m_quotaNoise{0.01};
    std::array<Sign, 8> m_signs; //!< in the order of the columns, of which each has two
    std::optional<detection::VitalSigns> m_told;
    bool m_isNew{false};                      //!< since the last tick
    Nanos m_learnt{-std::chrono::seconds(1)}; //!< when means and medians last took the signs in
};

} // namespace ns3::neural

#endif /* PEER_VITALS_H */
