#ifndef RUNNING_STATISTICS_H
#define RUNNING_STATISTICS_H

#include "histogram-bins.h"
#include "model/detector/classical/sliding-maximum.h"

#include "ns3/nanoseconds.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>

/**
 * @file
 * What was usual and what was worst of late, in bounded memory and, in the mean, constant time.
 */
namespace ns3::neural
{

/** The largest of the values that were added within a span, to within a sixth of the span. */
using SlidingMaximum = detection::SlidingMaximum<float, 6>;

/**
 * The median of a time, each value counting e times less than one that is `memory` values younger.
 * Exact to a tenth: values are counted in eighths of an octave, from 8 us to 8 s.
 */
class RunningMedian
{
  public:
    /** @param memory in values, above 1; a window of twice as many has the same mean age */
    explicit RunningMedian(double memory)
        : m_growth(std::exp(1 / memory))
    {
    }

    void Add(double seconds)
    {
        const std::size_t bin = BinOf(seconds);
        // The newest one weighs more, in place of all others weighing less.
        m_weight *= m_growth;
        m_bins.Use(bin) += m_weight;
        m_total += m_weight;
        m_below += bin < m_middle ? m_weight : 0;
        if (m_weight > LARGEST_WEIGHT)
        {
            Rescale();
        }
        while (m_middle > 0 && m_below > m_total / 2)
        {
            m_below -= m_bins[--m_middle];
        }
        while (m_middle + 1 < BINS && m_below + m_bins[m_middle] < m_total / 2)
        {
            m_below += m_bins[m_middle++];
        }
    }

    /** @return the median, s; 0 before the first value */
    double Get() const
    {
        if (m_total == 0)
        {
            return 0;
        }
        const double inside = m_bins[m_middle] > 0 ? (m_total / 2 - m_below) / m_bins[m_middle] : 0;
        const double place = static_cast<double>(m_middle) + std::clamp(inside, 0.0, 1.0);
        return std::exp2(place / STEPS - OCTAVES_BELOW);
    }

    /** @return the share of the values that were as large or larger, above 0; 1 before the first */
    double ShareFrom(double seconds) const
    {
        double above = m_weight;
        for (std::size_t bin = std::max(BinOf(seconds), m_bins.First()); bin < m_bins.End(); ++bin)
        {
            above += m_bins[bin];
        }
        return above / (m_total + m_weight);
    }

  private:
    static constexpr double STEPS = 8; //!< of an octave
    static constexpr double OCTAVES_BELOW = 17;
    static constexpr double SMALLEST = 1e-6;
    static constexpr std::size_t BINS = 160;
    static constexpr double LARGEST_WEIGHT = 1e9;

    static std::size_t BinOf(double seconds)
    {
        const double place = STEPS * (std::log2(std::max(seconds, SMALLEST)) + OCTAVES_BELOW);
        return std::min(BINS - 1, static_cast<std::size_t>(std::max(place, 0.0)));
    }

    void Rescale()
    {
        m_total = 0;
        m_below = 0;
        m_bins.ChangeEach([this](double& bin) { bin /= m_weight; });
        for (std::size_t i = m_bins.First(); i < m_bins.End(); ++i)
        {
            m_total += m_bins[i];
            m_below += i < m_middle ? m_bins[i] : 0;
        }
        m_weight = 1;
    }

    double m_growth;              //!< of the weight, from one value to the next
    double m_weight{1};           //!< of the newest value
    double m_total{0};            //!< of all weights
    double m_below{0};            //!< of those in bins below the middle one
    std::size_t m_middle{0};      //!< bin that the median is in
    HistogramBins<double> m_bins; //!< weight by value
};

/**
 * How unusual the times of the last 5 s were for those of the last minutes: the surprise of each is
 * -ln of the share that was as large or larger, whatever their distribution.
 */
class RecentSurprise
{
  public:
    /** @param memory of what is usual, in values */
    explicit RecentSurprise(double memory)
        : m_usual(memory),
          m_worst(std::chrono::seconds(5))
    {
    }

    /**
     * @param now not before the last one
     * @param seconds the time
     * @return its surprise
     */
    double Add(Nanos now, double seconds)
    {
        const double surprise = -std::log(m_usual.ShareFrom(seconds));
        m_usual.Add(seconds);
        m_worst.Add(now, static_cast<float>(surprise));
        const double kept = std::exp(-InSeconds(now - m_at) / FADING);
        m_sum = kept * m_sum + surprise;
        m_count = kept * m_count + 1;
        m_at = now;
        return surprise;
    }

    /** @return the mean surprise, each value counting e times less when it is 5 s old; about 1 */
    float Mean() const
    {
        return m_count > 0 ? static_cast<float>(m_sum / m_count) : 1;
    }

    /** @return the largest surprise of 5 s, 0 where there was no value */
    float Worst(Nanos now) const
    {
        return m_worst.Get(now);
    }

  private:
    static constexpr double FADING = 5; //!< s

    RunningMedian m_usual;
    SlidingMaximum m_worst;
    double m_sum{0};
    double m_count{0};
    Nanos m_at{};
};

/** Events of the last seconds, each counting e times less when it is 5 s old. */
class FadingCount
{
  public:
    void Add(Nanos now)
    {
        m_count = Get(now) + 1;
        m_at = now;
    }

    float Get(Nanos now) const
    {
        const double age = std::max(static_cast<double>((now - m_at).count()) * 1e-9, 0.0);
        return m_count == 0 ? 0 : static_cast<float>(m_count * std::exp(-age / FADING));
    }

  private:
    static constexpr double FADING = 5; //!< s

    double m_count{0};
    Nanos m_at{};
};

} // namespace ns3::neural

#endif /* RUNNING_STATISTICS_H */
