// SPDX-License-Identifier: MIT
#ifndef OPERATOR_MONITORS_H
#define OPERATOR_MONITORS_H

#include <string>

namespace ns3::detection
{

/**
 * Makes the rules by which operators of chains watch validators, sequencers and signers known as
 * detectors (doc/real-systems/validators.md): tenderduty, cosmos-sdk, cosmos-hub, ethereum, solana,
 * bnb, op-conductor, arbitrum and wormhole. Names that are taken stay as they are.
 */
void RegisterOperatorMonitors();

/** @return whether RegisterOperatorMonitors() has added a detector of this name */
bool IsOperatorMonitor(const std::string& name);

/** @return whether a detector counts votes or turns, which only validators of a chain have */
bool CountsVotes(const std::string& name);

} // namespace ns3::detection

#endif /* OPERATOR_MONITORS_H */
