#include "adaptation.h"
#include "evaluation.h"
#include "model/detector/neural/neural-torch-network.h"
#include "model/detector/neural/neural-torch-streaming.h"
#include "neural-torch-course.h"
#include "neural-torch-trainer.h"
#include "row-lanes.h"
#include "window-dataset.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

namespace
{

/** Ticks that the gradient goes back; the state goes on. */
constexpr int64_t STEPS = 32;

/** Pairs side by side where nothing is learnt. */
constexpr std::size_t VALIDATION_LANES = 256;

/** The windows that count, of all that pass by. */
class ChosenWindows
{
  public:
    explicit ChosenWindows(const TrainingData& data)
        : m_first(data.dataset->Windows().data()),
          m_isChosen(data.dataset->Windows().size())
    {
        for (const auto* side : {&data.training, &data.validation})
        {
            for (const uint32_t index : *side)
            {
                m_isChosen[index] = true;
            }
        }
    }

    /** @return the window where it counts, else null */
    const LabelledWindow* Take(const LabelledWindow* window) const
    {
        return window != nullptr && m_isChosen[window - m_first] ? window : nullptr;
    }

  private:
    const LabelledWindow* m_first;
    std::vector<bool> m_isChosen;
};

/** A number of ticks of many pairs. A GRU's state is reset only between chunks, so pairs begin
 * there. */
struct Chunk
{
    Chunk(std::size_t pairs, std::size_t features)
        : lanes(pairs),
          rows(torch::empty({STEPS, static_cast<int64_t>(pairs), static_cast<int64_t>(features)})),
          fresh(torch::empty({static_cast<int64_t>(pairs), 1}, torch::kBool)),
          truth(torch::empty({STEPS, static_cast<int64_t>(pairs), TrainingCourse::TRUTH_WIDTH})),
          windows(STEPS * pairs)
    {
    }

    /** @return whether there was any row left */
    bool Fill(RowLanes& source, const ChosenWindows& chosen, const Normaliser& normaliser)
    {
        const auto width = static_cast<std::size_t>(rows.size(2));
        std::vector<LaneRow> tick(lanes);
        bool any = false;
        std::size_t at = 0;
        for (int64_t step = 0; step < STEPS; ++step)
        {
            any = source.Next(tick.data(), step == 0) || any;
            for (const LaneRow& row : tick)
            {
                float* to = rows.data_ptr<float>() + at * width;
                if (row.features)
                {
                    normaliser.Apply(row.features, to, 1);
                }
                else
                {
                    std::fill_n(to, width, 0.0F);
                }
                if (step == 0)
                {
                    fresh.data_ptr<bool>()[at] = row.fresh;
                }
                windows[at] = chosen.Take(row.window);
                TrainingCourse::WriteTruth(windows[at],
                                           truth.data_ptr<float>() +
                                               at * TrainingCourse::TRUTH_WIDTH);
                ++at;
            }
        }
        return any;
    }

    /** @return for each row how many healthy ones it stands for, [steps x lanes] */
    torch::Tensor HealthyWeights() const
    {
        torch::Tensor weights = torch::zeros({static_cast<int64_t>(windows.size())});
        for (std::size_t i = 0; i < windows.size(); ++i)
        {
            if (windows[i] != nullptr && windows[i]->IsHealthy())
            {
                weights.data_ptr<float>()[i] = windows[i]->weight;
            }
        }
        return weights;
    }

    std::size_t lanes;
    torch::Tensor rows;                         //!< normalised, [steps, lanes, features]
    torch::Tensor fresh;                        //!< whether a pair begins, [lanes, 1]
    torch::Tensor truth;                        //!< of WriteTruth(), [steps, lanes, its width]
    std::vector<const LabelledWindow*> windows; //!< those that count, else null
};

class StreamingTrainer : public TrainingCourse
{
  public:
    StreamingTrainer(const ModelConfig& model,
                     const TrainingConfig& config,
                     const TrainingData& data,
                     const Normaliser& normaliser);

    /**
     * Goes on from a model, and expects classes to be as frequent as that one does, however many of
     * each were labelled.
     * @param start the model
     * @param classifierAlone learns
     */
    void StartFrom(const StoredModel& start, bool classifierAlone);

    /** Tells the network what healthy rows look like. */
    void MeasureHealthy();

    torch::nn::Module& Modules() override
    {
        return m_network.Modules();
    }

