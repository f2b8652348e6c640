// SPDX-License-Identifier: MIT
#ifndef HEALTHY_LABELS_H
#define HEALTHY_LABELS_H

#include "neural-corpus.h"

namespace ns3::neural
{

/**
 * Labels a run of which only this is known: its servers were healthy. Its network may still have
 * had outages. So a silence of a second and five heartbeats is a cut, and the rows at its edges are
 * left out. A model that saw only the short silences would learn that every silence ends soon.
 */
void LabelAsHealthy(CorpusRun& run);

/** @return a row of the same time and pair, with the label `healthy` and no other truth */
CorpusRow HealthyRowLike(const CorpusRow& other);

} // namespace ns3::neural

#endif /* HEALTHY_LABELS_H */
