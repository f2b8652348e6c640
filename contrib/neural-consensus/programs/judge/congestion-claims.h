// SPDX-License-Identifier: MIT
#ifndef CONGESTION_CLAIMS_H
#define CONGESTION_CLAIMS_H

#include "cluster-truth.h"

namespace ns3::judge
{

/**
 * Congestion explains a spell only if that names its place and its resource: links that were all
 * congested, the link of a server of which all paths were, or a server's congested processor. The
 * spell has to begin within EXPLAINS_WITHIN of it, and may outlast it by END_TOLERANCE.
 */
bool IsExplainedByCongestion(const neural::Incident& spell, const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* CONGESTION_CLAIMS_H */
