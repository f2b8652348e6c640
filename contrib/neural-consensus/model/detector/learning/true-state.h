// SPDX-License-Identifier: MIT
#ifndef TRUE_STATE_H
#define TRUE_STATE_H

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3::neural
{

/** A row of states.csv (doc/design/more-files.md): what was wrong with a server or a path. */
struct TrueState
{
    std::chrono::nanoseconds start{};
    std::chrono::nanoseconds end{};
    std::string state;
    uint32_t server{0};
    uint32_t peer{0}; //!< the receiver of a path; 0 if the state is the server's own
    std::string origin;
};

/**
 * @return the states of a run; nothing if its folder has no such file
 * @throws std::runtime_error in one line that names the file and the line
 */
std::optional<std::vector<TrueState>> ReadTrueStates(const std::string& folder);

} // namespace ns3::neural

#endif /* TRUE_STATE_H */
