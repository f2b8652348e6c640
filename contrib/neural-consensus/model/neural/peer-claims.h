// SPDX-License-Identifier: MIT
#ifndef PEER_CLAIMS_H
#define PEER_CLAIMS_H

#include "running-statistics.h"
#include "testimonies.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace ns3::neural
{

/** What a peer claims of its progress and its disk, and whether it tells others the same. */
class PeerClaims
{
  public:
    using Nanos = detection::Nanos;

    /** @param period of heartbeats */
    explicit PeerClaims(Nanos period)
        : m_period(period)
    {
    }

    /**
     * @param heartbeat the newest one of the peer
     * @param isFirst of a life of the peer
     */
    void TakeStatus(const detection::PeerArrival& heartbeat, bool isFirst);

    /** Takes how many of the entries that a heartbeat claims are not durable. */
    void TakeWaiting(const detection::PeerArrival& heartbeat, uint16_t waiting);

    /** A tick: remembers how far claims are apart. */
    void TakeTick(Nanos now, const Testimonies& testimonies);

    /** Fills the columns claim..., and undurable_... */
    void Fill(Nanos now, const Testimonies& testimonies, float* row) const;

    /** @return the last claim, null before the first */
    const detection::PeerStatus* Last() const;

  private:
    /** What a heartbeat claimed. */
    struct Claim
    {
        Nanos at{};
        detection::PeerStatus status;
    };

    /** How far claims to witnesses are outside of those to the observer, as in the columns. */
    struct Gaps
    {
        float term{0};
        float log{0};
        float logShare{0};
        float commit{0};
    };

    Gaps Compare(Nanos now, const Testimonies& testimonies) const;

    Nanos m_period;
    std::array<detection::PeerStatus, 32> m_claims; //!< ring, by count modulo size
    std::size_t m_count{0};
    Nanos m_lastAt{};
    FadingCount m_wentBack;
    SlidingMaximum m_worstGap{std::chrono::seconds(5)};
    uint16_t m_waiting{0};                            //!< entries that are not durable
    std::optional<Claim> m_undurable;                 //!< the oldest claim that waits for the disk
    SlidingMaximum m_waited{std::chrono::seconds(2)}; //!< how long others waited, s
};

} // namespace ns3::neural

#endif /* PEER_CLAIMS_H */
