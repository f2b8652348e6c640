// SPDX-License-Identifier: MIT
#ifndef ERROR_MODELS_H
#define ERROR_MODELS_H

#include <cstdint>
#include <string>

namespace ns3
{

/**
 * @param text of --error-model, or empty
 * @throws std::invalid_argument in one line that names the wrong part
 */
void CheckErrorModel(const std::string& text);

/**
 * @param text of --error-model; if it is empty, a model in the default of an attribute counts
 * @return the type of the user's model, with its rate and unit if it has these; empty without one
 */
std::string DescribeErrorModel(const std::string& text);

/**
 * Gives each device of the simulation that can have an error model one of its own. A model that the
 * device already has goes on dropping packets, too.
 *
 * @param text of --error-model; nothing happens if it is empty
 * @param stream the first one for the models' random variables
 * @throws std::invalid_argument if no device can have one
 */
void InstallErrorModels(const std::string& text, int64_t stream);

} // namespace ns3

#endif /* ERROR_MODELS_H */
