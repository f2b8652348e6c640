// SPDX-License-Identifier: MIT
#ifndef SILENCE_EXPLANATIONS_H
#define SILENCE_EXPLANATIONS_H

#include "cluster-view.h"

namespace ns3::neural
{

/** @return for a crash, pause or cut, which servers have not heard which others for how long */
std::vector<Explanation> ExplainSilence(const ClusterView& view, const Incident& incident);

/** @return which validators lack the votes of the incident's server, and since when */
Explanation ExplainMissingVotes(const ClusterView& view, const Incident& incident);

} // namespace ns3::neural

#endif /* SILENCE_EXPLANATIONS_H */
