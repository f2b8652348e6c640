// SPDX-License-Identifier: MIT
#ifndef STREAMING_SCORER_H
#define STREAMING_SCORER_H

#include "model-file.h"
#include "peer-scorer.h"

#include <memory>

namespace ns3::neural
{

/**
 * Runs a model of the type STREAMING in plain C++: a layer on the features, a GRU that carries its
 * state on, and a classifier on that state; beside them, how far a row is from those of healthy
 * peers. neural-torch-streaming.cc has the same network for training.
 *
 * @param stored the model
 * @throws std::invalid_argument where tensors are not those of its sizes
 */
std::unique_ptr<PeerScorer> MakeStreamingScorer(const StoredModel& stored);

} // namespace ns3::neural

#endif /* STREAMING_SCORER_H */
