// SPDX-License-Identifier: MIT
#ifndef WAIT_CHOICE_H
#define WAIT_CHOICE_H

#include "ns3/peer-arrival.h"
#include "ns3/suspicion-reason.h"

#include <optional>

namespace ns3::forecast
{

/** How long the next heartbeat is waited for, and what has decided that. */
struct Wait
{
    detection::Nanos length{};
    detection::Reason reason{detection::Reason::NONE};
};

/** All that has a say in a wait. Each member overrules those before it. */
struct WaitClaims
{
    Wait proposed;
    std::optional<Wait> longest{};
    std::optional<detection::Nanos> timeout{}; //!< of the user
};

/** @return the wait, with the last claim that has changed it as its reason */
inline Wait
ChooseWait(const WaitClaims& claims)
{
    Wait wait = claims.proposed;
    if (claims.longest && claims.longest->length < wait.length)
    {
        wait = *claims.longest;
    }
    if (claims.timeout && *claims.timeout < wait.length)
    {
        wait = {*claims.timeout, detection::Reason::TIMEOUT};
    }
    return wait;
}

} // namespace ns3::forecast

#endif /* WAIT_CHOICE_H */
