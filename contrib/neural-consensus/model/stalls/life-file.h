// SPDX-License-Identifier: MIT
#ifndef LIFE_FILE_H
#define LIFE_FILE_H

#include "host-life.h"

#include <string>

namespace ns3::stalls
{

/** What becomes of a long calm time before a table's first row, such as a JVM's earlier uptime. */
enum class CalmStart
{
    KEEP, //!< with a warning
    SKIP
};

/**
 * Reads a table of pauses, or a file `.host` of watch-hosts (doc/host-stalls.md).
 * @throws std::runtime_error in one line that names the file, the line and what was expected
 */
HostLife ReadHostLife(const std::string& path, CalmStart calm = CalmStart::KEEP);

} // namespace ns3::stalls

#endif /* LIFE_FILE_H */
