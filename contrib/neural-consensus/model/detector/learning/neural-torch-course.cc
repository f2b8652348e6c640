#include "neural-torch-course.h"

#include "model/detector/neural/neural-torch-network.h"
#include "window-dataset.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <stdexcept>
#include <torch/torch.h>

namespace ns3::neural
{

TrainingCourse::TrainingCourse(const TrainingConfig& config)
    : m_config(config)
{
}

TrainingCourse::~TrainingCourse() = default;

void
TrainingCourse::Run(StoredModel& model, TrainingObserver& observer, TrainingReport& report)
{
    m_optimiser = std::make_unique<torch::optim::AdamW>(
        Modules().parameters(),
        torch::optim::AdamWOptions(m_config.learningRate).weight_decay(m_config.weightDecay));
    Prepare();
    PlateauSchedule schedule(m_config);
    for (std::size_t epoch = 1; epoch <= m_config.epochs && !schedule.ShouldStop(); ++epoch)
    {
        EpochReport row;
        row.epoch = epoch;
        row.learningRate = schedule.LearningRate();
        SetLearningRate(row.learningRate);
        Modules().train();
        RunEpoch(row, observer);
        Modules().eval();
        if (m_config.weightsOnly)
        {
            row.validationLoss = row.validationAccuracy = row.validationMacroF1 = NAN;
        }
        else
        {
            Validate(row);
        }
        if (m_config.weightsOnly || schedule.Update(row.validationLoss))
        {
            model.tensors = StoreParameters(Modules());
            model.bestEpoch = epoch;
        }
        report.history.push_back(row);
        observer.OnEpoch(row);
    }
    if (model.tensors.empty())
    {
        throw std::runtime_error("training gave no finite validation loss: expected one, a lower "
                                 "learning-rate may help");
    }
    report.stoppedEarly = report.history.size() < m_config.epochs;
    report.bestEpoch = model.bestEpoch;
}

void
TrainingCourse::SetLearningRate(double rate)
{
    for (auto& group : m_optimiser->param_groups())
    {
        static_cast<torch::optim::AdamWOptions&>(group.options()).lr(rate);
    }
}

torch::Tensor
TrainingCourse::WithNoise(const torch::Tensor& rows)
{
    const bool isNoisy = m_config.inputNoise > 0 && Modules().is_training();
    return isNoisy ? rows + m_config.inputNoise * torch::randn_like(rows[0]) : rows;
}

void
TrainingCourse::FollowCosine(EpochReport& report, std::size_t batch, std::size_t batches)
{
    const double done = (static_cast<double>(report.epoch - 1) +
                         static_cast<double>(batch) / static_cast<double>(batches)) /
                        static_cast<double>(m_config.epochs);
    report.learningRate = m_config.learningRate * (1 + std::cos(std::numbers::pi * done)) / 2;
    SetLearningRate(report.learningRate);
}

void
TrainingCourse::WriteTruth(const LabelledWindow* window, float* truth)
{
    constexpr float CAUSE_WEIGHT = 0.3F;
    std::fill_n(truth, TRUTH_WIDTH, 0.0F);
    if (window == nullptr)
    {
        return;
    }
    const auto chances = TruthOf(*window);
    const float weight = window->weight * window->emphasis;
    std::ranges::transform(chances, truth, [weight](float chance) { return chance * weight; });
    if (window->cause != FailureCause::NONE)
    {
        truth[CLASS_COUNT + static_cast<std::size_t>(window->cause) - 1] = CAUSE_WEIGHT * weight;
    }
}

torch::Tensor
TrainingCourse::CrossEntropy(const torch::Tensor& logits,
                             const torch::Tensor& truth,
                             const torch::Tensor& classWeights)
{
    torch::Tensor sum =
        -(ClassesOf(logits).log_softmax(-1) * ClassesOf(truth) * classWeights).sum();
    if (logits.size(-1) == TRUTH_WIDTH)
    {
        const torch::Tensor causes = logits.slice(-1, CLASS_COUNT).log_softmax(-1);
        sum = sum - (causes * truth.slice(-1, CLASS_COUNT)).sum();
    }
    return sum;
}

void
TrainingCourse::Learn(const torch::Tensor& loss)
{
    m_optimiser->zero_grad();
    loss.backward();
    torch::nn::utils::clip_grad_norm_(Modules().parameters(), m_config.gradientClip);
    m_optimiser->step();
}

void
TrainingCourse::RequireFinite(double loss, std::size_t epoch)
{
    if (!std::isfinite(loss))
    {
        throw std::runtime_error("training diverged in epoch " + std::to_string(epoch) +
                                 ": expected a finite loss, a lower learning-rate may help");
    }
}

} // namespace ns3::neural
