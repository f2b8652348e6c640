// SPDX-License-Identifier: MIT
#ifndef CONGESTION_CLAIMS_H
#define CONGESTION_CLAIMS_H

#include "cluster-truth.h"

namespace ns3::judge
{

/**
 * Congestion and natural slowness explain a spell only if that names their place and resource:
 * links that were all slow, the link of a server of which two were and no neighbour's, a server's
 * slow processor or disk, or the votes of a validator whose messages waited in a full queue. The
 * spell has to begin within EXPLAINS_WITHIN of that, and may outlast it by END_TOLERANCE.
 */
bool IsExplainedByCongestion(const neural::Incident& spell, const ClusterTruth& truth);

} // namespace ns3::judge

#endif /* CONGESTION_CLAIMS_H */
