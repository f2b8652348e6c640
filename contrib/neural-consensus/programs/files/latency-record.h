// SPDX-License-Identifier: MIT
#ifndef LATENCY_RECORD_H
#define LATENCY_RECORD_H

#include "spool.h"

#include "ns3/nstime.h"

#include <cstdint>
#include <optional>

namespace ns3
{

/** Exact percentiles of any number of latencies, in constant memory. */
class LatencyRecord
{
  public:
    /** @param latency at least 0 */
    void Add(Time latency);

    std::size_t Count() const;

    /** @param share from 0 to 1 @return the latency of the nearest rank, if there is any */
    std::optional<Time> Percentile(double share) const;

  private:
    Spool<uint64_t> m_nanoseconds;
    uint64_t m_longest{0};
};

} // namespace ns3

#endif /* LATENCY_RECORD_H */
