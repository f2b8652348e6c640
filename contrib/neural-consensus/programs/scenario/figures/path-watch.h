// SPDX-License-Identifier: MIT
#ifndef PATH_WATCH_H
#define PATH_WATCH_H

#include "programs/judge/path-slowness.h"
#include "programs/scenario/setup/cluster-observation.h"
#include "run-setting.h"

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

    /**
     * Takes the same arguments.
     * @return the delay of the heartbeats that no fault or pause has disturbed, if there were
     * enough
     */
    std::optional<PathDelay> Delay(const faults::FaultHistory& history,
                                   const std::vector<faults::PauseSpan>& stalls,
                                   neural::TimeSpan run) const;

  private:
    /** The heartbeats or the replies on one path. */
    class UnderWay
    {
      public:
        void Send(uint64_t sequence, judge::PathPackets& packets);
        /** @return from its sending to its arrival, if the packet was expected */
        std::optional<neural::TimeSpan> Arrive(uint64_t sequence,
                                               Nanos waited,
                                               judge::PathPackets& packets);

      private:
        //! Sequence and time of sending, by the sequence modulo the size; 0 after the arrival
        std::array<std::pair<uint64_t, Nanos>, 64> m_sent{};
    };

    struct Record
    {
        judge::PathPackets packets;
        UnderWay heartbeats{};
        UnderWay replies{};
        std::vector<neural::TimeSpan> flights{}; //!< of every `stride`th heartbeat
        uint64_t stride{1};
    };

    Record& RecordOf(neural::Path path);
    void Sample(Record& record, uint64_t sequence, neural::TimeSpan flight) const;
    void OnHeartbeat(uint32_t from, uint32_t to, uint64_t sequence, Time waited);

    const ClusterObservation& m_observation;
    std::map<neural::Path, Record> m_records;
};

} // namespace ns3

#endif /* PATH_WATCH_H */
