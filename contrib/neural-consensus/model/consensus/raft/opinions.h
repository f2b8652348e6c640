// SPDX-License-Identifier: MIT
#ifndef OPINIONS_H
#define OPINIONS_H

#include "election-policy.h"
#include "raft-events.h"
#include "raft-types.h"

#include <map>
#include <memory>
#include <set>

namespace ns3::raft
{

/**
 * What a server's detector thinks of each server, and what its ElectionPolicy concludes. Without a
 * policy, all servers count as healthy. A reason is a literal sentence, or null if there is none.
 */
class Opinions
{
  public:
    /** @param policy may be null */
    explicit Opinions(std::shared_ptr<const ElectionPolicy> policy);

    /** Replaces the last opinion on that server. A proof of a lie stays for good. */
    void Take(const Opinion& opinion);

    /** @return the last opinion; `byzantine` in place of `healthy` for a server that has lied */
    Health HealthOf(ServerId server) const;
    /** @return Opinion::round of the last opinion, or 0 */
    Duration RoundOf(ServerId server) const;
    /** @return whether the detector finds a server crashed or cut off */
    bool Suspects(ServerId server) const;
    bool HasProofAgainst(ServerId server) const;

    /** @return the reason for another leader */
    const char* WhyReplace(ServerId leader) const;
    /** @return the reason to refuse a byzantine server all votes */
    const char* WhyShun(ServerId server) const;
    /** @return the reason to prefer other followers, in elections and in replication */
    const char* WhySpare(ServerId server) const;
    /** @return the reason why a server should lead only if no other one can */
    const char* WhyAvoid(ServerId server) const;

  private:
    std::shared_ptr<const ElectionPolicy> m_policy;
    std::map<ServerId, Opinion> m_opinions;
    std::set<ServerId> m_byzantine; //!< proven since this server has started
};

} // namespace ns3::raft

#endif /* OPINIONS_H */
