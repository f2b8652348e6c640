#ifndef NEURAL_TORCH_TRAINER_H
#define NEURAL_TORCH_TRAINER_H

#include "model/detector/neural/model-file.h"
#include "training.h"

namespace ns3::neural
{

/**
 * Trains a network with Adam. The caller has checked both configurations and fills in what the
 * model file says of them.
 * @param model sizes of the network
 * @param config how to train
 * @param data split by run
 * @param observer told of the progress
 * @param report takes the course of the training
 * @return the model of the epoch with the lowest validation loss
 * @throws std::invalid_argument where the data or the device do not suit the model
 * @throws std::runtime_error where the loss stops being a number
 */
using TrainFunction = StoredModel(const ModelConfig& model,
                                  const TrainingConfig& config,
                                  const TrainingData& data,
                                  TrainingObserver& observer,
                                  TrainingReport& report);

/** Of the type LSTM_AUTOENCODER: reconstruction of steady healthy windows, cross-entropy on all. */
TrainFunction TrainAutoencoder;

/** Of the type STREAMING: cross-entropy at every tick, with the state carried on. */
TrainFunction TrainStreaming;

/**
 * Has a model of the type STREAMING learn on, from labels of another deployment.
 * @param start the model; its offsets stay
 * @param config how to train
 * @param data whose training windows are learnt from
 * @param observer told of the progress
 */
StoredModel ContinueStreaming(const StoredModel& start,
                              const TrainingConfig& config,
                              const TrainingData& data,
                              TrainingObserver& observer);

/**
 * As ContinueStreaming(), for the type LSTM_AUTOENCODER. With a classification weight of 0, its
 * inputs are centred on the healthy windows of the data, and it learns only to reconstruct them.
 */
StoredModel ContinueAutoencoder(const StoredModel& start,
                                const TrainingConfig& config,
                                const TrainingData& data,
                                TrainingObserver& observer);

/** @return the streaming model, with what it takes for healthy measured on the training runs */
StoredModel MeasureHealthy(const StoredModel& start, const TrainingData& data);

} // namespace ns3::neural

#endif /* NEURAL_TORCH_TRAINER_H */
