#include "adaptation.h"
#include "calibrate.h"
#include "model/detector/neural/neural-backend.h"
#include "model/detector/neural/neural-torch-network.h"
#include "model/detector/neural/neural-torch-script.h"
#include "model/detector/neural/streaming-scorer.h"
#include "model/detector/neural/window-scorer.h"
#include "neural-torch-trainer.h"

#include <algorithm>
#include <numeric>
#include <ostream>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

/** Larger batches gain nothing and cost memory. */
constexpr std::size_t MAX_BATCH = 1024;

class TorchModel : public Model
{
  public:
    TorchModel(StoredModel stored, const torch::Device& device)
        : m_stored(std::move(stored)),
          m_device(device),
          m_network(m_stored.config, m_device),
          m_offsets(torch::tensor(at::ArrayRef<float>(m_stored.calibration.classOffsets)))
    {
        RestoreParameters(m_network.Modules(), m_stored.tensors);
        m_stored.tensors.clear();
        m_network.Freeze();
    }

    std::size_t WindowLength() const override
    {
        return m_stored.config.window;
    }

    const ModelConfig& Config() const override
    {
        return m_stored.config;
    }

    const Calibration& GetCalibration() const override
    {
        return m_stored.calibration;
    }

    void Forward(const float* windows, std::size_t count, Scores* scores) override
    {
        Score(windows, count, scores, true);
    }

    void Classify(const float* windows, std::size_t count, Scores* scores) override
    {
        Score(windows, count, scores, false);
    }

  private:
    void Score(const float* windows, std::size_t count, Scores* scores, bool withAnomaly)
    {
        const std::size_t size = WindowLength() * m_stored.normaliser.Mean().size();
        WithTorchErrors([&] {
            for (std::size_t first = 0; first < count; first += MAX_BATCH)
            {
                const std::size_t batch = std::min(MAX_BATCH, count - first);
                m_windows.clear();
                for (std::size_t i = 0; i < batch; ++i)
                {
                    m_windows.push_back(windows + (first + i) * size);
                }
                ScoreBatch(scores + first, withAnomaly);
            }
        });
    }

    void ScoreBatch(Scores* scores, bool withAnomaly)
    {
        const c10::InferenceMode inference;
        const auto batch = MakeBatch(m_windows, WindowLength(), m_stored.normaliser, m_device);
        const auto latent = m_network.Encode(batch);
        const auto logits = m_network.Classify(latent).cpu().contiguous();
        const auto probabilities = (ClassesOf(logits) + m_offsets).softmax(1).contiguous();
        const float* probability = probabilities.data_ptr<float>();
        for (std::size_t i = 0; i < m_windows.size(); ++i)
        {
            std::copy_n(probability + i * CLASS_COUNT, CLASS_COUNT, scores[i].probability.begin());
            scores[i].anomaly = 0;
            const float* causes = logits.data_ptr<float>() + i * Config().Outputs() + CLASS_COUNT;
            scores[i].cause = Config().hasCauses ? LikeliestCause(causes) : FailureCause::NONE;
        }
        if (withAnomaly)
        {
            const auto errors =
                ReconstructionError(batch, m_network.Decode(latent)).cpu().contiguous();
            for (std::size_t i = 0; i < m_windows.size(); ++i)
            {
                scores[i].anomaly = errors.data_ptr<float>()[i];
            }
        }
    }

    StoredModel m_stored; //!< without tensors: they are in the network
    torch::Device m_device;
    Network m_network;
    torch::Tensor m_offsets;             //!< on the logits
    std::vector<const float*> m_windows; //!< of the current batch
};

std::unique_ptr<PeerScorer>
MakeScorer(const StoredModel& stored, const std::string& device)
{
    if (stored.config.type == ModelType::STREAMING)
    {
        return MakeStreamingScorer(stored);
    }
    return std::make_unique<WindowScorer>(std::make_unique<TorchModel>(stored, FindDevice(device)));
}

/** @return the model with the weights that follow from what is known of the data */
StoredModel
LearnOn(StoredModel stored,
        Known known,
        TrainingConfig training,
        const TrainingData& data,
        TrainingObserver& observer)
{
    if (known == Known::NOTHING)
    {
        return stored;
    }
    if (stored.config.type == ModelType::STREAMING)
    {
        return known == Known::LABELS ? ContinueStreaming(stored, training, data, observer)
                                      : MeasureHealthy(stored, data);
    }
    if (known == Known::HEALTHY)
    {
        training.classificationWeight = 0; // or it would learn that all peers are always healthy
    }
    return ContinueAutoencoder(stored, training, data, observer);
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
    std::unique_ptr<Model> Load(StoredModel stored,
                                const std::string& name,
                                const std::string& device) override
    {
        // Two pools of threads on few cores are slower than one thread; processes run in parallel.
        at::set_num_threads(1);
        return WithTorchErrors([&]() -> std::unique_ptr<Model> {
            const torch::Device found = FindDevice(device);
            try
            {
                return std::make_unique<TorchModel>(std::move(stored), found);
            }
            catch (const std::invalid_argument& e)
            {
                throw std::runtime_error("model file " + name + ": malformed, " + e.what());
            }
        });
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
            stored.calibration = Calibrate(*MakeScorer(stored, training.device), data);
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
            if (training.weightsOnly)
            {
                stored.tensors =
                    LearnOn(WithSharesOf(data, stored), known, training, data, observer).tensors;
                return;
            }
            stored = LearnOn(std::move(stored), known, training, data, observer);
            StoredModel bare = stored;
            bare.calibration = {};
            const auto scorer = MakeScorer(bare, "cpu");
            if (known == Known::NOTHING)
            {
                CalibrateShares(*scorer, data, stored.calibration);
            }
            else if (known == Known::LABELS)
            {
                CalibrateLabels(*scorer, data, stored.calibration);
            }
            else
            {
                CalibrateHealthy(*scorer, data, stored.calibration);
            }
        });
        out << EncodeModelFile(stored);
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
