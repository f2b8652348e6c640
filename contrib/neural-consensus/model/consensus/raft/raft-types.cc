#include "raft-types.h"

#include <array>

namespace ns3::raft
{

const std::string&
RoleName(Role role)
{
    static const std::array<std::string, 4> names{"follower",
                                                  "pre-candidate",
                                                  "candidate",
                                                  "leader"};
    return names.at(static_cast<std::size_t>(role));
}

} // namespace ns3::raft
