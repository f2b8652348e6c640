// SPDX-License-Identifier: MIT
#ifndef RHYTHM_H
#define RHYTHM_H

#include "periods.h"

#include <array>
#include <chrono>
#include <cstddef>
#include <vector>

namespace ns3::forecast
{

/**
 * Whether silences come at regular times, as when a dish changes its satellite or a radio scans for
 * stations. It counts how often one silence began so long after another (their autocorrelation),
 * and so finds any cycle from 1 to 64 s.
 */
class Rhythm
{
  public:
    Rhythm();

    /** A silence began. */
    void Add(Nanos at);

    /**
     * @param due a moment after the silences
     * @return logarithms: how much more often than by chance a silence followed another after as
     *         long a time as has then passed since the recent ones, for the best of them and for
     *         all; the same for the most frequent time, whenever it is; the share of silences that
     *         followed another after this time
     */
    std::array<float, 4> Describe(Nanos due) const;

  private:
    static constexpr Nanos STEP = std::chrono::milliseconds(100);
    static constexpr std::size_t FIRST = 10; //!< step that counts
    static constexpr std::size_t STEPS = 640;
    static constexpr std::size_t RECENT = 32; //!< silences that are remembered, at most

    static std::size_t StepOf(Nanos lag);
    void Fade(Nanos now);

    std::vector<Nanos> m_recent;        //!< when silences began, the oldest first
    std::array<float, STEPS> m_pairs{}; //!< of silences, by the time between them, give or take
    float m_allPairs{0};                //!< their sum
    float m_mostPairs{0};               //!< their maximum
    float m_silences{0};
    Nanos m_faded{}; //!< when counts were last lowered
};

} // namespace ns3::forecast

#endif /* RHYTHM_H */
