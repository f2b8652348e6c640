#ifndef HEARTBEAT_INTERCEPTOR_H
#define HEARTBEAT_INTERCEPTOR_H

#include "heartbeat-header.h"

#include "ns3/message-interceptor.h"

#include <cstdint>

namespace ns3
{

/** Sees what a host's HeartbeatMonitor sends. */
class HeartbeatInterceptor : public virtual MessageInterceptor
{
  public:
    /**
     * @param header a heartbeat or reply about to be encoded and sent, free to be changed
     * @param to the host it goes to
     * @return false to withhold it
     */
    virtual bool OnHeartbeat(HeartbeatHeader& header, uint32_t to) = 0;
};

} // namespace ns3

#endif /* HEARTBEAT_INTERCEPTOR_H */
