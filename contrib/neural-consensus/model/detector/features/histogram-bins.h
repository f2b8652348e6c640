// SPDX-License-Identifier: MIT
#ifndef HISTOGRAM_BINS_H
#define HISTOGRAM_BINS_H

#include <cstddef>
#include <vector>

namespace ns3::neural
{

/**
 * The bins of a histogram, of which only those from the lowest to the highest used one take memory.
 * A NeuralObserver has some twenty histograms for each peer, and the values of most lie close
 * together. A value beyond all earlier ones allocates memory, which a FailureDetector must not do.
 *
 * @tparam Bin Bin{} is an empty one
 */
template <typename Bin>
class HistogramBins
{
  public:
    /** @return a bin, to change it; valid until the next call */
    Bin& Use(std::size_t index)
    {
        if (m_bins.empty())
        {
            m_first = index;
        }
        // Without reserve(), a vector would double its memory for one more bin.
        if (index < m_first)
        {
            m_bins.reserve(End() - index);
            m_bins.insert(m_bins.begin(), m_first - index, Bin{});
            m_first = index;
        }
        else if (index >= End())
        {
            m_bins.reserve(index + 1 - m_first);
            m_bins.resize(index + 1 - m_first);
        }
        return m_bins[index - m_first];
    }

    /** @return any bin, also one that was never used */
    Bin operator[](std::size_t index) const
    {
        return index >= m_first && index < End() ? m_bins[index - m_first] : Bin{};
    }

    /** @return the index of the lowest used bin; End() while there is none */
    std::size_t First() const
    {
        return m_first;
    }

    /** @return the index after the highest used bin */
    std::size_t End() const
    {
        return m_first + m_bins.size();
    }

    /** Calls `change` with each bin from First() to End(). */
    template <typename Change>
    void ChangeEach(const Change& change)
    {
        for (Bin& bin : m_bins)
        {
            change(bin);
        }
    }

  private:
    std::size_t m_first{0};
    std::vector<Bin> m_bins;
};

} // namespace ns3::neural

#endif /* HISTOGRAM_BINS_H */
