// SPDX-License-Identifier: MIT
#ifndef PATH_WATCH_H
#define PATH_WATCH_H

#include "programs/judge/path-slowness.h"
#include "programs/scenario/setup/cluster-observation.h"

#include <array>

namespace ns3
{

/**
 * Measures for the truth how long heartbeats and their replies are under way, and which get lost.
 * It takes the simulator's times, without the waits for a processor.
 */
class PathWatch
{
  public:
    /** Begins to listen. It has to stay in place until the run has ended. */
    explicit PathWatch(const ClusterObservation& observation);
    PathWatch(const PathWatch&) = delete;
    PathWatch& operator=(const PathWatch&) = delete;

    /**
     * @param history of the faults
     * @param stalls of healthy hosts
     * @param run the time that is judged
     * @return when each path was naturally slow
     */
    std::map<neural::Path, judge::TimeSet> Finish(const faults::FaultHistory& history,
                                                  const std::vector<faults::PauseSpan>& stalls,
                                                  neural::TimeSpan run) const;

  private:
    /** The heartbeats or the replies on one path. */
    class UnderWay
    {
      public:
        void Send(uint64_t sequence, judge::PathPackets& packets);
        void Arrive(uint64_t sequence, faults::Nanos waited, judge::PathPackets& packets);

      private:
        //! Sequence and time of sending, by the sequence modulo the size; 0 after the arrival
        std::array<std::pair<uint64_t, faults::Nanos>, 64> m_sent{};
    };

    struct Record
    {
        judge::PathPackets packets;
        UnderWay heartbeats{};
        UnderWay replies{};
    };

    Record& RecordOf(neural::Path path);
    void OnHeartbeat(uint32_t from, uint32_t to, uint64_t sequence, Time waited);

    const ClusterObservation& m_observation;
    std::map<neural::Path, Record> m_records;
};

} // namespace ns3

#endif /* PATH_WATCH_H */
