// SPDX-License-Identifier: MIT
#ifndef RUN_FILES_H
#define RUN_FILES_H

#include <vector>

namespace ns3
{

/** A file, or a folder of files, that a run can leave in its folder. */
struct RunFile
{
    const char* name;         //!< as heartbeats.csv; that of a folder ends with a slash
    const char* option;       //!< switch that asks for it, empty where other options decide
    const char* help;         //!< what --help says of the switch
    bool showsPackets{false}; //!< whether ns-3's devices and protocols supply its content
};

/** @return all of them. Options, checks of the folder and a test of doc/files.md follow from it. */
const std::vector<RunFile>& RunFiles();

} // namespace ns3

#endif /* RUN_FILES_H */
