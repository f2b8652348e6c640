// SPDX-License-Identifier: MIT
#ifndef LONG_SILENCES_H
#define LONG_SILENCES_H

#include "neural-corpus.h"

namespace ns3::neural
{

/**
 * Finds the natural silences of a run without labels in its features. A network of healthy servers
 * still has outages, and a model that learnt them as healthy would miss real cuts.
 *
 * A silence counts from a second and five heartbeats on. All of its rows are marked, and those of
 * the second after it.
 */
void MarkLongSilences(CorpusRun& run);

} // namespace ns3::neural

#endif /* LONG_SILENCES_H */
