#ifndef NEURAL_TORCH_COURSE_H
#define NEURAL_TORCH_COURSE_H

#include "model/detector/neural/model-file.h"
#include "training.h"

#include <memory>

namespace at
{
class Tensor;
}

namespace torch
{
namespace nn
{
class Module;
}

namespace optim
{
class AdamW;
}
} // namespace torch

namespace ns3::neural
{

/** What all trainings have in common: epochs until patience runs out, and the best of them kept. */
class TrainingCourse
{
  public:
    /** @param config outlives this */
    explicit TrainingCourse(const TrainingConfig& config);
    virtual ~TrainingCourse();

    /**
     * @param model takes the weights of the epoch with the lowest validation loss
     * @param observer told of the progress
     * @param report takes the course of the training
     * @throws std::runtime_error where the loss stops being a number
     */
    void Run(StoredModel& model, TrainingObserver& observer, TrainingReport& report);

    /** Numbers that WriteTruth() writes. */
    static constexpr int64_t TRUTH_WIDTH = CLASS_COUNT + CAUSE_COUNT;

    /** Writes the chances of a window's classes and causes, times its weight; zeros for null. */
    static void WriteTruth(const LabelledWindow* window, float* truth);

  protected:
    /** @return the sum over all windows: of the classes, and of the causes if the logits have any
     */
    static at::Tensor CrossEntropy(const at::Tensor& logits,
                                   const at::Tensor& truth,
                                   const at::Tensor& classWeights);

    /**
     * Small offsets keep a network from recognising the runs of its training. They are the same at
     * all ticks, or it would average them out.
     * @param rows normalised, [ticks, pairs, features]
     * @return the rows, in training with these offsets
     */
    at::Tensor WithNoise(const at::Tensor& rows);

    /** Lowers the learning rate to 0 along half a cosine (Loshchilov & Hutter 2017). */
    void FollowCosine(EpochReport& report, std::size_t batch, std::size_t batches);

    virtual torch::nn::Module& Modules() = 0;

    /** Learns for an epoch, by calls of Learn(); fills in the part of the report on training. */
    virtual void RunEpoch(EpochReport& report, TrainingObserver& observer) = 0;

    /** Fills in the part of the report on validation. */
    virtual void Validate(EpochReport& report) = 0;

    /** Sets parameters that do not come from gradients, before the first epoch. */
    virtual void Prepare()
    {
    }

    /** For the steps to come. By default that of the epoch stays (PlateauSchedule). */
    void SetLearningRate(double rate);

    /** One step of the optimiser. */
    void Learn(const at::Tensor& loss);

    /** @throws std::runtime_error where the loss is no number any more */
    static void RequireFinite(double loss, std::size_t epoch);

    const TrainingConfig& m_config;

  private:
    std::unique_ptr<torch::optim::AdamW> m_optimiser;
};

} // namespace ns3::neural

#endif /* NEURAL_TORCH_COURSE_H */
