#ifndef SHARED_RUN_H
#define SHARED_RUN_H

#include "support/temporary-folder.h"

#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <functional>
#include <stdexcept>
#include <string>
#include <sys/file.h>
#include <unistd.h>

namespace nctest
{

/**
 * A folder of files that several tests read and none changes, made by the first that asks. CTest
 * starts a process for each test: its fixture `shared-runs` names and empties the place where they
 * find each other's (NC_SHARED_RUNS). Without it, each process makes its own.
 * @param name of the folder
 * @param make fills it
 * @return its path
 */
inline std::string
SharedFolder(const std::string& name, const std::function<void(const std::string& folder)>& make)
{
    static const TemporaryFolder own;
    const char* const shared = std::getenv("NC_SHARED_RUNS");
    const std::string place = shared ? shared : own.path;
    std::filesystem::create_directories(place);
    const std::string folder = place + "/" + name;
    const int lock = open((folder + ".lock").c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX) != 0)
    {
        throw std::runtime_error("cannot lock " + folder);
    }
    if (!std::filesystem::exists(folder))
    {
        const std::string unfinished = folder + ".unfinished";
        std::filesystem::remove_all(unfinished);
        std::filesystem::create_directory(unfinished);
        make(unfinished);
        std::filesystem::rename(unfinished, folder);
    }
    close(lock);
    return folder;
}

} // namespace nctest

#endif /* SHARED_RUN_H */
