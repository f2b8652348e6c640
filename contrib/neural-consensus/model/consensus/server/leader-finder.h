// SPDX-License-Identifier: MIT
#ifndef LEADER_FINDER_H
#define LEADER_FINDER_H

#include "ns3/raft-types.h"

#include <cstdint>
#include <set>
#include <vector>

namespace ns3
{

/**
 * Tells a client which server to ask, from refusals, silences and the announcements of new leaders
 * (compare Kafka's KIP-951). Until the first announcement it tries one server after the other, as
 * in section 8 of the Raft paper.
 *
 * Pure: time comes with the calls.
 */
class LeaderFinder
{
  public:
    /**
     * @param servers of the cluster, at least one
     * @param followsRedirects whether to ask the server that a refusal names
     */
    LeaderFinder(std::vector<uint32_t> servers, bool followsRedirects);

    /** @return the server to ask */
    uint32_t Leader() const;

    /** @return the last Leader() that has announced itself or answered, and so was no guess; or 0
     */
    uint32_t ConfirmedLeader() const;

    /** @return whether any server has announced itself */
    bool IsTold() const;

    /** @return the server to try after one that is silent */
    uint32_t After(uint32_t server) const;

    /** @return the server to try after one that refuses, and names a leader or 0 */
    uint32_t AfterRefusal(uint32_t server, uint32_t named) const;

    /** @return why an announcement is ignored; null if its server is the Leader() from now on */
    const char* OnAnnouncement(uint32_t server, raft::Term term);

    /** A server has carried out a request, which was sent to `asked` last. */
    void OnAnswer(uint32_t server, uint32_t asked, raft::TimePoint now);

    /** A server has refused a request, and named a leader or 0. */
    void OnRefusal(uint32_t server, uint32_t named);

    /** A server has not answered a request that was sent at `askedAt`. */
    void OnSilence(uint32_t server, raft::TimePoint askedAt, raft::TimePoint now);

  private:
    void TurnTo(uint32_t server);

    std::vector<uint32_t> m_servers;
    bool m_followsRedirects;
    uint32_t m_leader; //!< one of m_servers, or a server that has answered
    uint32_t m_confirmed{0};
    bool m_isTold{false};
    raft::Term m_term{0};           //!< that m_leader has announced; 0 if it was found otherwise
    bool m_hasAnswered{false};      //!< m_leader, since the client turned to it
    raft::TimePoint m_answeredAt{}; //!< its last answer; only if m_hasAnswered
    std::set<uint32_t> m_doubted;   //!< whose last announcement no answer has confirmed
};

} // namespace ns3

#endif /* LEADER_FINDER_H */
