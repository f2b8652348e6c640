#include "adaptation.h"
#include "calibrate.h"
#include "cluster-training.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/neural-torch-lstm-scorer.h"
#include "model/detector/neural/neural-torch-network.h"
#include "model/detector/neural/neural-torch-script.h"
#include "model/detector/neural/streaming-scorer.h"
#include "neural-torch-trainer.h"

#include <cmath>
#include <numeric>
#include <ostream>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

std::unique_ptr<PeerScorer>
MakeScorer(const StoredModel& stored, const std::string& device)
{
    return stored.config.type == ModelType::STREAMING ? MakeStreamingScorer(stored)
                                                      : MakeLstmScorer(stored, FindDevice(device));
}

/** @return offsets that undo the weights of the classes, for a training without validation */
ClassOffsets
OffsetsOfWeights(const TrainingConfig& training, const TrainingData& data)
{
    const auto weights = ClassWeights(CountClasses(data), training.maxClassWeight);
    ClassOffsets offsets{};
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        const double weight = weights[i] > 0 ? weights[i] : training.maxClassWeight;
        offsets[i] = static_cast<float>(std::log(weights[0] / weight));
    }
    return offsets;
}

/**
 * A training weights each class to the share that its model expects, which would undo the effect
 * of additional healthy runs.
 * @return the model that expects the shares of the data
 */
StoredModel
WithSharesOf(const TrainingData& data, StoredModel model)
{
    const auto counts = CountClasses(data);
    const double total = std::accumulate(counts.begin(), counts.end(), 0.0);
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        model.calibration.classShares[i] = counts[i] / total;
    }
    return model;
}

class TorchBackend : public Backend
{
  public:
    void RequireDevice(const std::string& device) override
    {
        FindDevice(device);
    }

    std::unique_ptr<PeerScorer> LoadLstm(const StoredModel& stored,
                                         const std::string& device) override
    {
        // Two pools of threads on few cores are slower than one thread; processes run in parallel.
        at::set_num_threads(1);
        return WithTorchErrors([&] { return MakeLstmScorer(stored, FindDevice(device)); });
    }

    std::unique_ptr<PeerScorer> LoadScript(const std::string& path) override
    {
        at::set_num_threads(1);
        return WithTorchErrors([&] { return neural::LoadScript(path); });
    }

    std::unique_ptr<forecast::Forecaster> LoadForecast(const std::string& path) override
    {
        at::set_num_threads(1);
        return WithTorchErrors([&] { return LoadScriptForecast(path); });
    }

    TrainingReport Train(const ModelConfig& model,
                         const TrainingConfig& training,
                         const TrainingData& data,
                         std::ostream& out,
                         TrainingObserver& observer) override
    {
        model.Validate();
        training.Validate();
        TrainingReport report;
        report.trainingWindows = data.training.size();
        const auto train = model.type == ModelType::STREAMING ? TrainStreaming : TrainAutoencoder;
        const StoredModel trained = WithTorchErrors([&] {
            StoredModel stored = train(model, training, data, observer, report);
            stored.config = model;
            stored.seed = training.seed;
            const bool canFit = !training.weightsOnly || training.balanced;
            const auto offsets =
                canFit ? std::nullopt : std::optional(OffsetsOfWeights(training, data));
            stored.calibration = Calibrate(*MakeScorer(stored, training.device), data, offsets);
            return stored;
        });
        report.anomalyThreshold = trained.calibration.anomalyThreshold;
        out << EncodeModelFile(trained);
        return report;
    }

    void Adapt(StoredModel stored,
               Known known,
               const TrainingConfig& training,
               const TrainingData& data,
               std::ostream& out,
               TrainingObserver& observer) override
    {
        training.Validate();
        WithTorchErrors([&] {
            const bool isStreaming = stored.config.type == ModelType::STREAMING;
            const TrainingData ofTarget{data.dataset, data.validation, data.validation};
            // The features of CORE are not measured against each path's past, so such a model
            // gains more from new means than from learning that all is healthy.
            if (known == Known::HEALTHY && !isStreaming && stored.config.profile == Profile::CORE)
            {
                TrainingConfig centring = training;
                centring.classificationWeight = 0;
                centring.freezeEncoder = true;
                stored = ContinueAutoencoder(stored, centring, ofTarget, observer);
            }
            else if (known != Known::NOTHING)
            {
                const auto learnOn = isStreaming ? ContinueStreaming : ContinueAutoencoder;
                StoredModel tuned = learnOn(WithSharesOf(data, stored), training, data, observer);
                stored.tensors = std::move(tuned.tensors);
                stored.normaliser = std::move(tuned.normaliser);
            }
            if (known == Known::HEALTHY && isStreaming)
            {
                stored = MeasureHealthy(stored, ofTarget);
            }
            // A few faults would trade the report rules' false incidents for diagnoses.
            if (known != Known::LABELS || training.fromScratch)
            {
                StoredModel bare = stored;
                bare.calibration = {};
                Recalibrate(*MakeScorer(bare, training.device), data, known, stored.calibration);
            }
        });
        out << EncodeModelFile(stored);
    }

    std::vector<StoredTensor> TrainCluster(const ClusterTraining& training) override
    {
        return WithTorchErrors([&] { return TrainClusterNetwork(training); });
    }
};

} // namespace

} // namespace ns3::neural

extern "C" uint32_t
NeuralConsensusTorchAbi()
{
    return ns3::neural::BACKEND_ABI;
}

extern "C" ns3::neural::Backend*
NeuralConsensusTorchBackend()
{
    static ns3::neural::TorchBackend backend;
    return &backend;
}
