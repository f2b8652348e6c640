// SPDX-License-Identifier: MIT
#ifndef STALL_DISTRIBUTION_H
#define STALL_DISTRIBUTION_H

#include "model/codec/draws.h"

#include <cstdint>
#include <limits>
#include <vector>

namespace ns3::forecast
{

using codec::Draws;

/** The time between troubles that a network does not have. */
constexpr double NEVER = std::numeric_limits<double>::infinity();

/** A time of trouble in a network that is made up. All times are in seconds. */
struct Stall
{
    double from{0};
    double to{0};
    double loss{0};    //!< share of packets that are lost meanwhile
    double warning{0}; //!< time before it in which delays are high
    bool holds{true};  //!< whether the other packets wait for its end, or are only slower
};

/** How often stalls come, and how long they last. Each of the makers draws one at random. */
struct StallDistribution
{
    /** How lengths are distributed, from a shortest one to a longest one. */
    enum class Lengths : uint8_t
    {
        POWER_LAW,
        EXPONENTIAL,
        UNIFORM,
        ALIKE
    };

    /** Long stalls, of paths and hosts. With 1 - `chance` there are none. */
    static StallDistribution Long(double chance, Draws& draws);

    /** Short ones, in which packets are mostly lost. */
    static StallDistribution Burst(double chance, Draws& draws);

    /** Frequent ones that a protocol ends in time, as when a radio changes its cell. */
    static StallDistribution Handover(double chance, Draws& draws);

    /** Appends stalls that begin in a time. */
    void Append(double from, double to, Draws& draws, std::vector<Stall>& stalls) const;

    double gap{NEVER}; //!< mean time between two
    Lengths lengths{Lengths::EXPONENTIAL};
    double tail{1};    //!< exponent of a power law
    double least{0};   //!< length
    double most{0};    //!< length
    double again{0};   //!< chance that another one follows soon
    double pause{1};   //!< mean time until then
    double loses{0};   //!< share that loses all packets
    double leak{0};    //!< share of packets that the others lose
    double warned{0};  //!< share with a warning
    double warning{0}; //!< longest one
};

} // namespace ns3::forecast

#endif /* STALL_DISTRIBUTION_H */
