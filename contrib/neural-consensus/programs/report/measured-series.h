// SPDX-License-Identifier: MIT
#ifndef MEASURED_SERIES_H
#define MEASURED_SERIES_H

#include "model/detector/features/measurements.h"
#include "run-heartbeats.h"

#include <functional>
#include <map>
#include <optional>

namespace ns3
{

/** From a start to an end, in microseconds. */
using MicroSpan = std::pair<int64_t, int64_t>;

/** The rows of measurements.csv within some spans. */
class MeasuredSeries
{
  public:
    /** The value of a measurement at each time. */
    using Series = std::map<int64_t, float>;

    /** @throws std::runtime_error as a codec::CsvTable */
    MeasuredSeries(const std::string& path, std::vector<MicroSpan> spans);

    /**
     * Each path has a round trip of its own, beside which a small change would not show. So with a
     * `level`, each pair's values are shifted until those of the span's first seconds lie there.
     * @return the median of the chosen pairs, at the times at which any of them has a value
     */
    Series MedianOf(std::size_t measurement,
                    MicroSpan span,
                    const std::function<bool(WatchedPair)>& isChosen,
                    std::optional<float> level) const;

  private:
    std::map<int64_t, std::vector<std::pair<WatchedPair, neural::Readings>>> m_rows; //!< by time
};

} // namespace ns3

#endif /* MEASURED_SERIES_H */
