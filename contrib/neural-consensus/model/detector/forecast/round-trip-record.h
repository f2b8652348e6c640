// SPDX-License-Identifier: MIT
#ifndef ROUND_TRIP_RECORD_H
#define ROUND_TRIP_RECORD_H

#include "periods.h"

#include <array>
#include <cstddef>
#include <cstdint>

namespace ns3::forecast
{

/**
 * A histogram of a peer's round trips and lost replies, over its last few thousand. It tells how
 * surprising an unanswered probe is: -ln P(a healthy peer's reply takes this long).
 */
class RoundTripRecord
{
  public:
    /**
     * @param sequence of the heartbeat that was answered; a gap counts as lost replies
     * @param roundTrip of that heartbeat
     */
    void Add(uint64_t sequence, Nanos roundTrip);

    /** @return the surprise at a reply that never comes, in whole nats */
    int HighestSurprise() const;

    /** @return the wait that reaches a surprise; beyond HighestSurprise() the longest on record */
    Nanos WaitFor(int surprise) const;

  private:
    static constexpr std::size_t BINS = 144; //!< eight to an octave

    std::array<float, BINS> m_counts{};
    float m_lost{0};
    float m_total{0};       //!< with the lost ones
    uint64_t m_sequence{0}; //!< of the last reply
};

} // namespace ns3::forecast

#endif /* ROUND_TRIP_RECORD_H */
