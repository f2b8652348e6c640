// SPDX-License-Identifier: MIT
#include "evidence-threshold.h"

#include "false-positive-cost.h"

#include <chrono>
#include <cmath>

namespace ns3::forecast
{

namespace
{

using Hours = std::chrono::duration<double, std::ratio<3600>>;

constexpr Hours PEAKS_MEMORY{0.5};
constexpr Nanos FITTING_STEP = std::chrono::seconds(2);

/** Peaks so soon after a false positive have the same cause, such as a fault, and count as one. */
constexpr Nanos BURST_LENGTH = std::chrono::seconds(20);

constexpr double FITTED_PEAKS = 6;

// The prior of the tail's scale: nats for each term of the sum, and its weight in peaks.
constexpr double PRIOR_SCALE = 0.5;
constexpr double PRIOR_PEAKS = 2;

// For each term, the threshold starts so far below the surprise that one observer has at the rate
// of the target. An extrapolation may raise it by a further step, and observed peaks without limit.
constexpr double START_DISCOUNT = 2;
constexpr double EXTRAPOLATION_STEP = 1;
constexpr double TOLERATED_PEAKS = 2; //!< over the allowed ones

/** A probe that stays unanswered by chance has to be rare, too. */
constexpr double LEAST_THRESHOLD = 6;

} // namespace

EvidenceThreshold::EvidenceThreshold(const Config& config)
    : m_config(config)
{
    Fit();
}

void
EvidenceThreshold::Add(Nanos silence, int peak)
{
    m_age += silence;
    peak = std::min(peak, HIGHEST_PEAK);
    const bool isFalsePositive = peak >= m_threshold;
    if (m_age >= m_burstEnd)
    {
        m_counts[peak] += 1;
        m_burstPeak = peak;
        m_burstEnd = isFalsePositive ? m_age + BURST_LENGTH : m_age;
    }
    else if (peak > m_burstPeak)
    {
        m_counts[m_burstPeak] = std::max(0.0F, m_counts[m_burstPeak] - 1);
        m_counts[peak] += 1;
        m_burstPeak = peak;
    }
    if (isFalsePositive || m_age >= m_faded + FITTING_STEP)
    {
        Fade();
        Fit();
    }
}

int
EvidenceThreshold::Get() const
{
    return m_threshold;
}

void
EvidenceThreshold::Fade()
{
    constexpr float FORGOTTEN = 1e-3F;
    const Hours elapsed = m_age - m_faded;
    const auto kept = static_cast<float>(std::exp(-elapsed / PEAKS_MEMORY));
    for (float& count : m_counts)
    {
        count = count < FORGOTTEN ? 0 : count * kept;
    }
    m_hours = m_hours * kept + elapsed.count();
    m_faded = m_age;
}

/** A young path has shown too few peaks. So the range of the threshold opens with its age. */
void
EvidenceThreshold::Fit()
{
    const auto terms = static_cast<double>(m_config.terms);
    const double period = Hours(m_config.period).count();
    const double start =
        terms * std::max(0.0, -std::log(m_config.target * period) - START_DISCOUNT);
    const double maturity = std::min(1.0, Hours(m_age) / FalsePositiveCost::YOUTH);
    const double lowest = start * (1 - maturity * maturity);
    const double highest = start + terms * EXTRAPOLATION_STEP * maturity;

    const double allowed = m_config.target * std::max(m_hours, period);
    const double extrapolated = std::clamp(Extrapolate(allowed), lowest, highest);
    const double observed = std::ceil(ReachedBy(allowed + TOLERATED_PEAKS));
    m_threshold =
        static_cast<int>(std::lround(std::max({LEAST_THRESHOLD, extrapolated, observed})));
}

/** @return the sum that so many of the peaks on record reach, by the fitted tail */
double
EvidenceThreshold::Extrapolate(double allowed) const
{
    const double wanted = std::max(FITTED_PEAKS, allowed);
    const double base = ReachedBy(wanted);
    double peaks = 0;
    double excess = 0;
    for (int sum = static_cast<int>(base); sum <= HIGHEST_PEAK; ++sum)
    {
        peaks += m_counts[sum];
        excess += sum >= base ? m_counts[sum] * (sum + 0.5 - base) : 0;
    }
    peaks = std::min(peaks, wanted);
    const double prior = PRIOR_SCALE * static_cast<double>(m_config.terms);
    const double scale = (excess + PRIOR_PEAKS * prior) / (peaks + PRIOR_PEAKS);
    return base + scale * std::max(0.0, std::log((peaks + 1) / allowed));
}

/** @return the sum that so many peaks have reached, interpolated between whole nats */
double
EvidenceThreshold::ReachedBy(double peaks) const
{
    for (int sum = HIGHEST_PEAK; sum >= m_config.leastSurprise; --sum)
    {
        if (m_counts[sum] >= peaks)
        {
            return sum + 1 - peaks / m_counts[sum];
        }
        peaks -= m_counts[sum];
    }
    return m_config.leastSurprise;
}

} // namespace ns3::forecast
