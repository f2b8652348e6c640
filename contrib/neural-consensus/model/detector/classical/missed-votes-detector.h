// SPDX-License-Identifier: MIT
#ifndef MISSED_VOTES_DETECTOR_H
#define MISSED_VOTES_DETECTOR_H

#include "failure-detector.h"

#include <vector>

namespace ns3::detection
{

/**
 * Suspects a peer whose votes are missing in so many of the latest entries, as chains and their
 * operators do. The level is the number of missing votes. It hears no heartbeats.
 */
class MissedVotesDetector : public FailureDetector
{
  public:
    /** @param window entries to look back on; @param limit missing votes among them, 1 to window */
    MissedVotesDetector(std::size_t window, std::size_t limit);

    void Start(Nanos now) override;
    void OnArrival(const PeerArrival& arrival) override;
    void OnEntry(const SignedEntry& entry) override;
    double Level(Nanos now) const override;
    bool Suspects(Nanos now) const override;
    std::optional<Nanos> Deadline() const override;

  private:
    std::vector<bool> m_missed; //!< of the latest entries, a ring
    std::size_t m_next{0};      //!< place of the next one
    std::size_t m_limit;
    std::size_t m_count{0}; //!< missing votes in the ring
};

} // namespace ns3::detection

#endif /* MISSED_VOTES_DETECTOR_H */
