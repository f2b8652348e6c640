#ifndef CLIENT_OPERATION_H
#define CLIENT_OPERATION_H

#include "ns3/nstime.h"

#include <cstdint>
#include <string>

namespace ns3
{

/** What a client asked of the replicated store, and got: one line of history.ndjson. */
struct ClientOperation
{
    uint32_t client{0};  //!< host id of the client
    uint64_t request{0}; //!< number of the operation at this client, from 1
    bool put{false};     //!< write, otherwise read
    std::string key;     //!< what it is about
    std::string value;   //!< written or read; "" for a missing key
    Time call;           //!< when it was asked for
    Time ret;            //!< when the answer came; only if `known`
    bool known{false};   //!< whether the outcome is known
    uint32_t tries{0};   //!< times it was sent
    bool cutOff{false};  //!< whether it was still under way when its client stopped
};

} // namespace ns3

#endif /* CLIENT_OPERATION_H */
