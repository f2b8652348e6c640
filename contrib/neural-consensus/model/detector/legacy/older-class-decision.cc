// SPDX-License-Identifier: MIT
// The deprecated names of class-decision.h.
#include "ns3/class-decision.h"

#include <algorithm>

#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wdeprecated-declarations"

namespace ns3::neural
{

namespace
{

bool
IsUnreachable(std::size_t failureClass)
{
    const auto named = static_cast<FailureClass>(failureClass);
    return named == FailureClass::CRASHED || named == FailureClass::PARTITIONED;
}

} // namespace

void
ClassEvidence::Limit(std::size_t failureClass, double most)
{
    m_sums[failureClass] = std::min(m_sums[failureClass], most);
}

ClassDecision::ClassDecision(const std::array<double, CLASS_COUNT>& thresholds,
                             const ClassOffsets& offsets)
    : m_thresholds(thresholds),
      m_offsets(offsets)
{
}

FailureClass
ClassDecision::Take(const Probabilities& probability, bool proven)
{
    constexpr auto HEALTHY = static_cast<std::size_t>(FailureClass::HEALTHY);
    constexpr auto BYZANTINE = static_cast<std::size_t>(FailureClass::BYZANTINE);
    constexpr double MARGIN = 4;         // evidence further beyond the threshold is forgotten
    constexpr double LEAD_TO_RENAME = 4; // odds of 50 to 1
    m_evidence.Add(probability);
    const Probabilities weights = Weigh(probability, m_offsets);
    std::size_t best = HEALTHY;
    for (std::size_t i = 0; i < CLASS_COUNT; ++i)
    {
        const double evidence = m_evidence.Of(i);
        m_raised[i] = i != HEALTHY && evidence > 0 && (m_raised[i] || evidence >= m_thresholds[i]);
        m_evidence.Limit(i, m_thresholds[i] + MARGIN);
        if (m_raised[i] && (best == HEALTHY || weights[i] > weights[best]))
        {
            best = i;
        }
    }
    if (proven && !IsUnreachable(best))
    {
        best = BYZANTINE;
        m_raised[BYZANTINE] = true;
    }
    m_lead = best == m_named ? 0 : m_lead + LogOdds(weights, best, m_named);
    if ((proven && !IsUnreachable(m_named) && best == BYZANTINE) || !m_raised[m_named] ||
        m_lead >= LEAD_TO_RENAME)
    {
        m_named = best;
        m_lead = 0;
    }
    return static_cast<FailureClass>(m_named);
}

} // namespace ns3::neural

#pragma GCC diagnostic pop
