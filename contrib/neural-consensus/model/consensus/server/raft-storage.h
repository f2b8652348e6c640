#ifndef RAFT_STORAGE_H
#define RAFT_STORAGE_H

#include "ns3/raft-events.h"
#include "ns3/stable-storage.h"

namespace ns3
{

/**
 * Stable storage of a Raft server: term, vote, snapshot and log, in the format of wal.h, which has
 * to be included where it is written to.
 */
using RaftStorage = StableStorage<raft::PersistRequest, raft::DurableState>;

} // namespace ns3

#endif /* RAFT_STORAGE_H */
