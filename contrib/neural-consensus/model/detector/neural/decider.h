// SPDX-License-Identifier: MIT
#ifndef DECIDER_H
#define DECIDER_H

#include "resolved-detector.h"

#include <string>

/**
 * @file
 * Names the network that decides on the suspicions of a neural detector. A model file holds two,
 * and a result belongs to the one that decides.
 */
namespace ns3::neural
{

/** Where the weights of a forecast come from. train-detector copies them into each model. */
enum class ForecastOrigin
{
    SHIPPED, //!< those of the shipped models/core.ncm
    OWN,
    CONTROL, //!< no neural network: forecast::MakeControlForecast()
};

/** @param path of a model file with a forecast or of a forecast in TorchScript, or a control */
ForecastOrigin OriginOfForecast(const std::string& path);

/**
 * @param path of a model file with a forecast, or of a forecast in TorchScript
 * @return "the pretrained forecast" for any copy of it, otherwise "the forecast of PATH"
 */
std::string NameForecast(const std::string& path);

/**
 * @param path of a model file, or of a classifier in Python or TorchScript
 * @return "the classifier of PATH (TYPE)"
 */
std::string NameClassifier(const std::string& path);

/**
 * @param path of a model file with a forecast, or of a forecast in TorchScript
 * @return whether it is a file of the user's with a copy of the shipped forecast
 */
bool BorrowsForecast(const std::string& path);

/** @return the decider in words, such as "the pretrained forecast" */
std::string NameDecider(const ResolvedDetector& detector);

} // namespace ns3::neural

#endif /* DECIDER_H */
