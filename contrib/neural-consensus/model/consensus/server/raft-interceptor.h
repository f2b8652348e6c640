#ifndef RAFT_INTERCEPTOR_H
#define RAFT_INTERCEPTOR_H

#include "ns3/message-interceptor.h"
#include "ns3/raft-types.h"

namespace ns3
{

/** Sees the messages of a Raft server. The default lets everything through unchanged. */
class RaftInterceptor : public virtual MessageInterceptor
{
  public:
    /**
     * @param message about to be encoded and sent, free to be changed
     * @return false to withhold it
     */
    virtual bool OnRaftMessage([[maybe_unused]] raft::Message& message)
    {
        return true;
    }

    /**
     * @param message has arrived and is well-formed
     * @return false to keep it from the server, for a second one behind the same identity
     */
    virtual bool OnRaftArrival([[maybe_unused]] const raft::Message& message)
    {
        return true;
    }
};

} // namespace ns3

#endif /* RAFT_INTERCEPTOR_H */
