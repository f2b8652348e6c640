// SPDX-License-Identifier: MIT
#ifndef LATENESS_RECORD_H
#define LATENESS_RECORD_H

#include "periods.h"

#include <array>
#include <cstddef>

namespace ns3::forecast
{

/**
 * How many heartbeats came how late, and how restless their path had been before. What was seen
 * fades: after two hours it counts for a third.
 */
class LatenessRecord
{
  public:
    static constexpr std::size_t RANKS = 6;

    /** The latest heartbeats: 1, 4, 16 and so on. Half as many do, since they fade. */
    struct Tail
    {
        std::array<float, RANKS> lateness{}; //!< logarithm of the least one among them
        std::array<float, RANKS> warning{};  //!< mean unrest before them, beyond the usual one
        std::array<float, RANKS> between{};  //!< as `lateness`, for twice as many
    };

    /**
     * @param now since the record began
     * @param lateness of a heartbeat, in periods
     * @param unrest of its path before it (PathTrend::Unrest())
     */
    void Add(Nanos now, float lateness, float unrest);

    const Tail& GetTail() const;

    /** @return heartbeats that count */
    float Count() const;

    /** @return the mean unrest before them */
    float UsualUnrest() const;

  private:
    static constexpr std::size_t STEPS = 16;        //!< of an octave
    static constexpr std::size_t BINS = 19 * STEPS; //!< from LEAST_LATENESS up

    /** Heartbeats that were about equally late. */
    struct Bin
    {
        float count{0};
        float logs{0};   //!< sum of the logarithms of their lateness, so that its mean is exact
        float unrest{0}; //!< sum
    };

    void Fade(Nanos now);
    void FindTail();

    Nanos m_faded{};                //!< when counts were last lowered
    std::array<Bin, BINS> m_bins{}; //!< by lateness
    Bin m_all;                      //!< sum of them
    std::size_t m_highest{0};       //!< bin with a heartbeat
    std::size_t m_lowest{1};        //!< bin that has a part in the tail
    Tail m_tail{{Log(0), Log(0), Log(0), Log(0), Log(0), Log(0)},
                {},
                {Log(0), Log(0), Log(0), Log(0), Log(0), Log(0)}};
};

} // namespace ns3::forecast

#endif /* LATENESS_RECORD_H */
