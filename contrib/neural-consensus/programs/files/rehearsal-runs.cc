// SPDX-License-Identifier: MIT
#include "rehearsal-runs.h"

#include "model/codec/format.h"
#include "model/codec/text-values.h"
#include "model/detector/neural/shipped-file.h"
#include "provenance.h"

#include <boost/algorithm/string/replace.hpp>
#include <boost/interprocess/sync/file_lock.hpp>
#include <cstdlib>
#include <deque>
#include <fcntl.h>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <ranges>
#include <spawn.h>
#include <stdexcept>
#include <sys/wait.h>
#include <thread>
#include <unistd.h>

namespace ns3
{

namespace
{

namespace fs = std::filesystem;

constexpr int REHEARSED_RUNS = 20;
constexpr int FIRST_REHEARSED_SEED = 600'000; //!< no study and no stage of adapt has these

/** Networks, hosts and sizes take turns at different paces, and every fifth run is healthy. */
std::vector<std::string>
OptionsOfRehearsal(int run)
{
    const std::array
        networks{"lan", "wan", "internet", "lte-driving", "starlink", "multi-az", "lte"};
    const std::array conditions{"",
                                "--host-stalls=random",
                                "",
                                "--loss=0.01",
                                "",
                                "--ns3::HostVitals::Noise=2"};
    const std::array sizes{4, 3, 5, 4};
    std::vector<std::string> options{"--quiet",
                                     "--stack=auto",
                                     "--observations",
                                     "--profile=vitals",
                                     "--warm-up=40s",
                                     "--duration=75s",
                                     "--random-network",
                                     Format("--topology={}", networks[run % networks.size()]),
                                     Format("--nodes={}", sizes[run % sizes.size()]),
                                     Format("--seed={}", FIRST_REHEARSED_SEED + run),
                                     conditions[run % conditions.size()]};
    if (run % 5 != 4)
    {
        options.append_range(
            std::array{"--random-faults",
                       "--fault-gap=3s",
                       "--fault-weights=slow-link:8,omission:8,degrade:6,slow-disk:5,slow-cpu:4"});
    }
    std::erase(options, "");
    return options;
}

/** In an ns-3 tree, the names of programs have a prefix and a suffix. */
fs::path
SimulatorBeside()
{
    const fs::path own = fs::read_symlink("/proc/self/exe");
    const fs::path simulator =
        own.parent_path() /
        boost::replace_last_copy(own.filename().string(), "adapt-detector", "consensus-scenario");
    if (simulator == own || !fs::exists(simulator))
    {
        throw std::runtime_error("expected the program consensus-scenario beside this one, to "
                                 "simulate the runs to rehearse, or else --rehearse");
    }
    return simulator;
}

fs::path
FolderOfRehearsal(const fs::path& simulator)
{
    const char* cache = std::getenv("XDG_CACHE_HOME");
    const char* home = std::getenv("HOME");
    const fs::path base = cache != nullptr && *cache != '\0'
                              ? fs::path(cache)
                              : fs::path(home != nullptr ? home : "/") / ".cache";
    const std::string library = neural::FileOf(reinterpret_cast<const void*>(&neural::FileOf));
    std::string build = Sha256Of(simulator) + Sha256Of(library);
    for (int run = 0; run < REHEARSED_RUNS; ++run)
    {
        build += codec::Join(OptionsOfRehearsal(run));
    }
    return base / "neural-consensus/rehearsal" / Format("{:016x}", std::hash<std::string>()(build));
}

/** Removes the runs of other builds once they have not been used for a week. */
void
NoteUseAndTidy(const fs::path& folder)
{
    const auto now = fs::file_time_type::clock::now();
    fs::last_write_time(folder, now);
    std::error_code error; // another program may be tidying, too
    for (const fs::path& other : fs::directory_iterator(folder.parent_path()))
    {
        if (fs::is_directory(other) &&
            fs::last_write_time(other, error) < now - std::chrono::weeks(1))
        {
            fs::remove_all(other, error);
            fs::remove(other.string() + ".lock", error);
        }
    }
}

/** The run gets only the variables of the linker, since NS_ATTRIBUTE_DEFAULT and the like would
 * change it. */
void
StartRehearsal(std::vector<std::string> words)
{
    std::vector<char*> arguments;
    for (std::string& word : words)
    {
        arguments.push_back(word.data());
    }
    arguments.push_back(nullptr);
    std::vector<char*> variables;
    for (char** each = environ; *each != nullptr; ++each)
    {
        if (std::string_view(*each).starts_with("LD_"))
        {
            variables.push_back(*each);
        }
    }
    variables.push_back(nullptr);
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_addopen(&actions, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    pid_t child = 0;
    const int error =
        posix_spawn(&child, arguments[0], &actions, nullptr, arguments.data(), variables.data());
    posix_spawn_file_actions_destroy(&actions);
    if (error != 0)
    {
        throw std::system_error(error, std::generic_category(), "cannot start " + words[0]);
    }
}

} // namespace

std::string
RehearsalRuns(const std::function<void(uint64_t done, uint64_t all)>& progress)
{
    const fs::path simulator = SimulatorBeside();
    const fs::path folder = FolderOfRehearsal(simulator);
    const std::string lockFile = folder.string() + ".lock";
    std::error_code error;
    fs::create_directories(folder, error);
    if (!std::ofstream(lockFile, std::ios::app))
    {
        throw std::runtime_error("cannot keep the runs to rehearse in " + folder.string() +
                                 ": expected XDG_CACHE_HOME to name a folder with 300 MB of room");
    }
    boost::interprocess::file_lock lock(lockFile.c_str());
    const std::scoped_lock guard(lock);
    NoteUseAndTidy(folder);

    const auto placeOf = [&folder](int run) { return folder / std::to_string(run); };
    const auto isMissing = [&](int run) { return !fs::exists(placeOf(run) / "summary.json"); };
    auto missing = std::views::iota(0, REHEARSED_RUNS) | std::views::filter(isMissing) |
                   std::ranges::to<std::deque>();
    for (std::size_t running = 0; running > 0 || !missing.empty();)
    {
        if (!missing.empty() && running < std::max(std::thread::hardware_concurrency(), 1U))
        {
            std::vector<std::string> words{simulator, "--out=" + placeOf(missing.front()).string()};
            words.append_range(OptionsOfRehearsal(missing.front()));
            StartRehearsal(words);
            missing.pop_front();
            ++running;
            continue;
        }
        wait(nullptr);
        --running;
        if (progress)
        {
            progress(REHEARSED_RUNS - missing.size() - running, REHEARSED_RUNS);
        }
    }
    if (std::ranges::any_of(std::views::iota(0, REHEARSED_RUNS), isMissing))
    {
        throw std::runtime_error("a run to rehearse has failed: expected all in " +
                                 folder.string());
    }
    return folder;
}

} // namespace ns3
