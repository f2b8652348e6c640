// SPDX-License-Identifier: MIT
#ifndef HEALTHY_SCORER_H
#define HEALTHY_SCORER_H

#include "peer-scorer.h"

#include <memory>

namespace ns3::neural
{

/**
 * The control of the classifiers, which the key `classifier=0` chooses. It calls every peer
 * healthy, so that only the forecast, the fixed rules and the proofs of lies lead to incidents.
 * @param profile of the observers, which decides on the fixed rules and on the traffic
 */
std::unique_ptr<PeerScorer> MakeHealthyScorer(Profile profile);

} // namespace ns3::neural

#endif /* HEALTHY_SCORER_H */
