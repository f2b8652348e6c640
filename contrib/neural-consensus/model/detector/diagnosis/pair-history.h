// SPDX-License-Identifier: MIT
#ifndef PAIR_HISTORY_H
#define PAIR_HISTORY_H

#include "contacts.h"
#include "model/detector/features/measurements.h"

#include <boost/circular_buffer.hpp>

namespace ns3::neural
{

/** The last rows of one pair, and a sample of its calm times, which shows what is usual. */
class PairHistory
{
  public:
    /** The median of a measurement in calm times, and the range of most of its values. */
    struct Usual
    {
        float low;
        float median;
        float high;
    };

    /** @param ticks how many of the last rows it keeps */
    explicit PairHistory(std::size_t ticks);

    void Take(Nanos time, const std::vector<float>& row, const Readings& readings);

    /** Keeps the last second out of the sample. */
    void NoteTrouble(Nanos now);

    Nanos LastTime() const;
    /** @return the row so many ticks before the last one, or the oldest that it has */
    const std::vector<float>& RowBefore(std::size_t ticks) const;
    /** @return the highest readings of the last second */
    Readings RecentReadings() const;

    /** @return the median of each feature in calm times */
    std::vector<float> UsualRow() const;
    Usual UsualOf(std::size_t measurement) const;

  private:
    struct Sample
    {
        Nanos time{};
        std::vector<float> row;
        Readings readings{};
    };

    void KeepCalmSample();

    boost::circular_buffer<Sample> m_recent;
    std::vector<Sample> m_calm; //!< the oldest first; never empty after the first row
    Nanos m_interval;           //!< between calm samples, which grows with the history
    Nanos m_troubledUntil{};
};

} // namespace ns3::neural

#endif /* PAIR_HISTORY_H */
