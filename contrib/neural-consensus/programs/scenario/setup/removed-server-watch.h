// SPDX-License-Identifier: MIT
#ifndef REMOVED_SERVER_WATCH_H
#define REMOVED_SERVER_WATCH_H

#include "ns3/consensus-server.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/**
 * Finds removed Raft servers that depose leaders (dissertation 4.2.3). A leader steps down for a
 * higher term, and the server that had this term first is the cause, whichever one passed it on.
 */
class RemovedServerWatch
{
  public:
    /** Servers with PreVote raise no term that a majority has not agreed to, and are no cause. */
    void Watch(Ptr<Application> server);

    /** @return a sentence for each removed server that has deposed a leader */
    std::vector<std::string> Notes() const;

  private:
    void OnMembership(uint32_t server, const MembershipChange& change);
    void OnStanding(uint32_t server, const ConsensusStanding& standing);

    std::set<uint32_t> m_withoutPreVote;
    std::map<uint32_t, MembershipChange> m_lastChange; //!< by member
    std::map<uint64_t, uint32_t> m_firstInTerm;        //!< by term
    std::map<uint32_t, uint64_t> m_leaderTerms;        //!< by server that leads
    std::map<uint32_t, uint64_t> m_deposed;            //!< number of leaders, by removed server
};

} // namespace ns3

#endif /* REMOVED_SERVER_WATCH_H */
