// SPDX-License-Identifier: MIT
#ifndef OBSERVER_RECORD_H
#define OBSERVER_RECORD_H

#include "path-record.h"

#include <cstdint>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

namespace ns3::forecast
{

/**
 * The paths from all peers of one observer. A path borrows from the others only what at least two
 * paths and half of all have shown, so one peer that stalls does not change the forecast of
 * another.
 */
class ObserverRecord
{
  public:
    /**
     * All detectors and estimates that share this record pass on each heartbeat, and only the
     * first call counts.
     * @param heartbeat newer than all before of its peer, or that of the last call
     * @param period of the peer's heartbeats, the same in all calls
     * @param restarted whether the peer or the observer restarted since the last one
     * @return as PathRecord::Add()
     */
    std::optional<Silence> Add(const detection::PeerArrival& heartbeat,
                               Nanos period,
                               bool restarted);

    /** @return the path from a peer that was heard */
    const PathRecord& PathOf(uint32_t peer) const;

    /** @return what the paths had in common at the last heartbeat */
    const Trouble& Common() const;

    /** @return as PathRecord::Describe(), for a peer that was heard */
    Inputs Describe(uint32_t peer) const;

  private:
    void FindCommon(Nanos now);

    std::map<uint32_t, PathRecord> m_paths;                      //!< by peer
    std::optional<std::tuple<uint32_t, uint64_t, Nanos>> m_last; //!< peer, sequence and arrival
    std::optional<Silence> m_silence;                            //!< before that heartbeat
    Trouble m_common{NO_TROUBLE};
    std::optional<Nanos> m_found;    //!< when m_common was
    std::vector<Trouble> m_troubles; //!< of the paths then; keeps its memory
};

} // namespace ns3::forecast

#endif /* OBSERVER_RECORD_H */
