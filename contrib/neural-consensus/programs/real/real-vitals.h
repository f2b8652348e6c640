// SPDX-License-Identifier: MIT
#ifndef REAL_VITALS_H
#define REAL_VITALS_H

#include "ns3/host-vitals.h"
#include "ns3/nstime.h"

#include <cstddef>
#include <optional>

namespace ns3
{

/**
 * The readings of a real host: how long its processes wait for the processor, and how long the
 * synced writes of a probe beside the server take. It has no gauges, and its NIC has no errors.
 */
class RealVitals
{
  public:
    /** The host had its turn, for which so many pieces of work had waited. */
    void OnTurn(Time waited, std::size_t pieces);

    /** The probe begins a write. */
    void OnWriteBegin();

    /** @param took by the probe's own clock */
    void OnWriteEnd(Time took);

    /** The host's processes have died. */
    void Forget();

    /** @return what was measured since the last call */
    HostReading Read();

  private:
    Time m_readAt;
    Time m_longestWait;
    Time m_allWaits;
    Time m_allWrites;
    int m_writes{0};
    Time m_meanWrite;              //!< at the last reading that had a write
    std::optional<Time> m_writing; //!< since when a write is under way
};

} // namespace ns3

#endif /* REAL_VITALS_H */