  private:
    void RunEpoch(EpochReport& report, TrainingObserver& observer) override;
    void Validate(EpochReport& report) override;

    void Prepare() override
    {
        if (!m_isStarted)
        {
            MeasureHealthy();
        }
    }

    /**
     * @param state of its lanes, which goes on
     * @return logits, [steps, lanes, classes]
     */
    torch::Tensor Forward(const Chunk& chunk, torch::Tensor& state);

    const TrainingData& m_data;
    ChosenWindows m_chosen;
    Normaliser m_normaliser;
    torch::Device m_device;
    StreamingNetwork m_network;
    torch::Tensor m_classWeights;
    std::vector<uint32_t> m_learntFrom; //!< runs
    std::vector<uint32_t> m_heldOut;    //!< runs
    RowLanes m_lanes;
    Chunk m_chunk;
    std::vector<torch::Tensor> m_states; //!< of each group of lanes
    bool m_isStarted{false};             //!< from a model
};

torch::Tensor
NewState(std::size_t lanes, std::size_t hidden)
{
    return torch::zeros({static_cast<int64_t>(lanes), static_cast<int64_t>(hidden)});
}

StreamingTrainer::StreamingTrainer(const ModelConfig& model,
                                   const TrainingConfig& config,
                                   const TrainingData& data,
                                   const Normaliser& normaliser)
    : TrainingCourse(config),
      m_data(data),
      m_chosen(data),
      m_normaliser(normaliser),
      m_device(FindDevice(config.device)),
      m_network(model, m_device),
      m_classWeights(torch::tensor(at::ArrayRef<float>(
                                       ClassWeights(CountClasses(data), config.maxClassWeight)))
                         .to(m_device)),
      m_learntFrom(RunsWith(*data.dataset, data.training)),
      m_heldOut(RunsWith(*data.dataset, data.validation)),
      m_lanes(*data.dataset, m_learntFrom, config.batchSize, config.seed),
      m_chunk(config.batchSize, data.dataset->FeatureCount()),
      m_states(m_lanes.GroupCount(), NewState(config.batchSize, model.hidden).to(m_device))
{
}

torch::Tensor
StreamingTrainer::Forward(const Chunk& chunk, torch::Tensor& state)
{
    const torch::Tensor states = m_network.Run(WithNoise(chunk.rows.to(m_device)),
                                               state.masked_fill(chunk.fresh.to(m_device), 0));
    state = states[-1].detach();
    return m_network.Classify(states);
}

void
StreamingTrainer::RunEpoch(EpochReport& report, TrainingObserver& observer)
{
    const std::size_t rows = STEPS * m_chunk.lanes;
    const std::size_t batches = (m_lanes.RowCount() + rows - 1) / rows;
    double sum = 0;
    double weight = 0;
    for (std::size_t i = 0; i < batches; ++i)
    {
        FollowCosine(report, i, batches);
        torch::Tensor& state = m_states[m_lanes.ChangeGroup()];
        m_chunk.Fill(m_lanes, m_chosen, m_normaliser);
        const torch::Tensor truth = m_chunk.truth.to(m_device);
        const torch::Tensor loss = CrossEntropy(Forward(m_chunk, state), truth, m_classWeights);
        const auto count = (ClassesOf(truth) * m_classWeights).sum().item<double>();
        if (count > 0)
        {
            Learn(loss / count);
        }
        sum += loss.item<double>();
        weight += count;
        RequireFinite(sum, report.epoch);
        observer.OnBatch(report.epoch, i + 1, batches, sum / weight);
    }
    report.trainLoss = report.trainClassification = sum / weight;
}

void
StreamingTrainer::Validate(EpochReport& report)
{
    double sum = 0;
    double weight = 0;
    ConfusionMatrix confusion;
    // As frequent as classes are, not as they were weighted; one that nobody has is never named.
    const torch::Tensor frequency = torch::where(m_classWeights > 0,
                                                 m_classWeights.log(),
                                                 torch::full_like(m_classWeights, INFINITY));
    const torch::NoGradGuard noGrad;
    RowLanes lanes(*m_data.dataset, m_heldOut, VALIDATION_LANES);
    Chunk chunk(VALIDATION_LANES, m_data.dataset->FeatureCount());
    torch::Tensor state = m_states[0].new_zeros({VALIDATION_LANES, m_states[0].size(1)});
    while (chunk.Fill(lanes, m_chosen, m_normaliser))
    {
        const torch::Tensor logits = Forward(chunk, state);
        const torch::Tensor truth = chunk.truth.to(m_device);
        sum += CrossEntropy(logits, truth, m_classWeights).item<double>();
        weight += (ClassesOf(truth) * m_classWeights).sum().item<double>();
        const torch::Tensor named = (ClassesOf(logits) - frequency).argmax(2).cpu().contiguous();
        for (std::size_t i = 0; i < chunk.windows.size(); ++i)
        {
            if (const LabelledWindow* window = chunk.windows[i])
            {
                confusion.Add(window->label,
                              static_cast<FailureClass>(named.data_ptr<int64_t>()[i]),
                              window->weight);
            }
        }
    }
    report.validationLoss = report.validationClassification = sum / weight;
    report.validationAccuracy = confusion.Accuracy();
    report.validationMacroF1 = confusion.MacroF1();
}

void
StreamingTrainer::StartFrom(const StoredModel& start, bool classifierAlone)
{
    if (!m_config.fromScratch)
    {
        RestoreParameters(Modules(), start.tensors);
        m_isStarted = true;
    }
    for (auto& parameter : Modules().named_parameters())
    {
        if (classifierAlone && !parameter.key().starts_with("classifier"))
        {
            parameter.value().set_requires_grad(false);
        }
    }
    m_classWeights =
        torch::tensor(at::ArrayRef<float>(WeightsToGoOn(start.calibration, CountClasses(m_data))))
            .to(m_device);
}

void
StreamingTrainer::MeasureHealthy()
{
    const torch::NoGradGuard noGrad;
    const auto features = static_cast<int64_t>(m_data.dataset->FeatureCount());
    torch::Tensor sum = torch::zeros({features}, torch::kDouble);
    torch::Tensor products = torch::zeros({features, features}, torch::kDouble);
    double weight = 0;
    RowLanes lanes(*m_data.dataset, m_learntFrom, VALIDATION_LANES);
    Chunk chunk(VALIDATION_LANES, m_data.dataset->FeatureCount());
    while (chunk.Fill(lanes, m_chosen, m_normaliser))
    {
        const torch::Tensor weights = chunk.HealthyWeights();
        const torch::Tensor rows = chunk.rows.view({-1, features});
        const torch::Tensor weighted = rows * weights.unsqueeze(1);
        sum += weighted.sum(0);
        products += weighted.t().mm(rows);
        weight += weights.sum().item<double>();
    }
    const torch::Tensor mean = sum / weight;
    m_network.SetHealthy(mean.to(torch::kFloat),
                         (products / weight - mean.outer(mean)).to(torch::kFloat));
}

} // namespace

