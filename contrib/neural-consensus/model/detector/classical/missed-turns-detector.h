// SPDX-License-Identifier: MIT
#ifndef MISSED_TURNS_DETECTOR_H
#define MISSED_TURNS_DETECTOR_H

#include "failure-detector.h"

namespace ns3::detection
{

/**
 * Suspects a peer that missed so many of its turns to propose, as BNB Smart Chain does. Its counter
 * falls by the same number each day, so it forgets many missed turns later than a few. The level is
 * the counter. It hears no heartbeats.
 */
class MissedTurnsDetector : public FailureDetector
{
  public:
    /** @param day after which the counter falls; @param limit from which on it suspects, at least 1
     */
    MissedTurnsDetector(Nanos day, std::size_t limit);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    void OnEntry(const SignedEntry& entry) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    std::size_t CountAt(Nanos now) const;

    Nanos m_day;
    std::size_t m_limit;
    std::size_t m_count{0}; //!< when the latest entry was learnt
    Nanos m_learnt{0};
};

} // namespace ns3::detection

#endif /* MISSED_TURNS_DETECTOR_H */
