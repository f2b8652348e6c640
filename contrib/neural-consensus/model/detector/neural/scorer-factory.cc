// SPDX-License-Identifier: MIT
#include "scorer-factory.h"

#include "cluster-network.h"
#include "model-file.h"
#include "model/codec/used-files.h"
#include "neural-backend.h"
#include "python-scorer.h"
#include "shipped-file.h"
#include "streaming-scorer.h"

#include <array>
#include <boost/algorithm/string/predicate.hpp>
#include <fstream>
#include <iostream>
#include <stdexcept>

namespace ns3::neural
{

namespace
{

bool
HasNameOfScript(const std::string& path)
{
    return boost::iends_with(path, ".pt") || boost::iends_with(path, ".pth");
}

} // namespace

bool
HasNameOfCode(const std::string& path)
{
    return IsPython(path) || HasNameOfScript(path);
}

bool
IsScript(const std::string& path)
{
    codec::NoteUsedFile(path);
    std::array<char, 4> first{};
    std::ifstream(path, std::ios::binary).read(first.data(), first.size());
    const bool isArchive = first == std::array<char, 4>{'P', 'K', '\x03', '\x04'};
    if (isArchive && boost::iends_with(path, ".pt2"))
    {
        throw std::runtime_error("model file " + path +
                                 ": LibTorch cannot run a file of torch.export: expected a model "
                                 "in Python that loads it (doc/how-to/own-model.md)");
    }
    if (isArchive && !HasNameOfScript(path))
    {
        throw std::runtime_error("model file " + path +
                                 ": a ZIP archive such as TorchScript, which is code: if you trust "
                                 "it, give it a name that ends in .pt");
    }
    return isArchive;
}

bool
IsPython(const std::string& path)
{
    return boost::ends_with(path, ".py") || boost::ends_with(path, ".PY");
}

bool
IsModelFile(const std::string& path)
{
    return !IsPython(path) && !IsScript(path);
}

std::unique_ptr<PeerScorer>
LoadScorer(const std::string& path, const std::string& device)
{
    if (device != "cpu" && device != "cuda")
    {
        throw std::invalid_argument("device is '" + device + "': expected cpu or cuda");
    }
    if (IsPython(path))
    {
        return StartPythonScorer(OwnOrShippedFile(path)); // which chooses its device itself
    }
    const bool isScript = IsScript(path);
    const StoredModel stored = isScript ? StoredModel() : ReadModelFile(path);
    const bool isLstm = !isScript && stored.config.type == ModelType::LSTM_AUTOENCODER;
    if (!isLstm && device != "cpu")
    {
        std::cerr << "The model " << path << " runs on the processor, not on " << device
                  << ": only the type lstm-autoencoder uses a GPU" << std::endl;
    }
    if (isScript)
    {
        return LoadBackend().LoadScript(path);
    }
    try
    {
        auto scorer = isLstm ? LoadBackend().LoadLstm(stored, device) : MakeStreamingScorer(stored);
        scorer->SetClusterNetwork(ClusterNetworkOf(stored));
        return scorer;
    }
    catch (const std::invalid_argument& e)
    {
        throw std::runtime_error("model file " + path + ": malformed, " + e.what());
    }
}

std::unique_ptr<PeerScorer>
LoadLstm(const std::string& path, const std::string& device)
{
    if (!IsModelFile(path) || ReadModelFile(path).config.type != ModelType::LSTM_AUTOENCODER)
    {
        throw std::runtime_error(
            "model file " + path +
            ": expected the type lstm-autoencoder for lstm; another classifier "
            "decides as neural:model=" +
            path + ",threshold=0.5");
    }
    return LoadScorer(path, device);
}

} // namespace ns3::neural
