#ifndef TRAINING_PROGRESS_H
#define TRAINING_PROGRESS_H

#include "model/detector/learning/training.h"
#include "pass-progress.h"

#include <chrono>
#include <cstddef>

namespace ns3
{

/** Prints a line for each epoch on stderr, and shows on a terminal how far the training is. */
class TrainingProgress : public neural::TrainingObserver
{
  public:
    /** @param epochs at most */
    explicit TrainingProgress(std::size_t epochs);

    void OnBatch(std::size_t epoch, std::size_t batch, std::size_t batches, double loss) override;
    void OnEpoch(const neural::EpochReport& report) override;

  private:
    using Clock = std::chrono::steady_clock;

    std::size_t m_epochs;
    PassProgress m_progress{false, "trained"};
    Clock::time_point m_start{Clock::now()};
};

} // namespace ns3

#endif /* TRAINING_PROGRESS_H */
