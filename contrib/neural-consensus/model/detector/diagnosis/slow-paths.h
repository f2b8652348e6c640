// SPDX-License-Identifier: MIT
#ifndef SLOW_PATHS_H
#define SLOW_PATHS_H

#include "contacts.h"

namespace ns3::neural
{

/**
 * Finds the paths of one fault. Its links touch each other, and run between two sides: a server
 * and some of its peers, or two groups. Between two groups, all links count, also faint ones.
 *
 * @param suspects links that seem slow, each with the weight of its evidence; at least one
 * @param contacts say which links are watched
 * @return both paths of the likeliest link, and of those that belong to it
 */
std::set<Path> PathsOfOneFault(const std::map<Link, float>& suspects, const Contacts& contacts);

} // namespace ns3::neural

#endif /* SLOW_PATHS_H */
