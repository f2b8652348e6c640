// SPDX-License-Identifier: MIT
#ifndef DECIDER_H
#define DECIDER_H

#include <string>

/**
 * @file
 * Says which network decides on the suspicions of a neural detector. A model file holds two, and a
 * result belongs to the one that decides.
 */
namespace ns3::neural
{

/**
 * @param path of a model file with a forecast, or of a forecast in TorchScript
 * @return "the shipped forecast" for any copy of one, otherwise "the forecast of PATH"
 */
std::string NameForecast(const std::string& path);

/**
 * @param path of a model file, or of a classifier in Python or TorchScript
 * @return "the classifier of PATH (TYPE)"
 */
std::string NameClassifier(const std::string& path);

/**
 * @param path of a model file with a forecast, or of a forecast in TorchScript
 * @return whether it is a file of the user's with a copy of a shipped forecast
 */
bool BorrowsForecast(const std::string& path);

} // namespace ns3::neural

#endif /* DECIDER_H */
