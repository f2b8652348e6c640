#ifndef FAULT_DRAW_H
#define FAULT_DRAW_H

#include "random-plan.h"

#include <functional>
#include <vector>

namespace ns3::faults
{

/** Draws the numbers of random plans: lengths, severities, peers. Pure; knows no other fault. */
class FaultDraw
{
  public:
    /** Draws a server other than a given one, an idle one if there is any. */
    using PeerSource = std::function<uint32_t(uint32_t except)>;

    /** The first two have to outlive this. */
    FaultDraw(const RandomPlanOptions& options, const UniformSource& uniform, PeerSource drawPeer);

    const RandomPlanOptions& Options() const;

    double Between(double low, double high) const;
    /** Spread over orders of magnitude. */
    double LogBetween(double low, double high) const;
    bool Chance(double share) const;
    /** @return 0..count - 1 */
    uint32_t Pick(uint32_t count) const;
    /** @return so many seconds, at least a millisecond */
    static Nanos Length(double seconds);
    /** Seconds spread over orders of magnitude. */
    Nanos Length(double low, double high) const;
    /** Exponential with a floor of a tenth and a ceiling of four times the mean. */
    Nanos Exponential(Nanos mean) const;
    /** Some of the other servers, at least one, sorted. */
    std::vector<uint32_t> Peers(uint32_t self) const;

    /** A delay from a tenth of the noise of a pair, which nobody sees, to what nobody overlooks. */
    Nanos Delay() const;
    /** A loss from a third of the network's own, or what a window can't show, to 0.7. */
    double Loss() const;
    /**
     * Takes all links of the fault's server, or those to some peers, both ways or one way; or
     * divides the cluster in two.
     */
    void Cuts(FaultParameters& p) const;
    /**
     * Gives a quarter of the faults all paths between two groups, of at least two servers each.
     * @return whether this one has got them
     */
    bool MayHitBackbone(FaultParameters& p) const;

  private:
    /** All servers but one, in a random order. */
    std::vector<uint32_t> Shuffled(uint32_t self) const;
    /** Takes all paths between two groups. The smaller one has at least `fewest` servers. */
    void Split(FaultParameters& p, uint32_t fewest) const;

    const RandomPlanOptions& m_options;
    const UniformSource& m_uniform;
    PeerSource m_drawPeer;
};

} // namespace ns3::faults

#endif /* FAULT_DRAW_H */
