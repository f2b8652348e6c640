#ifndef TRAINING_PROGRESS_H
#define TRAINING_PROGRESS_H

#include "model/detector/learning/training.h"

#include <chrono>
#include <cstddef>
#include <string>

namespace ns3
{

/**
 * Shows on stderr how far a training is: a bar on a terminal, a line an epoch elsewhere. Time is
 * for display only.
 */
class TrainingProgress : public neural::TrainingObserver
{
  public:
    /** @param epochs at most */
    explicit TrainingProgress(std::size_t epochs);

    void OnBatch(std::size_t epoch, std::size_t batch, std::size_t batches, double loss) override;
    void OnEpoch(const neural::EpochReport& report) override;

  private:
    using Clock = std::chrono::steady_clock;

    double Elapsed() const;

    std::size_t m_epochs;
    bool m_isTerminal;
    Clock::time_point m_start{Clock::now()};
    Clock::time_point m_shown{};
};

} // namespace ns3

#endif /* TRAINING_PROGRESS_H */
