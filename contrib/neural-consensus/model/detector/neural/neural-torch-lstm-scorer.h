// SPDX-License-Identifier: MIT
#ifndef NEURAL_TORCH_LSTM_SCORER_H
#define NEURAL_TORCH_LSTM_SCORER_H

#include "model-file.h"
#include "peer-scorer.h"

#include <memory>

namespace c10
{
struct Device;
}

namespace ns3::neural
{

/**
 * Runs a model of the type LSTM_AUTOENCODER.
 * @throws std::invalid_argument where tensors are not those of its sizes
 */
std::unique_ptr<PeerScorer> MakeLstmScorer(const StoredModel& stored, const c10::Device& device);

} // namespace ns3::neural

#endif /* NEURAL_TORCH_LSTM_SCORER_H */
