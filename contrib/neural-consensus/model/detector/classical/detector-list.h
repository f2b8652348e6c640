// SPDX-License-Identifier: MIT
#ifndef DETECTOR_LIST_H
#define DETECTOR_LIST_H

#include <string>
#include <vector>

namespace ns3::detection
{

/**
 * Splits a list of detectors. A part with '=' and no ':' before it is a key of the detector before.
 * @param list NAME[:key=value,...][,NAME...]
 * @param detectors gets NAME[:key=value,...] for each
 * @return false if the list begins with a key, and there is no earlier detector to take it
 */
bool AppendDetectors(const std::string& list, std::vector<std::string>& detectors);

} // namespace ns3::detection

#endif /* DETECTOR_LIST_H */
