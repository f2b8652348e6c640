// SPDX-License-Identifier: MIT
#ifndef SERVER_PROBES_H
#define SERVER_PROBES_H

#include "locator-header.h"

#include <array>
#include <chrono>
#include <cstdint>
#include <map>

namespace ns3
{

/**
 * A client's round trips to the servers, which it measures by probes and reports in the next ones.
 * It reports the shortest of the last few, since servers measure their own waits and pauses.
 * Where far more probes get no echo than at the median server, it adds what the retries of requests
 * would cost.
 *
 * Probes also count the requests that are *late*: they have waited 50 ms plus three round trips to
 * the farthest server. While most servers answer probes more slowly, that round trip counts, since
 * no leader would have avoided it. A request counts again after 4 and 16 times as long, so that
 * leaders differ even where all requests are late.
 *
 * Pure: time comes with the calls.
 */
class ServerProbes
{
  public:
    /** No multiple of a usual timer, so that probes meet a throttled server in all its phases. */
    static constexpr raft::Duration PERIOD = std::chrono::milliseconds(1037);

    /** @param retry time that a lost request or reply costs */
    explicit ServerProbes(raft::Duration retry);

    /** Begins a round, in which each server gets one probe. `requests` are all so far. */
    void BeginRound(raft::TimePoint now, uint64_t requests);

    /** Takes a request when it ends, and each one that still waits before BeginRound(). */
    void NoteWait(uint32_t leader, raft::TimePoint begunAt, raft::TimePoint now);

    /** @return the probe of this round for a server */
    LocatorMessage ProbeFor(uint32_t server) const;

    /** Takes the echo of a probe. It is ignored unless the probe was one of the last few. */
    void OnEcho(uint32_t server, uint32_t probe, raft::TimePoint now);

  private:
    static constexpr uint32_t KEPT = 64;             //!< rounds
    static constexpr uint32_t RECENT = 16;           //!< rounds whose round trips count
    static constexpr int LOST_BY_CHANCE = KEPT / 10; //!< beyond twice the median server's

    struct Round
    {
        raft::TimePoint sentAt{};
        std::map<uint32_t, raft::Duration> roundTrips; //!< by server
    };

    raft::Duration FindLateAfter() const;

    raft::Duration m_retry;
    std::map<uint32_t, int> m_lost; //!< of the kept probes, by server that has answered any
    int m_medianLost{0};
    std::array<Round, KEPT> m_rounds;                  //!< by number modulo KEPT
    uint32_t m_number{0};                              //!< of the last round, from 1 on
    uint64_t m_requests{0};                            //!< before that round
    uint32_t m_newRequests{0};                         //!< between the last two rounds
    std::map<uint32_t, uint32_t> m_late;               //!< by leader, since the last round
    std::map<uint32_t, uint32_t> m_newLate;            //!< between the last two rounds
    std::map<uint32_t, raft::Duration> m_distances;    //!< shortest round trips, by server
    raft::Duration m_lateAfter{raft::Duration::max()}; //!< in this round
};

} // namespace ns3

#endif /* SERVER_PROBES_H */
