#include "normaliser.h"

#include "model/codec/quick-exp.h"
#include "model/codec/quick-log.h"
#include "model/codec/wide-vectors.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>
#include <string>
#include <utility>

namespace ns3::neural
{

namespace
{

/** asinh(x) is log(x + sqrt(x^2 + 1)). The loops would not be vectorised with std::sqrt(). */
NC_WIDE_VECTORS void
NormaliseRow(const float* raw,
             const std::vector<float>& mean,
             const std::vector<float>& scale,
             float* row)
{
    constexpr float BEYOND_CLIP = 1e6F;
    for (std::size_t i = 0; i < mean.size(); ++i)
    {
        row[i] = std::clamp((raw[i] - mean[i]) / scale[i], -BEYOND_CLIP, BEYOND_CLIP);
    }
    for (std::size_t i = 0; i < mean.size(); ++i)
    {
        const float root = codec::QuickExp(codec::QuickLog(row[i] * row[i] + 1) / 2);
        row[i] = std::copysign(codec::QuickLog(std::abs(row[i]) + root), row[i]);
    }
    for (std::size_t i = 0; i < mean.size(); ++i)
    {
        row[i] = std::clamp(row[i], -Normaliser::CLIP, Normaliser::CLIP);
    }
}

} // namespace

Normaliser::Normaliser(std::size_t features)
    : m_mean(features, 0.0F),
      m_scale(features, 1.0F)
{
}

Normaliser::Normaliser(std::vector<float> mean, std::vector<float> scale)
    : m_mean(std::move(mean)),
      m_scale(std::move(scale))
{
    if (m_mean.size() != m_scale.size())
    {
        throw std::invalid_argument("normalisation: expected a mean and a scale of each feature");
    }
    for (std::size_t i = 0; i < m_mean.size(); ++i)
    {
        if (!std::isfinite(m_mean[i]) || !std::isfinite(m_scale[i]) || m_scale[i] <= 0)
        {
            throw std::invalid_argument("normalisation of feature " + std::to_string(i + 1) +
                                        ": expected a finite mean and a scale above 0");
        }
    }
}

void
Normaliser::Apply(const float* raw, float* normalised, std::size_t rows) const
{
    const std::size_t features = m_mean.size();
    for (std::size_t at = 0; at < rows * features; at += features)
    {
        NormaliseRow(raw + at, m_mean, m_scale, normalised + at);
    }
}

const std::vector<float>&
Normaliser::Mean() const
{
    return m_mean;
}

const std::vector<float>&
Normaliser::Scale() const
{
    return m_scale;
}

} // namespace ns3::neural
