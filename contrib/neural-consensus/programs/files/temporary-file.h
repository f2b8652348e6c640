// SPDX-License-Identifier: MIT
#ifndef TEMPORARY_FILE_H
#define TEMPORARY_FILE_H

#include <cstdio>
#include <string>

namespace ns3
{

/** @return the folder that TMPDIR names, or /tmp */
std::string TemporaryFolder();

/** @return a new file without a name in that folder; null with `errno` set where there is none */
std::FILE* OpenTemporaryFile();

} // namespace ns3

#endif /* TEMPORARY_FILE_H */
