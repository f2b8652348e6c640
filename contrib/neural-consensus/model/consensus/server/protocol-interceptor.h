// SPDX-License-Identifier: MIT
#ifndef PROTOCOL_INTERCEPTOR_H
#define PROTOCOL_INTERCEPTOR_H

#include "ns3/message-interceptor.h"

#include <cstdint>
#include <string>
#include <string_view>

namespace ns3
{

/** Makes the server of a user's protocol byzantine. The defaults leave it honest. */
class ProtocolInterceptor : public virtual MessageInterceptor
{
  public:
    /** Sees a message for another server, and may replace it. @return false to withhold it */
    virtual bool OnProtocolMessage(std::string& /* message */, uint32_t /* to */)
    {
        return true;
    }

    /** Answers ProtocolHost::IsLying(). */
    virtual bool IsLying(std::string_view /* lie */, uint32_t /* to */)
    {
        return false;
    }
};

} // namespace ns3

#endif /* PROTOCOL_INTERCEPTOR_H */
