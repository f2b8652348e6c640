// SPDX-License-Identifier: MIT
#ifndef FORECAST_GRADIENT_H
#define FORECAST_GRADIENT_H

#include "forecast-samples.h"
#include "model/detector/forecast/lateness-network.h"

namespace ns3::forecast
{

/** A sample that is drawn from the heartbeats beyond a lateness, or from all. */
struct Example
{
    const Sample* sample{nullptr};
    bool isLater{false}; //!< whether it is drawn from those beyond
    float limit{0};      //!< the lateness, above 0
    double share{0};     //!< of all heartbeats that are beyond it, above 0
};

/**
 * The loss of an example is that of telling from which of the two it is drawn, by the odds
 * survival(limit) / share. For a later one, the negative log-likelihood of its lateness is added.
 *
 * @param network that is judged
 * @param example with a sample
 * @param weight of the example
 * @param gradient by all weights but `mean` and `scale`; the example's part is added
 * @return the loss
 */
double AddGradient(const LatenessNetwork& network,
                   const Example& example,
                   double weight,
                   LatenessNetwork::Weights& gradient);

/**
 * Adds the gradient of half the squared distance between the outputs of two networks.
 * @param network that learns
 * @param teacher whose outputs it shall keep
 * @param inputs of both
 * @param weight of these inputs
 * @param gradient as above
 */
void AddDistanceGradient(const LatenessNetwork& network,
                         const LatenessNetwork& teacher,
                         const Inputs& inputs,
                         double weight,
                         LatenessNetwork::Weights& gradient);

} // namespace ns3::forecast

#endif /* FORECAST_GRADIENT_H */
