// SPDX-License-Identifier: MIT
#ifndef ACTING_DETECTOR_H
#define ACTING_DETECTOR_H

#include "ns3/node.h"
#include "ns3/suspicion-source.h"

#include <string>

namespace ns3
{

/**
 * @param node whose server is to act on a detector
 * @param label of that detector; empty for the node's only one
 * @param caller names the user's call in a message
 * @throws std::invalid_argument if the node has no such detector
 */
detection::SuspicionSource& FindActingDetector(const Ptr<Node>& node,
                                               const std::string& label,
                                               const std::string& caller);

} // namespace ns3

#endif /* ACTING_DETECTOR_H */
