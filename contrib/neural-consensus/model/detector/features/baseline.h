// SPDX-License-Identifier: MIT
#ifndef BASELINE_H
#define BASELINE_H

namespace ns3::neural
{

/**
 * The healthy level of one measurement of a peer. Unlike a running median, it does not absorb a
 * fault that lasts.
 *
 * Level and deviation follow the values over two minutes, and an outlier counts as two deviations.
 * Values that stay far from the level for a minute are a *change*. If the peer stood out from the
 * others for most of that minute, the change is a fault, and the level is held until the values
 * return. Any other change is the new normal, and the learning starts again.
 */
class Baseline
{
  public:
    /** @param resolution differences of this size mean nothing, however calm the values are */
    explicit Baseline(float resolution)
        : m_resolution(resolution)
    {
    }

    /**
     * @param value measured; higher is worse
     * @param seconds that it stands for
     * @param standsOut whether this peer is worse than usual, and the others are not
     */
    void Take(float value, float seconds, bool standsOut);

    float Level() const
    {
        return m_level;
    }

    /** @return by how much a value exceeds the level; 0 before the first Take() */
    float ExcessOf(float value) const
    {
        return m_age > 0 ? value - m_level : 0;
    }

    /** @return the mean absolute deviation, with the resolution; above 0 */
    float Deviation() const
    {
        return m_deviation + m_resolution;
    }

  private:
    void Learn(float value, float seconds);

    float m_resolution;
    float m_level{0};
    float m_deviation{0};
    float m_age{0};      //!< s of learning
    float m_far{0};      //!< s with values far from the level, less those near it
    float m_standing{0}; //!< of these far ones: s in which the peer stood out, less the others
    bool m_isHeld{false};
};

} // namespace ns3::neural

#endif /* BASELINE_H */
