// SPDX-License-Identifier: MIT
#ifndef RELIABILITY_H
#define RELIABILITY_H

#include <array>
#include <optional>

namespace ns3::neural
{

/** How often a model is right, by the probability that it gives its likeliest class. */
class Reliability
{
  public:
    static constexpr std::size_t BINS = 10;

    /** Sums over the answers whose confidence lies in one tenth. */
    struct Bin
    {
        double weight{0};
        double confidence{0};
        double right{0};
    };

    void Add(double confidence, bool isRight, double weight);

    const std::array<Bin, BINS>& Bins() const;

    /**
     * @return the expected calibration error (Naeini et al. 2015): the mean distance between
     * confidence and accuracy of the bins; nothing without any answer
     */
    std::optional<double> CalibrationError() const;

  private:
    std::array<Bin, BINS> m_bins{};
};

} // namespace ns3::neural

#endif /* RELIABILITY_H */
