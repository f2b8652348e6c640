// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_LIES_H
#define PROTOCOL_LIES_H

#include "byzantine-behaviour.h"

#include <memory>
#include <string>

namespace ns3::faults
{

/**
 * Makes `byzantine-NAME` a kind of fault, unless it is one, for a protocol that tells this lie.
 * @throws std::invalid_argument if that is no valid name
 */
void AddProtocolLie(const std::string& name);

/** @return whether a kind exists only for the protocols that name it */
bool IsProtocolLie(FaultKind kind);

/** @return whether the server runs a user's protocol that has named this lie */
bool NamesLie(Ptr<ConsensusServer> server, FaultKind kind);

/** @return a behaviour that changes no message, but answers ProtocolHost::IsLying() */
std::shared_ptr<ByzantineBehaviour> MakeProtocolLie(const FaultSpec& fault,
                                                    ByzantineContext context);

} // namespace ns3::faults

#endif /* PROTOCOL_LIES_H */
