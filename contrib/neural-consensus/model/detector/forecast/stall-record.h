// SPDX-License-Identifier: MIT
#ifndef STALL_RECORD_H
#define STALL_RECORD_H

#include "periods.h"

#include <array>
#include <cstddef>
#include <optional>
#include <vector>

namespace ns3::forecast
{

/**
 * The latest stalls of one peer above some length, and how likely the next one is now. Its
 * *hazard* is estimated from the intervals between them, so it finds cycles of any length.
 */
class StallRecord
{
  public:
    static constexpr std::size_t INPUTS = 12;

    /** A heartbeat that was late. */
    struct Stall
    {
        Nanos due{};
        float lateness{0};                          //!< in periods
        std::optional<detection::HeapReading> heap; //!< of the peer before, if it tells
        bool isCollection{false};                   //!< whether its young heap was emptier after
    };

    /** @param period of the heartbeats, above 0 */
    explicit StallRecord(Nanos period);

    /**
     * @param stall in any order of time
     * @param least lateness of the stalls that stay on record
     */
    void Add(const Stall& stall, float least);

    /** The peer's young heap is emptier than a moment ago. */
    void OnCollection(Nanos now);

    /**
     * @param due when the next heartbeat is
     * @param heap of the peer at present, if it tells
     * @return logarithms, in which later stalls count more:
     * - their number, their typical lateness, and that of the last one
     * - the time since the last one, in periods and over the last interval
     * - how much the intervals vary, and the hazard by three kernels from narrow to wide
     * - the shares of stalls that began with an emptier young heap, that began with an emptier old
     *   heap, and that were collections
     */
    std::array<float, INPUTS> Describe(Nanos due,
                                       const std::optional<detection::HeapReading>& heap) const;

  private:
    static constexpr std::size_t KEPT = 16; //!< stalls

    void Summarise();
    float Hazard(float since, float width) const;

    Nanos m_period;
    std::vector<Stall> m_stalls; //!< the latest first
    // What follows from them, side by side for vector instructions.
    std::array<float, KEPT> m_weights{};         //!< sum up to 1
    std::array<float, KEPT> m_intervals{};       //!< before each, in periods
    std::array<float, KEPT> m_intervalWeights{}; //!< 0 where the interval is not known
    std::array<float, KEPT> m_young{};
    std::array<float, KEPT> m_old{};
    float m_lateness{0};    //!< mean logarithm
    float m_variation{0};   //!< mean change of the logarithm from one interval to the next
    float m_collections{0}; //!< share
};

} // namespace ns3::forecast

#endif /* STALL_RECORD_H */
