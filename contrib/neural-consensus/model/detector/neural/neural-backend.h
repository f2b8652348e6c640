#ifndef NEURAL_BACKEND_H
#define NEURAL_BACKEND_H

#include <cstdint>
#include <iosfwd>
#include <memory>
#include <string>
#include <vector>

namespace ns3::forecast
{
class Forecaster; // forecaster.h
}

namespace ns3::neural
{

class PeerScorer; // peer-scorer.h
struct StoredModel;
struct StoredTensor;

enum class Known : uint8_t; // adaptation.h
struct ClusterTraining;     // cluster-training.h
struct ModelConfig;         // model-config.h
struct TrainingConfig;      // training.h
struct TrainingData;        // training.h
struct TrainingReport;      // training.h
class TrainingObserver;     // training.h

/**
 * The one door to LibTorch: implemented in the library neural-consensus-torch, which LoadBackend()
 * loads on first use.
 */
class Backend
{
  public:
    virtual ~Backend() = default;

    /** @throws std::runtime_error or std::invalid_argument unless LibTorch can use the device */
    virtual void RequireDevice(const std::string& device) = 0;

    /**
     * @param stored what a model file of the type LSTM_AUTOENCODER held
     * @param device "cpu" or "cuda"
     * @throws std::invalid_argument where the parts of the model do not fit together
     * @throws std::runtime_error in one line where the device is absent
     */
    virtual std::unique_ptr<PeerScorer> LoadLstm(const StoredModel& stored,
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
     * @param data its validation windows are those of the deployment, without any rehearsal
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

    /**
     * @return the tensors of a trained ClusterNetwork
     * @throws std::runtime_error or std::invalid_argument in one line
     */
    virtual std::vector<StoredTensor> TrainCluster(const ClusterTraining& training) = 0;
};

/** Changes whenever Backend or what it passes changes; both libraries must agree. */
constexpr uint32_t BACKEND_ABI = 16;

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

} // namespace ns3::neural

#endif /* NEURAL_BACKEND_H */
