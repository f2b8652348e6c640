// SPDX-License-Identifier: MIT
#ifndef LEADER_REPLACEMENT_H
#define LEADER_REPLACEMENT_H

#include "ns3/consensus-server.h"
#include "ns3/election-policy.h"
#include "ns3/suspicion-source.h"

#include <cstdint>
#include <map>
#include <memory>
#include <vector>

namespace ns3
{

/**
 * Asks a leader to hand leadership over once detectors on a majority of the servers report it, for
 * systems that know no detectors. Another server is asked for only after a pause.
 */
class LeaderReplacement
{
  public:
    /**
     * @param servers by id
     * @param policy says for what a leader is replaced, and who had better not follow it
     */
    LeaderReplacement(std::vector<Ptr<ConsensusServer>> servers,
                      std::shared_ptr<const raft::ElectionPolicy> policy);

    /**
     * @param observer server that the detector judges for
     * @param detector whose reports count; it lives until the run has ended
     */
    void Listen(uint32_t observer, detection::SuspicionSource& detector);

  private:
    void Consider();
    uint32_t Leader() const;
    bool MayLead(uint32_t server, uint32_t leader) const;
    uint32_t Successor(uint32_t leader) const;

    std::vector<Ptr<ConsensusServer>> m_servers;
    std::shared_ptr<const raft::ElectionPolicy> m_policy;
    std::map<uint32_t, std::map<uint32_t, raft::Health>> m_health; //!< by peer and observer
    Time m_next; //!< when another transfer may begin
};

} // namespace ns3

#endif /* LEADER_REPLACEMENT_H */
