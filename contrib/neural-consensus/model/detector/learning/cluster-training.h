// SPDX-License-Identifier: MIT
#ifndef CLUSTER_TRAINING_H
#define CLUSTER_TRAINING_H

#include "cluster-run.h"
#include "model/detector/neural/model-file.h"

#include <functional>

namespace ns3::neural
{

/** How a cluster network is trained. */
struct ClusterTraining
{
    std::vector<StoredTensor> start; //!< the network to begin with; none for random weights
    Normaliser normaliser{0};        //!< of the runs; that of `start`, if there is one
    std::vector<ClusterRun> runs;
    std::vector<ClusterRun> rehearsed; //!< on these, the outputs are to stay those of `start`
    double rehearsalWeight{1};         //!< of that part of the loss
    std::size_t epochs{0};
    double learningRate{0};
    double inputNoise{0}; //!< deviation of a random offset on each normalised feature
    uint64_t seed{1};
    std::string device{"cpu"};
    std::function<void(std::size_t step, std::size_t steps, double loss)> progress;
};

/** Only the library neural-consensus-torch has this. @return the tensors of the network */
std::vector<StoredTensor> TrainClusterNetwork(const ClusterTraining& training);

} // namespace ns3::neural

#endif /* CLUSTER_TRAINING_H */
