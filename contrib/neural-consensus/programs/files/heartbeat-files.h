// SPDX-License-Identifier: MIT
#ifndef HEARTBEAT_FILES_H
#define HEARTBEAT_FILES_H

#include "chosen-files.h"
#include "spool.h"

#include "ns3/heartbeat-monitor.h"
#include "ns3/nstime.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{

/**
 * A recording of heartbeats, or of the answers to them: when each left, and when it arrived
 * (doc/reference/files.md).
 */
class ArrivalLog
{
  public:
    /** A heartbeat leaves now, and the observer waits for what comes of it. */
    void Send(uint32_t observer, uint32_t target, uint64_t sequence);

    /** What the observer waited for is there. */
    void Arrive(uint32_t observer, const detection::PeerArrival& arrival);

    /** Writes it all, in the order of sending. */
    void Write(const ChosenFiles& files, const char* name) const;

  private:
    struct Beat
    {
        uint32_t observer;
        uint32_t target;
        uint64_t sequence;
        int64_t sent;    //!< in ns
        int64_t arrived; //!< zero while it has not
        std::optional<detection::HeapReading> heap;
    };

    Spool<Beat> m_beats;    //!< in the order of sending
    bool m_hasHeaps{false}; //!< whether any of them told its heap
    /** Beats that have not arrived, with their place in m_beats, by (observer, target), oldest
     * first. */
    std::map<std::pair<uint32_t, uint32_t>, std::deque<std::pair<Beat, std::size_t>>> m_underWay;
};

/** heartbeats.csv and round-trips.csv, as far as they are chosen. */
class HeartbeatFiles
{
  public:
    explicit HeartbeatFiles(const ChosenFiles& files);

    void Watch(Ptr<HeartbeatMonitor> monitor);

    /** Writes the files. */
    void Commit();

  private:
    void OnSent(uint32_t from, uint32_t to, uint64_t sequence);
    void OnArrival(uint32_t observer, const detection::PeerArrival& arrival);

    ChosenFiles m_files;
    std::optional<ArrivalLog> m_heartbeats;
    std::optional<ArrivalLog> m_roundTrips;          //!< from heartbeats to the answers
    std::set<std::pair<uint32_t, uint32_t>> m_pairs; //!< observer, target
};

} // namespace ns3

#endif /* HEARTBEAT_FILES_H */
