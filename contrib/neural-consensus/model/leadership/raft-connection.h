// SPDX-License-Identifier: MIT
#ifndef RAFT_CONNECTION_H
#define RAFT_CONNECTION_H

#include "ns3/raft-application.h"
#include "ns3/suspicion-source.h"

namespace ns3::leadership
{

/** @return what Raft makes of an opinion */
raft::Health HealthIn(const detection::Opinion& opinion);

/**
 * Tells a server the opinions of a source from now on.
 * The server also learns which servers watch each possible leader.
 * @param server that has an election policy
 * @param source a classical detector, or the ElectionAdviser of a neural one
 */
void ConnectToRaft(RaftApplication& server, detection::SuspicionSource& source);

} // namespace ns3::leadership

#endif /* RAFT_CONNECTION_H */
