// SPDX-License-Identifier: MIT
#ifndef RUN_FILES_H
#define RUN_FILES_H

#include <cstdint>
#include <set>
#include <string>
#include <vector>

namespace ns3
{

/** A file, or a folder of files, that a run can leave in its folder. */
struct RunFile
{
    /** What a run must have for the file. */
    enum class Needs : uint8_t
    {
        NOTHING,
        IP_STACK,  //!< ns-3's devices and protocols supply its content
        HEARTBEATS //!< so asking for it changes a run that has none
    };

    const char* name;   //!< as heartbeats.csv; that of a folder ends with a slash
    const char* option; //!< switch that asks for it, empty where other options decide
    const char* help;   //!< what --help says of the switch
    Needs needs{Needs::NOTHING};
};

/** @return all of them. Options, checks of the folder and a test of doc/reference/files.md follow
 * from it. */
const std::vector<RunFile>& RunFiles();

/** @return the first of the named files that has this need, null if none has */
const RunFile* FirstThatNeeds(RunFile::Needs need, const std::set<std::string>& names);

} // namespace ns3

#endif /* RUN_FILES_H */
