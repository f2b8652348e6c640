#ifndef TENDERMINT_INTERCEPTOR_H
#define TENDERMINT_INTERCEPTOR_H

#include "tendermint-message.h"

#include "ns3/message-interceptor.h"

#include <cstdint>

namespace ns3
{

/** Sees the messages of a validator. The default lets everything through unchanged. */
class TendermintInterceptor : public virtual MessageInterceptor
{
  public:
    /**
     * @param message about to be encoded and sent, free to be changed; what the validator itself
     *        says in it is signed afterwards
     * @param to receiver
     * @return false to withhold it
     */
    virtual bool OnTendermintMessage([[maybe_unused]] TendermintMessage& message,
                                     [[maybe_unused]] uint32_t to)
    {
        return true;
    }

    /**
     * @param message has arrived and is well-formed
     * @param from sender
     * @return false to keep it from the validator, for a second one behind the same identity
     */
    virtual bool OnTendermintArrival([[maybe_unused]] const TendermintMessage& message,
                                     [[maybe_unused]] uint32_t from)
    {
        return true;
    }
};

} // namespace ns3

#endif /* TENDERMINT_INTERCEPTOR_H */
