// SPDX-License-Identifier: MIT
// What a normaliser takes from training data: a part of Normaliser.
#include "model/detector/neural/normaliser.h"
#include "window-dataset.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3::neural
{

namespace
{

/** No scale goes below this. */
constexpr double ABSOLUTE_FLOOR = 1e-6;

/** Running mean and deviation of every feature, of rows with weights (West 1979). */
class Moments
{
  public:
    explicit Moments(std::size_t features)
        : m_mean(features),
          m_squares(features)
    {
    }

    void Add(const float* row, double weight)
    {
        m_weight += weight;
        for (std::size_t i = 0; i < m_mean.size(); ++i)
        {
            const double delta = row[i] - m_mean[i];
            m_mean[i] += delta * weight / m_weight;
            m_squares[i] += weight * delta * (row[i] - m_mean[i]);
        }
    }

    double Weight() const
    {
        return m_weight;
    }

    double Mean(std::size_t feature) const
    {
        return m_mean[feature];
    }

    double Deviation(std::size_t feature) const
    {
        return m_weight == 0 ? 0.0 : std::sqrt(m_squares[feature] / m_weight);
    }

  private:
    double m_weight{0};
    std::vector<double> m_mean;
    std::vector<double> m_squares;
};

} // namespace

Normaliser
Normaliser::Fit(const WindowDataset& dataset,
                const std::vector<uint32_t>& windows,
                double leastScale)
{
    const std::size_t features = dataset.FeatureCount();
    Moments all(features);
    Moments healthy(features);
    for (const uint32_t index : windows)
    {
        const LabelledWindow& window = dataset.Windows()[index];
        const float* last = dataset.Features(window) + (dataset.WindowLength() - 1) * features;
        all.Add(last, window.weight);
        if (window.IsHealthy())
        {
            healthy.Add(last, window.weight);
        }
    }
    const Moments& moments = healthy.Weight() > 0 ? healthy : all;
    std::vector<float> mean(features);
    std::vector<float> scale(features);
    for (std::size_t i = 0; i < features; ++i)
    {
        mean[i] = static_cast<float>(moments.Mean(i));
        scale[i] = static_cast<float>(
            std::max({moments.Deviation(i), leastScale * all.Deviation(i), ABSOLUTE_FLOOR}));
    }
    return {std::move(mean), std::move(scale)};
}

} // namespace ns3::neural
