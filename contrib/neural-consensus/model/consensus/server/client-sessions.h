// SPDX-License-Identifier: MIT
#ifndef CLIENT_SESSIONS_H
#define CLIENT_SESSIONS_H

#include <cstdint>
#include <limits>

namespace ns3
{

/**
 * The session that servers without a log give to each client. They share no record of requests, so
 * a write that the client sent again to another server could take effect twice.
 */
constexpr uint64_t SESSION_WITHOUT_LOG = std::numeric_limits<uint64_t>::max();

} // namespace ns3

#endif /* CLIENT_SESSIONS_H */
