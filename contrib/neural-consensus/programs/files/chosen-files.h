// SPDX-License-Identifier: MIT
#ifndef CHOSEN_FILES_H
#define CHOSEN_FILES_H

#include "row-writer.h"

#include "ns3/neural-types.h"

#include <functional>
#include <memory>
#include <set>
#include <string>

namespace ns3
{

/** Hears how much of a file is written, and how much there is to write. */
using FileProgress = std::function<void(uint64_t done, uint64_t all)>;

/** Which files a run writes, and where. */
struct ChosenFiles
{
    bool Writes(const char* name) const
    {
        return !folder.empty() && names.contains(name);
    }

    std::string PathOf(const char* name) const
    {
        return folder + "/" + name;
    }

    /** @return a file with this first line, null where it is not written */
    std::unique_ptr<RowWriter> Open(const char* name, const std::string& header) const
    {
        return Writes(name) ? std::make_unique<RowWriter>(PathOf(name), header) : nullptr;
    }

    /** @return what hears how far the writing of a file is; never null */
    FileProgress Watch(const char* name) const
    {
        const FileProgress progress = watch ? watch(name) : nullptr;
        return progress ? progress : [](uint64_t, uint64_t) {};
    }

    std::string folder;                             //!< existing folder, empty for no files
    std::set<std::string, std::less<>> names;       //!< to write, as in RunFiles()
    neural::Profile profile{neural::Profile::CORE}; //!< of observations.csv
    /** Asked for each large file that is written after the run; it and its answer may be null. */
    std::function<FileProgress(const char* name)> watch{};
    bool keepsTermZero{false}; //!< in roles.csv, for servers that have a role before any election
};

} // namespace ns3

#endif /* CHOSEN_FILES_H */
