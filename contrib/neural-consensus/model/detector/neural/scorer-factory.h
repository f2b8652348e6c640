// SPDX-License-Identifier: MIT
#ifndef SCORER_FACTORY_H
#define SCORER_FACTORY_H

#include "peer-scorer.h"

#include <memory>
#include <string>

/**
 * @file
 * Loads a classifier from any kind of file that a user can name as a model.
 */
namespace ns3::neural
{

/** @return whether a model of this name may run as code: it ends in .py, .pt or .pth */
bool HasNameOfCode(const std::string& path);

/**
 * @return whether the file is a TorchScript module: LibTorch saves them as ZIP archives
 * @throws std::runtime_error for an archive whose name does not show that it is code
 */
bool IsScript(const std::string& path);

/** @return whether the file is Python source, by its extension */
bool IsPython(const std::string& path);

/** @return whether the file is neither, and so one for ReadModelFile() */
bool IsModelFile(const std::string& path);

/**
 * LibTorch, which takes most of a second to load, is needed only for models of the type
 * LSTM_AUTOENCODER and for TorchScript modules.
 * @param path a model file, a Python file or a TorchScript module (doc/how-to/own-model.md)
 * @param device "cpu" or "cuda"
 * @throws std::runtime_error in one line that names the file and what was expected, where it is
 *         missing, corrupt, not a model of this project or of another version, and as
 *         LoadBackend()
 * @throws std::invalid_argument where the model cannot run on the device
 */
std::unique_ptr<PeerScorer> LoadScorer(const std::string& path, const std::string& device);

/** As LoadScorer(), but refuses all but an LSTM autoencoder. */
std::unique_ptr<PeerScorer> LoadLstm(const std::string& path, const std::string& device);

} // namespace ns3::neural

#endif /* SCORER_FACTORY_H */
