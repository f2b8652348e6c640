#ifndef NEURAL_TORCH_SCRIPT_H
#define NEURAL_TORCH_SCRIPT_H

#include "model/detector/forecast/forecaster.h"
#include "peer-scorer.h"

#include <memory>
#include <string>

namespace ns3::neural
{

/**
 * A TorchScript module that was made elsewhere, in the place of a model of this project. What it
 * has to offer is in doc/design/plugins.md, "TorchScript".
 * @param path of the file
 * @return it, at work
 * @throws std::runtime_error in one line that names the file and what was expected
 */
std::unique_ptr<PeerScorer> LoadScript(const std::string& path);

/** As LoadScript(), for a module in the place of the forecast: "A forecast from PyTorch" there. */
std::unique_ptr<forecast::Forecaster> LoadScriptForecast(const std::string& path);

} // namespace ns3::neural

#endif /* NEURAL_TORCH_SCRIPT_H */
