#include "neural-torch-trainer.h"

#include "adaptation.h"
#include "evaluation.h"
#include "model/detector/neural/neural-torch-network.h"
#include "neural-torch-course.h"
#include "window-dataset.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <stdexcept>
#include <torch/torch.h>
#include <utility>

namespace ns3::neural
{

namespace
{

/** Each use of randomness has a stream of its own. */
constexpr uint64_t SAMPLER_STREAM = 0x5a;
constexpr uint64_t VALIDATION_STREAM = 0xa5;

constexpr std::size_t VALIDATION_BATCH = 256;

/** A sum with its weight: batches differ in size and in how many windows are reconstructed. */
struct WeightedMean
{
    double sum{0};
    double weight{0};

    void Add(const WeightedMean& other)
    {
        sum += other.sum;
        weight += other.weight;
    }

    double Mean() const
    {
        return weight > 0 ? sum / weight : 0.0;
    }
};

struct LossParts
{
    WeightedMean reconstruction;
    WeightedMean classification;

    void Add(const LossParts& other)
    {
        reconstruction.Add(other.reconstruction);
        classification.Add(other.classification);
    }

    double Total(const TrainingConfig& config) const
    {
        return config.reconstructionWeight * reconstruction.Mean() +
               config.classificationWeight * classification.Mean();
    }
};

class Trainer : public TrainingCourse
{
  public:
    Trainer(const ModelConfig& model,
            const TrainingConfig& config,
            const TrainingData& data,
            Normaliser normaliser);

    /**
     * Goes on from a model.
     * @param start the model
     * @param counts how much of each class it is shown
     */
    void StartFrom(const StoredModel& start, const std::array<double, CLASS_COUNT>& counts);

    std::size_t ValidationCount() const
    {
        return m_validation.size();
    }

  private:
    torch::nn::Module& Modules() override
    {
        return m_network->Modules();
    }

    void RunEpoch(EpochReport& report, TrainingObserver& observer) override;
    void Validate(EpochReport& report) override;

    /** Windows of one batch, on the device. */
    struct Batch
    {
        torch::Tensor windows;
        torch::Tensor truth;          //!< of WriteTruth()
        torch::Tensor weights;        //!< windows that each stands for
        std::vector<int64_t> healthy; //!< positions of the windows to reconstruct
        std::size_t first;            //!< position in the list the batch was cut from
        std::size_t count;
    };

    struct Output
    {
        torch::Tensor loss;
        torch::Tensor logits;
        torch::Tensor errors; //!< of the healthy windows; undefined where there is none
        LossParts parts;
    };

    Batch Gather(const std::vector<uint32_t>& indices, std::size_t first, std::size_t size) const;
    Output Forward(const Batch& batch);

