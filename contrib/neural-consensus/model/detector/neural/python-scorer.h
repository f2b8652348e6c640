// SPDX-License-Identifier: MIT
#ifndef PYTHON_SCORER_H
#define PYTHON_SCORER_H

#include "peer-scorer.h"

#include <memory>
#include <string>

namespace ns3::neural
{

/**
 * Runs the class of a Python file (doc/how-to/own-model.md) in a child process. Simulated time
 * stands still while it works. python/neural_consensus/model_host.py is the other side, and
 * describes the messages.
 * @throws std::runtime_error in one line that names the file and the cause, also when it scores
 */
std::unique_ptr<PeerScorer> StartPythonScorer(const std::string& path);

} // namespace ns3::neural

#endif /* PYTHON_SCORER_H */
