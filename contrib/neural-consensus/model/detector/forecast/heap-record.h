// SPDX-License-Identifier: MIT
#ifndef HEAP_RECORD_H
#define HEAP_RECORD_H

#include "periods.h"

#include <array>
#include <cstddef>
#include <optional>

namespace ns3::forecast
{

/**
 * What a peer tells of its heap: how fast the young one fills, at which level it is collected, and
 * how long that takes. Readings may be old, coarse and noisy.
 */
class HeapRecord
{
  public:
    static constexpr std::size_t INPUTS = 16;

    /**
     * @param reading in a heartbeat, if it has one
     * @param silence before the heartbeat, in periods
     * @param lateness the highest one of the last second, in periods
     * @return whether the young heap was collected since the last reading
     */
    bool Add(const std::optional<detection::HeapReading>& reading, float silence, float lateness);

    /** @return the last reading, with what the young heap has probably gained since */
    std::optional<detection::HeapReading> Estimate() const;

    /**
     * @return all 0 without a reading; otherwise 1, and then mostly logarithms:
     * - the free share of the young heap; the periods until its collection by the last reading and
     *   by a smoothed level; that distance over the spread of the levels at earlier collections
     * - the rate at which it fills, the recent rate over this one, and the noise of the readings
     * - the number of collections, the periods since the last one, their typical lateness and the
     *   highest recent one
     * - the free share of the old heap, the collections until it is as full as before its own last
     *   collection, the periods since it last changed, and those since it last became emptier
     */
    std::array<float, INPUTS> Describe() const;

  private:
    void Collect(float young, float lateness);
    void Fill(float young);
    void FollowOld(float old);

    // Shares are of the young heap, and times in periods.
    std::optional<detection::HeapReading> m_reading; //!< the last one
    float m_age{0};                                  //!< since the young heap's last changed
    float m_level{0};                                //!< smoothed
    float m_noise{0.01F};                            //!< mean surprise of a reading
    float m_rate{0};                                 //!< since the last collection
    float m_recentRate{0};
    float m_earlierRate{0}; //!< before the last collection
    float m_emptied{0};     //!< level after it
    float m_since{0};       //!< time since
    float m_collections{0};
    float m_full{1};          //!< mean level at collections
    float m_fullSpread{0.1F}; //!< mean distance from it
    float m_lateness{0};      //!< mean logarithm at collections
    float m_highest{0};       //!< lateness at collections, fading
    float m_oldFull{1};       //!< share of the old heap before it last became emptier
    float m_promoted{0};      //!< mean share that it gains at once
    float m_oldAge{0};        //!< since it last changed
    float m_sinceSwept{0};    //!< since it last became emptier
};

} // namespace ns3::forecast

#endif /* HEAP_RECORD_H */
