// SPDX-License-Identifier: MIT
#ifndef LEADER_REPLACEMENT_H
#define LEADER_REPLACEMENT_H

#include "election-options.h"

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
 * systems that know no detectors. The next transfer has to wait for IntervalIn().
 */
class LeaderReplacement
{
  public:
    /**
     * @param servers by id
     * @param options say for what a leader is replaced, and which server had better not follow it
     */
    LeaderReplacement(std::vector<Ptr<ConsensusServer>> servers, const ElectionOptions& options);

    /** @return the least time between two transfers of real servers */
    static Time IntervalIn(const ElectionOptions& options);

    /**
     * @param observer server that the detector judges for
     * @param detector whose reports count; it lives until the run has ended
     */
    void Listen(uint32_t observer, detection::SuspicionSource& detector);

  private:
    void Consider();
    bool Transfer(uint32_t leader, uint32_t successor);
    uint32_t Leader() const;
    bool MayLead(uint32_t server, uint32_t leader) const;
    uint32_t Successor(uint32_t leader) const;

    std::vector<Ptr<ConsensusServer>> m_servers;
    std::shared_ptr<const raft::ElectionPolicy> m_policy;
    std::map<uint32_t, std::map<uint32_t, raft::Health>> m_health; //!< by peer and observer
    Time m_interval;
    Time m_next; //!< when another transfer may begin
};

} // namespace ns3

#endif /* LEADER_REPLACEMENT_H */
