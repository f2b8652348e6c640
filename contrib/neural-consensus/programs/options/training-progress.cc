#include "training-progress.h"

#include <cmath>
#include <iomanip>
#include <iostream>
#include <sstream>
#include <unistd.h>

namespace ns3
{

namespace
{

/** @return minutes and seconds */
std::string
Span(double seconds)
{
    const auto whole = static_cast<long>(std::lround(seconds));
    std::ostringstream text;
    text << whole / 60 << ':' << std::setw(2) << std::setfill('0') << whole % 60;
    return text.str();
}

} // namespace

TrainingProgress::TrainingProgress(std::size_t epochs)
    : m_epochs(epochs),
      m_isTerminal(::isatty(STDERR_FILENO) == 1)
{
}

void
TrainingProgress::OnBatch(std::size_t epoch, std::size_t batch, std::size_t batches, double loss)
{
    const auto now = Clock::now();
    if (!m_isTerminal || (now - m_shown < std::chrono::milliseconds(100) && batch < batches))
    {
        return;
    }
    m_shown = now;
    constexpr std::size_t WIDTH = 30;
    const std::size_t filled = WIDTH * batch / batches;
    const double done =
        static_cast<double>(epoch - 1) + static_cast<double>(batch) / static_cast<double>(batches);
    const double left = Elapsed() * (static_cast<double>(m_epochs) - done) / done;
    std::cerr << "\r\x1b[Kepoch " << epoch << '/' << m_epochs << " [" << std::string(filled, '#')
              << std::string(WIDTH - filled, '.') << "] loss " << std::fixed << std::setprecision(4)
              << loss << "  at most " << Span(left) << " left" << std::flush;
}

void
TrainingProgress::OnEpoch(const neural::EpochReport& report)
{
    std::cerr << (m_isTerminal ? "\r\x1b[K" : "") << "epoch " << report.epoch << '/' << m_epochs
              << std::fixed << std::setprecision(4) << "  loss " << report.trainLoss;
    if (!std::isnan(report.validationAccuracy))
    {
        std::cerr << "  validation loss " << report.validationLoss << "  accuracy "
                  << report.validationAccuracy << "  macro-F1 " << report.validationMacroF1;
    }
    std::cerr << "  learning rate " << std::defaultfloat << report.learningRate << "  after "
              << Span(Elapsed()) << std::endl;
}

double
TrainingProgress::Elapsed() const
{
    return std::chrono::duration<double>(Clock::now() - m_start).count();
}

} // namespace ns3
