// SPDX-License-Identifier: MIT
#ifndef CLUSTER_LAYOUT_H
#define CLUSTER_LAYOUT_H

#include "ns3/neural-types.h"

#include <chrono>

/**
 * @file
 * What the cluster network's training and its scoring agree on.
 */
namespace ns3::neural
{

/** The network takes every second tick, since the features remember what lies between. */
constexpr std::chrono::milliseconds CLUSTER_STEP{200};
/** Its first outputs after a start mean nothing, since its state is still empty. */
constexpr std::size_t CLUSTER_FIRST_STEPS = 5;

/** The outputs about a server begin with the causes of slowness, in their order. */
enum ServerOutput : uint8_t
{
    LIE_OUTPUT = CAUSE_COUNT,
    WARNING_OUTPUT, //!< a resource that runs out will crash the server within seconds
    SERVER_OUTPUTS
};

/** Units of the hidden layer that judges a link. */
constexpr std::size_t LINK_UNITS = 32;

/** @return the output of a cause other than NONE */
constexpr std::size_t
OutputOf(FailureCause cause)
{
    return static_cast<std::size_t>(cause) - 1;
}

} // namespace ns3::neural

#endif /* CLUSTER_LAYOUT_H */
