// SPDX-License-Identifier: MIT
#ifndef USED_FILES_H
#define USED_FILES_H

#include <string>

namespace ns3::codec
{

/**
 * Tells a sweep that the results depend on a file, or on its absence.
 *
 * If the variable NC_USED_FILES names a list, this appends the working folder and the path, each
 * with a null character at its end. The program and its libraries follow when it exits.
 * python/neural_consensus/sweep/used_files.py reads the list.
 */
void NoteUsedFile(const std::string& path);

} // namespace ns3::codec

#endif /* USED_FILES_H */
