// SPDX-License-Identifier: MIT
#ifndef FORECAST_TRAINER_H
#define FORECAST_TRAINER_H

#include "forecast-samples.h"
#include "model/detector/forecast/lateness-network.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

namespace ns3::forecast
{

/** How a network learns. */
struct ForecastTraining
{
    std::size_t steps{8000};   //!< of gradient descent
    std::size_t networks{96};  //!< drawn in each step
    std::size_t samples{4};    //!< of each sort, from each of them
    double learningRate{4e-3}; //!< at its highest
    double weightDecay{0.04};
    uint64_t seed{1};
    //! Hears of each step, and how many there are; may be empty
    std::function<void(uint64_t step, uint64_t steps)> progress;
};

/** Networks of servers that are drawn with this weight together. */
struct ForecastCourse
{
    double weight{1};
    std::vector<ForecastSamples> networks;
    //! Above 0, these teach nothing new: the outputs for their inputs are held with this weight
    double rehearsal{0};
};

/** @return a network that has learned nothing, for inputs as those of the samples */
LatenessNetwork::Weights StartForecast(const std::vector<ForecastCourse>& courses, uint64_t seed);

/**
 * Learns from heartbeats of healthy peers how late the next one may be.
 *
 * A step draws a lateness that is rare to a random degree, tells heartbeats that were later from
 * all (noise-contrastive estimation, Gutmann & Hyvarinen 2010), and learns how much later they
 * were. So rare silences count as much as frequent ones.
 *
 * @param weights to begin with
 * @param courses with samples, at least one
 * @param training how
 */
LatenessNetwork::Weights LearnForecast(const LatenessNetwork::Weights& weights,
                                       const std::vector<ForecastCourse>& courses,
                                       const ForecastTraining& training);

/**
 * Learns on from heartbeats of one's own network. On synthetic networks and hosts, it rehearses
 * what it has predicted so far, and so does not forget what is rare in the recordings. The shorter
 * these are, the more the rehearsal weighs.
 * @param weights to begin with
 * @param recordings of healthy servers, at least one
 * @param paths of these recordings, from which it learns what a new observer has to expect there
 * @param training how; weights do not decay
 */
LatenessNetwork::Weights AdaptForecast(const LatenessNetwork::Weights& weights,
                                       std::vector<ForecastSamples> recordings,
                                       const std::vector<Observed>& paths,
                                       ForecastTraining training);

/** The baseline of AdaptForecast(): it begins with random weights, and rehearses nothing. */
LatenessNetwork::Weights ForecastFromScratch(std::vector<ForecastSamples> recordings,
                                             const std::vector<Observed>& paths,
                                             const ForecastTraining& training);

} // namespace ns3::forecast

#endif /* FORECAST_TRAINER_H */
