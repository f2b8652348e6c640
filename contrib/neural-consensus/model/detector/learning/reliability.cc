// SPDX-License-Identifier: MIT
#include "reliability.h"

#include <algorithm>
#include <cmath>

namespace ns3::neural
{

void
Reliability::Add(double confidence, bool isRight, double weight)
{
    Bin& bin = m_bins.at(std::min(static_cast<std::size_t>(confidence * BINS), BINS - 1));
    bin.weight += weight;
    bin.confidence += weight * confidence;
    bin.right += isRight ? weight : 0;
}

const std::array<Reliability::Bin, Reliability::BINS>&
Reliability::Bins() const
{
    return m_bins;
}

std::optional<double>
Reliability::CalibrationError() const
{
    double weight = 0;
    double distance = 0;
    for (const Bin& bin : m_bins)
    {
        weight += bin.weight;
        distance += std::abs(bin.confidence - bin.right);
    }
    return weight > 0 ? std::optional(distance / weight) : std::nullopt;
}

} // namespace ns3::neural
