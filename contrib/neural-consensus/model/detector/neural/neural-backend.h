#ifndef NEURAL_BACKEND_H
#define NEURAL_BACKEND_H

#include "ns3/neural-types.h"

#include <cstddef>
#include <cstdint>
#include <iosfwd>
#include <memory>
#include <string>

namespace ns3::forecast
{
class Forecaster; // forecaster.h
}

namespace ns3::neural
{

class PeerScorer; // peer-scorer.h
struct StoredModel;

enum class Known : uint8_t; // adaptation.h
struct Calibration;         // calibration.h
struct ModelConfig;         // model-config.h
struct TrainingConfig;      // training.h
struct TrainingData;        // training.h
struct TrainingReport;      // training.h
class TrainingObserver;     // training.h

/** A trained model that sees windows. Not for use from several threads at once. */
class Model
{
  public:
    virtual ~Model() = default;

    /** @return rows of a window */
    virtual std::size_t WindowLength() const = 0;

    /** @return sizes and settings the model was trained with. */
    virtual const ModelConfig& Config() const = 0;

    /**
     * Scores a batch of windows in one forward pass. Normalisation is part of the model.
     * @param windows count x WindowLength() x (features of Config().profile), raw, row-major,
     *        oldest row first
     * @param count number of windows
     * @param scores count results, in the same order
     */
    virtual void Forward(const float* windows, std::size_t count, Scores* scores) = 0;

    /**
     * As Forward(), but may leave the anomaly at 0, which saves the decoder. By default it is
     * Forward().
     */
    virtual void Classify(const float* windows, std::size_t count, Scores* scores);

    /** @return what was measured of it after training */
    virtual const Calibration& GetCalibration() const = 0;
};

/**
 * The one door to LibTorch: implemented in the library neural-consensus-torch, which LoadBackend()
 * loads on first use.
 */
class Backend
{
  public:
    virtual ~Backend() = default;

    /**
     * @param stored what a model file of the type LSTM_AUTOENCODER held
     * @param name of the file, for messages
     * @param device "cpu" or "cuda"
     * @throws std::runtime_error in one line where the parts of the model do not fit together, or
     *         the device is absent
     */
    virtual std::unique_ptr<Model> Load(StoredModel stored,
                                        const std::string& name,
                                        const std::string& device) = 0;

    /**
     * @param path of a TorchScript module that was made elsewhere (doc/how-to/training.md)
     * @throws std::runtime_error in one line that names the file and what was expected
     */
    virtual std::unique_ptr<PeerScorer> LoadScript(const std::string& path) = 0;

    /** As LoadScript(), for a module that forecasts how late heartbeats are. */
    virtual std::unique_ptr<forecast::Forecaster> LoadForecast(const std::string& path) = 0;

    /**
     * Trains a model and writes it as a model file (doc/how-to/training.md).
     * @param model sizes of the network
     * @param training how to train
     * @param data split by run
     * @param out takes the bytes of the file, once, at the end; binary
     * @param observer told of the progress
     * @throws std::runtime_error or std::invalid_argument in one line
     */
    virtual TrainingReport Train(const ModelConfig& model,
                                 const TrainingConfig& training,
                                 const TrainingData& data,
                                 std::ostream& out,
                                 TrainingObserver& observer) = 0;

    /**
     * Adapts a model to another deployment and writes it as a model file.
     * @param stored a model of either type
     * @param known what is known of the runs
     * @param training how to learn
     * @param data its validation windows choose the epoch, and calibrate the model
     * @param out takes the bytes of the file, once, at the end; binary
     * @param observer told of the progress of learning
     * @throws std::runtime_error or std::invalid_argument in one line
     */
    virtual void Adapt(StoredModel stored,
                       Known known,
                       const TrainingConfig& training,
                       const TrainingData& data,
                       std::ostream& out,
                       TrainingObserver& observer) = 0;
};

/** Changes whenever Backend, Model or what they pass changes; both libraries must agree. */
constexpr uint32_t BACKEND_ABI = 13;

/** What the library neural-consensus-torch exports, with C linkage. */
using BackendAbiFunction = uint32_t (*)();
using BackendFunction = Backend* (*)();
constexpr const char* BACKEND_ABI_SYMBOL = "NeuralConsensusTorchAbi";
constexpr const char* BACKEND_SYMBOL = "NeuralConsensusTorchBackend";

/**
 * @return the backend, loaded with dlopen at the first call
 * @throws std::runtime_error where this build has none or the library cannot be loaded
 */
Backend& LoadBackend();

/**
 * As LoadScorer(), for a model that sees windows, to be asked for windows.
 * @param path a model file of the type LSTM_AUTOENCODER
 * @param device "cpu" or "cuda"
 * @throws std::runtime_error in one line that names the file and what was expected, where it is
 *         missing, corrupt, not a model of this project or of another version, and as
 *         LoadBackend() and Backend::Load()
 */
std::unique_ptr<Model> LoadModel(const std::string& path, const std::string& device);

} // namespace ns3::neural

#endif /* NEURAL_BACKEND_H */
