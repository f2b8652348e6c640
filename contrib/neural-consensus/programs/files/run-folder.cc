// SPDX-License-Identifier: MIT
#include "run-folder.h"

#include "atomic-file.h"
#include "model/codec/format.h"
#include "run-files.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <fnmatch.h>
#include <fstream>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <sys/file.h>
#include <unistd.h>
#include <utility>

namespace ns3
{

namespace fs = std::filesystem;

namespace
{

constexpr const char* SUMMARY = "summary.json";
constexpr const char* UNFINISHED = "consensus-scenario.part"; //!< folder of a run under way
constexpr const char* REPLACED = "replaced.json"; //!< there: summary of the run that makes room
constexpr const char* LABELS = "labels.csv";      //!< marks the remains of a run without a summary

/** @return the regular files in a folder and all below it, by their paths from there */
std::set<std::string>
FilesBelow(const fs::path& folder)
{
    std::set<std::string> files;
    std::error_code ignored;
    for (const auto& entry : fs::recursive_directory_iterator(folder, ignored))
    {
        if (!entry.is_directory())
        {
            files.insert(entry.path().lexically_relative(folder).string());
        }
    }
    return files;
}

/** @return whether a run left such a file before summaries had lists */
bool
IsOfOlderRun(const std::string& file)
{
    for (const char* pattern : {"pcap/server-*.pcap",
                                "pcap/client-*.pcap",
                                "ascii/server-*.tr",
                                "ascii/client-*.tr",
                                "servers/*.log"})
    {
        if (fnmatch(pattern, file.c_str(), FNM_PATHNAME) == 0)
        {
            return true;
        }
    }
    for (const RunFile& known : RunFiles())
    {
        const std::string killed = std::string(known.name) + ".part[0-9]*";
        if (file == known.name || fnmatch(killed.c_str(), file.c_str(), FNM_PATHNAME) == 0)
        {
            return true;
        }
    }
    return false;
}

/** @return the files in a folder that have the names and places of those of a run */
std::set<std::string>
NamedLikeRun(const fs::path& folder)
{
    std::set<std::string> files;
    for (const std::string& file : FilesBelow(folder))
    {
        if (IsOfOlderRun(file))
        {
            files.insert(file);
        }
    }
    return files;
}

/**
 * @param folder of a run
 * @param summary of the run
 * @return files of the run, by their paths within the folder; none where this is no summary of one
 */
std::set<std::string>
FilesOfRun(const fs::path& folder, const fs::path& summary)
{
    std::ifstream file(summary);
    const nlohmann::json run = nlohmann::json::parse(file, nullptr, false);
    if (!run.is_object() || !run.contains("options") || !run.contains("seed") ||
        !(run.contains("clients") || run.contains("system")))
    {
        return {};
    }
    std::set<std::string> files;
    if (const auto list = run.find("files"); list != run.end() && list->is_array())
    {
        for (const auto& name : *list)
        {
            // Nothing outside of the folder, whatever the file says.
            const std::string path = name.is_string() ? name.get<std::string>() : "";
            if (!path.empty() && path.front() != '/' && path.find("..") == std::string::npos)
            {
                files.insert(path);
            }
        }
    }
    else
    {
        files = NamedLikeRun(folder);
    }
    files.insert(SUMMARY);
    return files;
}

/** @return files of the run in a folder, by their paths there; none where there is no run */
std::set<std::string>
FilesOfRunIn(const fs::path& folder)
{
    const bool hasSummary = fs::exists(folder / SUMMARY);
    // A run that is killed while it removes the one before has taken that one's summary.
    std::set<std::string> files =
        FilesOfRun(folder, hasSummary ? folder / SUMMARY : folder / UNFINISHED / REPLACED);
    if (files.empty() && !hasSummary)
    {
        // Tools for workflows delete the files that they know of before they repeat a run. Nobody
        // else writes such labels.
        std::string header;
        std::getline(std::ifstream(folder / LABELS), header);
        if (header.starts_with("time_s,observer,target,label,subtype,"))
        {
            files = NamedLikeRun(folder);
        }
    }
    for (const char* drawn : {"report.html", "timeline.png"})
    {
        if (!files.empty() && IsDrawn(folder / drawn))
        {
            files.insert(drawn);
        }
    }
    return files;
}

/** Moves a file, also where a folder on the way leads to another disk. */
void
Move(const fs::path& from, const fs::path& to)
{
    std::error_code error;
    fs::rename(from, to, error);
    if (error == std::errc::cross_device_link)
    {
        const fs::path part = to.string() + ".part";
        fs::copy_file(from, part, fs::copy_options::overwrite_existing);
        fs::rename(part, to);
        fs::remove(from);
    }
    else if (error)
    {
        throw fs::filesystem_error("cannot rename", from, to, error);
    }
}

[[noreturn]] void
Refuse(const std::string& what)
{
    throw std::runtime_error("option --out: " + what);
}

} // namespace

RunFolder::RunFolder(std::string path,
                     std::set<std::string> files,
                     const std::vector<std::string>& inputs)
    : m_path(std::move(path)),
      m_files(std::move(files))
{
    MakeOutputFolder(m_path);
    const fs::path folder(m_path);
    const fs::path unfinished(Unfinished());
    m_lock = open(m_path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    // A file system that knows no locks is used without.
    if (flock(m_lock, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK)
    {
        close(m_lock);
        Refuse("another run is writing to " + m_path + ": expected a folder of its own");
    }
    m_replaced = FilesOfRunIn(folder);
    // A run that was killed while it took its place has moved some of its files.
    for (const std::string& file : FilesOfRun(folder, unfinished / SUMMARY))
    {
        if (!fs::exists(unfinished / file))
        {
            m_replaced.insert(file);
        }
    }
    try
    {
        RefuseStrangers();
        RefuseForeignFolders();
        for (const std::string& input : inputs)
        {
            std::error_code ignored;
            for (const std::string& file : m_replaced)
            {
                if (fs::equivalent(folder / file, input, ignored))
                {
                    Refuse(input + " is read by this run, which would replace it: expected another "
                                   "folder");
                }
            }
        }
        if (!fs::exists(folder / SUMMARY))
        {
            RemoveReplaced(); // while it can be told whose these remains are
        }
        fs::remove_all(unfinished);
        MakeOutputFolder(unfinished);
    }
    catch (const std::exception&)
    {
        close(m_lock);
        throw;
    }
}

RunFolder::~RunFolder()
{
    if (m_isWhole) // else the next run tells by what is there which files to clear away
    {
        std::error_code ignored;
        fs::remove_all(Unfinished(), ignored);
    }
    close(m_lock);
}

std::string
RunFolder::Unfinished() const
{
    return m_path + "/" + UNFINISHED;
}

/** Throws where a file that is of no run stands in the way of this one's. */
void
RunFolder::RefuseStrangers() const
{
    const fs::path folder(m_path);
    for (const std::string& name : m_files)
    {
        std::set<std::string> found;
        const bool isFolder = name.back() == '/';
        const fs::path path = folder / name.substr(0, name.size() - (isFolder ? 1 : 0));
        if (isFolder && fs::is_directory(path))
        {
            for (const std::string& file : FilesBelow(path))
            {
                found.insert(name + file);
            }
        }
        else if (fs::exists(fs::symlink_status(path)))
        {
            found.insert(name);
        }
        for (const std::string& file : found)
        {
            if (!m_replaced.contains(file))
            {
                Refuse((folder / file).string() +
                       " is in the way, and no run wrote it: expected another folder, or this "
                       "file moved away");
            }
        }
    }
}

/** Throws where this user may not replace the earlier run. */
void
RunFolder::RefuseForeignFolders() const
{
    for (const std::string& file : m_replaced)
    {
        const std::string place = (fs::path(m_path) / file).parent_path().string();
        if (access(place.c_str(), F_OK) == 0 && access(place.c_str(), W_OK | X_OK) != 0)
        {
            Refuse("cannot replace the run in " + m_path + ": " + place +
                   " is not writable: " + "expected another folder");
        }
    }
}

/** @return the run's files so far; an editor or another program may have put some beside them */
std::set<std::string>
RunFolder::Written() const
{
    std::set<std::string> files;
    for (const std::string& file : FilesBelow(Unfinished()))
    {
        const std::string folder = file.substr(0, file.find('/') + 1);
        if (m_files.contains(file) || m_files.contains(folder))
        {
            files.insert(file);
        }
    }
    return files;
}

std::vector<std::string>
RunFolder::List() const
{
    std::set<std::string> files = Written();
    files.insert(SUMMARY);
    if (m_files.contains("report.html"))
    {
        files.insert("report.html");
    }
    return {files.begin(), files.end()};
}

void
RunFolder::RemoveReplaced() const
{
    const fs::path folder(m_path);
    // The labels go last, so that the next run can clear away what a kill leaves.
    std::vector<std::string> files(m_replaced.begin(), m_replaced.end());
    std::stable_partition(files.begin(), files.end(), [](const std::string& file) {
        return file != LABELS;
    });
    for (const std::string& file : files)
    {
        const fs::path old = folder / file;
        fs::remove(old);
        std::error_code isInUse;
        if (old.parent_path() != folder && !fs::is_symlink(old.parent_path()) &&
            fs::is_empty(old.parent_path(), isInUse))
        {
            fs::remove(old.parent_path(), isInUse);
        }
    }
}

/** Keeps the run where a file of somebody else came into its way. */
void
RunFolder::MakeSureOfPlace() const
{
    try
    {
        RefuseStrangers();
        if (fs::exists(fs::path(m_path) / SUMMARY))
        {
            // Without its summary.json a folder holds no run: the old one goes first, the new one
            // comes last.
            fs::rename(fs::path(m_path) / SUMMARY, fs::path(Unfinished()) / REPLACED);
        }
    }
    catch (const std::runtime_error& error)
    {
        std::string kept;
        for (int i = 1; kept.empty() || fs::exists(kept); ++i)
        {
            kept = Format("{}/run-{}", m_path, i);
        }
        fs::rename(Unfinished(), kept);
        throw std::runtime_error(std::string(error.what()) + "; the run is in " + kept);
    }
}

void
RunFolder::Commit()
{
    m_replaced.merge(FilesOfRunIn(m_path)); // pages and pictures may have come
    MakeSureOfPlace();
    const fs::path folder(m_path);
    const fs::path unfinished(Unfinished());
    const std::set<std::string> files = Written();
    m_isWhole = false;
    RemoveReplaced();
    for (const std::string& file : files)
    {
        if (file != SUMMARY)
        {
            fs::create_directories((folder / file).parent_path());
            Move(unfinished / file, folder / file);
        }
    }
    fs::rename(unfinished / SUMMARY, folder / SUMMARY);
    m_isWhole = true;
}

bool
IsDrawn(const std::string& file)
{
    std::string head(4096, '\0');
    std::ifstream(file, std::ios::binary)
        .read(head.data(), static_cast<std::streamsize>(head.size()));
    const bool isPage = fs::path(file).extension() == ".html";
    return head.find(isPage ? "<title>neural-consensus" : "neural-consensus") != std::string::npos;
}

void
RefuseFileOfRun(const std::string& file)
{
    const fs::path path = fs::absolute(file).lexically_normal();
    const std::string name = path.filename().string();
    if (name != "report.html" && name != "timeline.png" &&
        FilesOfRunIn(path.parent_path()).contains(name))
    {
        throw std::runtime_error("cannot write " + file +
                                 ": it belongs to the run in this folder; expected another name");
    }
}

} // namespace ns3
