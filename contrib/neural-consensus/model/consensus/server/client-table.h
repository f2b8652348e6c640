// SPDX-License-Identifier: MIT
#ifndef CLIENT_TABLE_H
#define CLIENT_TABLE_H

#include "locator-header.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

namespace ns3
{

/**
 * What a server knows of the cluster's clients: which ones to tell if it becomes the leader, and
 * how long their requests would then take to reach it and to be read.
 *
 * Pure: time comes with the calls, on the server's clock.
 */
class ClientTable
{
  public:
    void OnProbe(uint32_t client, const LocatorMessage& probe, raft::TimePoint now);

    /**
     * Takes a request to the leader.
     * @return whether to send an announcement now, since the client does not probe yet
     */
    bool OnRequest(uint32_t client, raft::TimePoint now);

    /** A request, or what stands for one, has waited so long for the processor, until now. */
    void AddWait(raft::Duration wait, raft::TimePoint now);

    /** @return the clients that were heard in the last minutes */
    std::vector<uint32_t> Clients(raft::TimePoint now) const;

    /** @return the round trip of a mean request; nothing unless a client has reported one of late
     */
    std::optional<raft::Duration> RoundTrip(raft::TimePoint now) const;

    /** @return how long requests have waited for the processor for seconds on end; single pauses
     * don't count */
    raft::Duration Wait() const;

    /** @return how many clients' latest probes have arrived */
    uint16_t CountFresh(raft::TimePoint now) const;

    /** @return how many clients were heard within three of their probes */
    uint16_t CountHeard(raft::TimePoint now) const;

    /** Sums over all probes that name a leader. */
    struct Outcome
    {
        uint64_t requests{0}; //!< under any leader
        uint64_t late{0};     //!< under this one
    };

    /** @return by leader */
    const std::map<uint32_t, Outcome>& GetOutcomes() const;

  private:
    struct Client
    {
        raft::TimePoint contactAt{}; //!< its last probe, or the last announcement that it was due
        raft::Duration roundTrip{};  //!< as in its last probe, 0 for unknown
        double requests{0};          //!< between two probes, a fading mean
        raft::TimePoint heardAt{};   //!< its last probe or request
    };

    std::map<uint32_t, Outcome> m_outcomes;
    std::map<uint32_t, Client> m_clients;
    std::deque<raft::Duration> m_meanWaits; //!< of the last batches, the oldest first
    raft::TimePoint m_batchSince{};         //!< the first wait of the open batch
    raft::Duration m_batchSum{};
    int m_batchSize{0};
};

} // namespace ns3

#endif /* CLIENT_TABLE_H */
