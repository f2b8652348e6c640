// SPDX-License-Identifier: MIT
#ifndef VOTE_INCIDENTS_H
#define VOTE_INCIDENTS_H

#include "incident-book.h"
#include "spell.h"

namespace ns3::neural
{

/**
 * Tells when a validator runs and is heard, but a peer does not get its votes. They may be withheld
 * or lost, so this is no accusation.
 */
class VoteIncidents
{
  public:
    void Step(const ClusterView& view, IncidentBook& book);

  private:
    struct Validator
    {
        Spell spell;
        Incident incident;
    };

    static void Follow(Nanos now, IncidentBook& book, uint32_t id, Validator& validator);

    std::map<uint32_t, Validator> m_validators; //!< whose votes have ever been missing
};

} // namespace ns3::neural

#endif /* VOTE_INCIDENTS_H */
