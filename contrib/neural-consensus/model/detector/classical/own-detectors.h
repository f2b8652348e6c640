// SPDX-License-Identifier: MIT
#ifndef OWN_DETECTORS_H
#define OWN_DETECTORS_H

#include "ns3/failure-detector.h"

#include <string>

namespace ns3::detection
{

/** As RegisterFailureDetector(), for detectors of the module that other folders make. */
void AddOwnDetector(const std::string& name, FailureDetectorFactory make);

} // namespace ns3::detection

#endif /* OWN_DETECTORS_H */
