// SPDX-License-Identifier: MIT
#ifndef ALERT_RULES_H
#define ALERT_RULES_H

#include "model/detector/neural/resolved-detector.h"

#include "ns3/failure-detector.h"
#include "ns3/peer-scorer.h"

#include <chrono>
#include <memory>

namespace ns3::neural
{

/**
 * The baseline of the classifiers: the alerts that an operator would write on the same features.
 * They are a timeout, the proofs of lies, the rule on trends, and thresholds with hold times.
 * @param keys as doc/reference/diagnosis.md lists them
 * @param tick time between two rows of a peer
 * @throws std::invalid_argument naming a wrong key or value
 */
std::unique_ptr<PeerScorer> MakeAlertRules(const detection::DetectorParameters& keys,
                                           std::chrono::nanoseconds tick);

} // namespace ns3::neural

#endif /* ALERT_RULES_H */
