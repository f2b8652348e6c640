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

/** A part of a table's time, as shares of it. */
struct LifeStretch
{
    double from{0};
    double to{1};
};

/**
 * Reads a table of pauses, or a file `.host` of watch-hosts (doc/how-to/host-pauses.md).
 * @param path of the file
 * @param calm what becomes of a long time before the first row
 * @param stretch the life has only the rows that start in this part, which may be none
 * @throws std::runtime_error in one line that names the file, the line and what was expected
 */
HostLife ReadHostLife(const std::string& path,
                      CalmStart calm = CalmStart::KEEP,
                      LifeStretch stretch = {});

} // namespace ns3::stalls

#endif /* LIFE_FILE_H */
