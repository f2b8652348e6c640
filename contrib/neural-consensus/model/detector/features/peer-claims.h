// SPDX-License-Identifier: MIT
#ifndef PEER_CLAIMS_H
#define PEER_CLAIMS_H

#include "recent-percentile.h"
#include "running-statistics.h"
#include "testimonies.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

namespace ns3::neural
{

/** How far a disk lags behind its server's log, on the scales of the columns undurable_... */
struct DiskLag
{
    float entries{0};
    float time{0};
};

/** What a peer claims of its progress and its disk, and whether it tells others the same. */
class PeerClaims
{
  public:
    /** @param period of heartbeats */
    explicit PeerClaims(Nanos period)
        : m_period(period)
    {
    }

    /**
     * @param heartbeat the newest one of the peer
     * @param isFirst of a life of the peer
     * @return whether it takes back an earlier claim
     */
    bool TakeStatus(const detection::PeerArrival& heartbeat, bool isFirst);

    /** Takes how many of the entries that a heartbeat claims are not durable. */
    void TakeWaiting(const detection::PeerArrival& heartbeat, uint16_t waiting);

    /**
     * A tick: remembers how far claims are apart.
     * @return whether those to witnesses contradict those to the observer
     */
    bool TakeTick(Nanos now, const Testimonies& testimonies);

    /** @return the lag that this peer's disk has now, or rarely exceeded of late if that is more */
    DiskLag HighLag(Nanos now) const;

    /**
     * Fills the columns claim..., and undurable_...
     * @param now observer's clock
     * @param testimonies on this peer
     * @param usual lag in this cluster; only what exceeds it makes a peer slow
     * @param row of features
     */
    void Fill(Nanos now, const Testimonies& testimonies, const DiskLag& usual, float* row) const;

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
    DiskLag Lag(Nanos now) const;

    Nanos m_period;
    std::array<detection::PeerStatus, 32> m_claims; //!< ring, by count modulo size
    std::size_t m_count{0};
    Nanos m_lastAt{};
    bool m_hasLogChanged{false}; //!< in the present term
    FadingCount m_wentBack;
    SlidingMaximum m_worstGap{std::chrono::seconds(5)};
    uint16_t m_waiting{0};                            //!< entries that are not durable
    std::optional<Claim> m_undurable;                 //!< the oldest claim that waits for the disk
    SlidingMaximum m_waited{std::chrono::seconds(2)}; //!< how long others waited, s
    RecentPercentile m_highEntries;                   //!< of DiskLag::entries
    RecentPercentile m_highTime;                      //!< of DiskLag::time
};

} // namespace ns3::neural

#endif /* PEER_CLAIMS_H */