    const WindowDataset& m_dataset;
    torch::Device m_device;
    Normaliser m_normaliser;
    WindowSampler m_sampler;
    std::vector<uint32_t> m_validation;
    std::array<double, CLASS_COUNT> m_counts; //!< of the classes, as they are drawn
    std::unique_ptr<Network> m_network;
    torch::Tensor m_classWeights;
};

std::array<double, CLASS_COUNT>
CountClasses(const WindowDataset& dataset, const std::vector<uint32_t>& windows, bool balanced)
{
    std::array<double, CLASS_COUNT> counts{};
    for (const uint32_t index : windows)
    {
        const LabelledWindow& window = dataset.Windows()[index];
        auto& count = counts[static_cast<std::size_t>(window.label)];
        // A balanced draw gives each class the same share already.
        count = balanced ? 1 : count + window.weight;
    }
    return counts;
}

/** Validation takes as large a share of its windows as training draws of its own. */
std::vector<uint32_t>
DrawValidation(const TrainingConfig& config, const TrainingData& data)
{
    const double drawn = std::min(1.0,
                                  static_cast<double>(config.windowsPerEpoch) /
                                      static_cast<double>(data.training.size()));
    const auto count =
        static_cast<std::size_t>(std::ceil(drawn * static_cast<double>(data.validation.size())));
    WindowSampler sampler(*data.dataset,
                          data.validation,
                          count,
                          false,
                          config.seed ^ VALIDATION_STREAM);
    std::vector<uint32_t> windows = sampler.NextEpoch();
    std::ranges::sort(windows);
    return windows;
}

Trainer::Trainer(const ModelConfig& model,
                 const TrainingConfig& config,
                 const TrainingData& data,
                 Normaliser normaliser)
    : TrainingCourse(config),
      m_dataset(*data.dataset),
      m_device(FindDevice(config.device)),
      m_normaliser(std::move(normaliser)),
      m_sampler(*data.dataset,
                data.training,
                config.windowsPerEpoch,
                config.balanced,
                config.seed ^ SAMPLER_STREAM),
      m_validation(DrawValidation(config, data)),
      m_counts(CountClasses(m_dataset, data.training, config.balanced))
{
    RequireHealthy(m_dataset, data.training, "training");
    RequireHealthy(m_dataset, m_validation, "validation");
    at::set_num_threads(config.threads);
    torch::manual_seed(config.seed);
    m_network = std::make_unique<Network>(model, m_device);
    m_classWeights =
        torch::tensor(at::ArrayRef<float>(ClassWeights(m_counts, config.maxClassWeight)))
            .to(m_device);
}

void
Trainer::StartFrom(const StoredModel& start, const std::array<double, CLASS_COUNT>& counts)
{
    if (!m_config.fromScratch)
    {
        RestoreParameters(Modules(), start.tensors);
    }
    for (auto& parameter : Modules().named_parameters())
    {
        const std::string& name = parameter.key();
        if (name.starts_with("encoder") || name.starts_with("to_latent"))
        {
            parameter.value().set_requires_grad(!m_config.freezeEncoder);
        }
    }
    m_classWeights =
        torch::tensor(at::ArrayRef<float>(WeightsToGoOn(start.calibration, counts))).to(m_device);
}

Trainer::Batch
Trainer::Gather(const std::vector<uint32_t>& indices, std::size_t first, std::size_t size) const
{
    Batch batch;
    batch.first = first;
    batch.count = std::min(size, indices.size() - first);
    std::vector<const float*> features;
    std::vector<float> truth(batch.count * TRUTH_WIDTH);
    std::vector<float> weights;
    for (std::size_t i = 0; i < batch.count; ++i)
    {
        const LabelledWindow& window = m_dataset.Windows()[indices[first + i]];
        features.push_back(m_dataset.Features(window));
        WriteTruth(&window, &truth[i * TRUTH_WIDTH]);
        weights.push_back(window.weight);
        if (window.IsHealthy())
        {
            batch.healthy.push_back(static_cast<int64_t>(i));
        }
    }
    batch.windows = MakeBatch(features, m_dataset.WindowLength(), m_normaliser, m_device);
    batch.truth = torch::tensor(truth).view({-1, TRUTH_WIDTH}).to(m_device);
    batch.weights = torch::tensor(weights).to(m_device);
    return batch;
}

Trainer::Output
Trainer::Forward(const Batch& batch)
{
    Output output;
    const torch::Tensor latent = m_network->Encode(WithNoise(batch.windows));
    output.logits = m_network->Classify(latent);
    const auto weight = (ClassesOf(batch.truth) * m_classWeights).sum().item<double>();
    // A validation run may hold a class that the training runs lack, and nothing else.
    const double divisor = std::max(weight, 1e-12);
    const auto sum = CrossEntropy(output.logits, batch.truth, m_classWeights);
    output.loss = sum * (m_config.classificationWeight / divisor);
    output.parts.classification = {sum.item<double>(), weight};
    if (!batch.healthy.empty())
    {
        const auto chosen = torch::tensor(batch.healthy).to(m_device);
        const auto counts = batch.weights.index_select(0, chosen);
        output.errors = ReconstructionError(batch.windows.index_select(1, chosen),
                                            m_network->Decode(latent.index_select(0, chosen)));
        const auto errors = (output.errors * counts).sum();
        const auto count = counts.sum().item<double>();
        output.loss = output.loss + errors * (m_config.reconstructionWeight / count);
        output.parts.reconstruction = {errors.item<double>(), count};
    }
    return output;
}

void
Trainer::RunEpoch(EpochReport& report, TrainingObserver& observer)
{
    const std::vector<uint32_t>& indices = m_sampler.NextEpoch();
    const std::size_t batches = (indices.size() + m_config.batchSize - 1) / m_config.batchSize;
    LossParts sum;
    for (std::size_t i = 0; i < batches; ++i)
    {
        if (m_config.cosine)
        {
            FollowCosine(report, i, batches);
        }
        const Output output = Forward(Gather(indices, i * m_config.batchSize, m_config.batchSize));
        Learn(output.loss);
        sum.Add(output.parts);
        const double loss = sum.Total(m_config);
        RequireFinite(loss, report.epoch);
        observer.OnBatch(report.epoch, i + 1, batches, loss);
    }
    report.trainLoss = sum.Total(m_config);
    report.trainReconstruction = sum.reconstruction.Mean();
    report.trainClassification = sum.classification.Mean();
}

void
Trainer::Validate(EpochReport& report)
{
    const torch::NoGradGuard noGrad;
    LossParts sum;
    ConfusionMatrix confusion;
    for (std::size_t first = 0; first < m_validation.size(); first += VALIDATION_BATCH)
    {
        const Batch batch = Gather(m_validation, first, VALIDATION_BATCH);
        const Output output = Forward(batch);
        sum.Add(output.parts);
        const torch::Tensor predicted = ClassesOf(output.logits).argmax(1).cpu();
        const auto* classes = predicted.data_ptr<int64_t>();
        for (std::size_t i = 0; i < batch.count; ++i)
        {
            const LabelledWindow& window = m_dataset.Windows()[m_validation[first + i]];
            confusion.Add(window.label, static_cast<FailureClass>(classes[i]), window.weight);
        }
    }
    report.validationReconstruction = sum.reconstruction.Mean();
    report.validationClassification = sum.classification.Mean();
    report.validationLoss = sum.Total(m_config);
    report.validationAccuracy = confusion.Accuracy();
    report.validationMacroF1 = confusion.MacroF1();
}

/**
 * @return the means of another deployment. No scale shrinks: a feature that never moves in a short
 *         recording would otherwise make every later move look huge.
 */
Normaliser
Centred(const Normaliser& before, const Normaliser& there)
{
    std::vector<float> scale = before.Scale();
    for (std::size_t i = 0; i < scale.size(); ++i)
    {
        scale[i] = std::max(scale[i], there.Scale()[i]);
    }
    return {there.Mean(), std::move(scale)};
}

} // namespace

StoredModel
TrainAutoencoder(const ModelConfig& model,
                 const TrainingConfig& config,
                 const TrainingData& data,
                 TrainingObserver& observer,
                 TrainingReport& report)
{
    if (data.dataset->WindowLength() != model.window)
    {
        throw std::invalid_argument("the dataset has windows of " +
                                    std::to_string(data.dataset->WindowLength()) +
                                    " rows: expected " + std::to_string(model.window));
    }
    StoredModel trained;
    trained.normaliser = Normaliser::Fit(*data.dataset, data.training, config.leastScale);
    Trainer trainer(model, config, data, trained.normaliser);
    report.validationWindows = trainer.ValidationCount();
    trainer.Run(trained, observer, report);
    return trained;
}

StoredModel
ContinueAutoencoder(const StoredModel& start,
                    const TrainingConfig& config,
                    const TrainingData& data,
                    TrainingObserver& observer)
{
    StoredModel adapted = start;
    if (config.fromScratch && start.config.profile == Profile::CORE)
    {
        adapted.normaliser = Normaliser::Fit(*data.dataset, data.training);
    }
    if (config.classificationWeight == 0)
    {
        adapted.normaliser =
            Centred(start.normaliser, Normaliser::Fit(*data.dataset, data.training));
    }
    Trainer trainer(start.config, config, data, adapted.normaliser);
    trainer.StartFrom(adapted, CountClasses(data));
    TrainingReport report;
    trainer.Run(adapted, observer, report);
    return adapted;
}

} // namespace ns3::neural
