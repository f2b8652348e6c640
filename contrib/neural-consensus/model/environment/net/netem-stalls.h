// SPDX-License-Identifier: MIT
#ifndef NETEM_STALLS_H
#define NETEM_STALLS_H

#include "netem-process.h"

#include "ns3/ptr.h"
#include "ns3/random-variable-stream.h"

namespace ns3
{

/** How NetemStalls go. */
struct NetemStallsParameters
{
    /// Mean time from the end of a bad spell to the next, above 0; exponential.
    Time meanGap{Seconds(60)};
    /// The longest stall that a spell may have lasts from this, above 0,
    Time shortest{MilliSeconds(100)};
    /// to this, above the shortest,
    Time longest{Seconds(10)};
    /// by a power law with this exponent, above 0.
    double tail{1.6};
    /// Chance that a stall is followed by another one of the same spell, 0 to below 1,
    double again{0.0};
    /// after this mean time, exponential.
    Time meanPause{Seconds(3)};
    /// Chance that a stall loses all packets instead of holding them back, 0 to 1.
    double lost{0.0};
    /// Chance that delays rise in the second before a stall, 0 to 1,
    double warning{0.0};
    /// by up to this.
    Time rise{MilliSeconds(150)};
};

/**
 * A path or a host that stands still at times: nothing gets through, and at the end all that waits
 * arrives at once. Stalls have a heavy tail, come in spells, and are often announced by delays that
 * rise. So do radio links in motion, routes that change, and hosts that collect garbage.
 *
 * Each spell has a longest stall of its own; the stalls in it last uniformly from 0.3 times this.
 */
class NetemStalls : public NetemProcess
{
  public:
    /** @throws std::invalid_argument naming the parameter out of range */
    explicit NetemStalls(const NetemStallsParameters& parameters);

    Effect Meet(Time now) override;
    /** @return 0 s: most seconds have no stall. */
    Time Deviation() const override;
    Time Bound(double share) const override;
    double Loss() const override;
    int64_t AssignStreams(int64_t stream) override;

  private:
    void DrawNext();
    /** @return by how much the longest stall of a spell exceeds this on average, or 0, in seconds
     */
    double MeanBeyond(double seconds) const;
    /** @return mean length of a stall, in seconds */
    double MeanLength() const;
    /** @return mean number of stalls in a second */
    double Rate() const;

    NetemStallsParameters m_parameters;
    bool m_begun{false};
    bool m_hasMore{false}; //!< whether the spell goes on after the stall
    bool m_loses{false};   //!< whether the stall loses packets
    bool m_isForeseen{false};
    Time m_most;  //!< longest stall of the spell
    Time m_start; //!< of the stall in force, or of the next
    Time m_end;
    Ptr<UniformRandomVariable> m_uniform;
    Ptr<ExponentialRandomVariable> m_pause;
};

} // namespace ns3

#endif /* NETEM_STALLS_H */