StoredModel
TrainStreaming(const ModelConfig& model,
               const TrainingConfig& config,
               const TrainingData& data,
               TrainingObserver& observer,
               TrainingReport& report)
{
    RequireHealthy(*data.dataset, data.training, "training");
    RequireHealthy(*data.dataset, data.validation, "validation");
    at::set_num_threads(config.threads);
    torch::manual_seed(config.seed);
    StoredModel trained;
    trained.normaliser = Normaliser::Fit(*data.dataset, data.training, config.leastScale);
    StreamingTrainer trainer(model, config, data, trained.normaliser);
    report.validationWindows = data.validation.size();
    trainer.Run(trained, observer, report);
    return trained;
}

StoredModel
ContinueStreaming(const StoredModel& start,
                  const TrainingConfig& config,
                  const TrainingData& data,
                  TrainingObserver& observer)
{
    StoredModel adapted = start;
    if (config.fromScratch && start.config.profile == Profile::CORE)
    {
        adapted.normaliser = Normaliser::Fit(*data.dataset, data.training);
    }
    at::set_num_threads(config.threads);
    torch::manual_seed(config.seed);
    StreamingTrainer trainer(start.config, config, data, adapted.normaliser);
    trainer.StartFrom(adapted, config.freezeEncoder);
    TrainingReport report;
    trainer.Run(adapted, observer, report);
    return adapted;
}

StoredModel
MeasureHealthy(const StoredModel& start, const TrainingData& data)
{
    StoredModel measured = start;
    const TrainingConfig config;
    StreamingTrainer trainer(start.config, config, data, start.normaliser);
    trainer.StartFrom(start, false);
    trainer.MeasureHealthy();
    measured.tensors = StoreParameters(trainer.Modules());
    return measured;
}

} // namespace ns3::neural
