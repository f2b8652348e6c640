#include "training-progress.h"

#include "model/codec/format.h"

#include <cmath>
#include <iomanip>
#include <iostream>

namespace ns3
{

namespace
{

/** @return minutes and seconds */
std::string
Span(std::chrono::duration<double> time)
{
    const auto whole = static_cast<long>(std::lround(time.count()));
    return Format("{}:{:02}", whole / 60, whole % 60);
}

} // namespace

TrainingProgress::TrainingProgress(std::size_t epochs)
    : m_epochs(epochs)
{
}

void
TrainingProgress::OnBatch(std::size_t epoch, std::size_t batch, std::size_t batches, double loss)
{
    m_progress.Show((epoch - 1) * batches + batch,
                    m_epochs * batches,
                    " at most, loss " + std::to_string(loss));
}

void
TrainingProgress::OnEpoch(const neural::EpochReport& report)
{
    m_progress.Clear();
    std::cerr << "epoch " << report.epoch << '/' << m_epochs << std::fixed << std::setprecision(4)
              << "  loss " << report.trainLoss;
    if (!std::isnan(report.validationAccuracy))
    {
        std::cerr << "  validation loss " << report.validationLoss << "  accuracy "
                  << report.validationAccuracy << "  macro-F1 " << report.validationMacroF1;
    }
    std::cerr << "  learning rate " << std::defaultfloat << report.learningRate << "  after "
              << Span(Clock::now() - m_start) << std::endl;
}

} // namespace ns3
