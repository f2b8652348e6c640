// SPDX-License-Identifier: MIT
#include "programs/files/atomic-file.h"
#include "programs/files/run-files.h"
#include "programs/files/run-folder.h"
#include "support/temporary-folder.h"

#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <unistd.h>
#include <vector>

using namespace ns3;
using nctest::ReadAll;
using nctest::ReadFolder;
using nctest::TemporaryFolder;

namespace
{

using Files = std::map<std::string, std::string>;

const std::set<std::string> NAMES{"summary.json", "votes.csv", "heartbeats.csv", "pcap/"};

void
Write(const std::string& path, const std::string& content)
{
    std::filesystem::create_directories(std::filesystem::path(path).parent_path());
    std::ofstream(path) << content;
}

/** @return a summary of a run, with the list of its files or, as older versions wrote it, without
 */
std::string
Summary(const std::vector<std::string>& files = {})
{
    nlohmann::json summary{{"options", {}}, {"seed", {}}, {"clients", {}}};
    if (!files.empty())
    {
        summary["files"] = files;
    }
    return summary.dump();
}

/** Has a run write files into its folder, up to its end. */
void
Simulate(const std::string& path, const Files& files)
{
    RunFolder folder(path, NAMES, {});
    for (const auto& [name, content] : files)
    {
        Write(folder.Unfinished() + "/" + name, content);
    }
    Write(folder.Unfinished() + "/summary.json", Summary(folder.List()));
    folder.Commit();
}

/** @return the names of all files in a folder */
std::set<std::string>
NamesIn(const std::string& path)
{
    std::set<std::string> names;
    for (const auto& [name, content] : ReadFolder(path))
    {
        names.insert(name);
    }
    return names;
}

/** @return the message of what a run that begins in the folder throws, empty where it may begin */
std::string
Refusal(const std::string& path, const std::vector<std::string>& inputs = {})
{
    try
    {
        const RunFolder folder(path, NAMES, inputs);
        return "";
    }
    catch (const std::runtime_error& error)
    {
        return error.what();
    }
}

} // namespace

TEST(RunFolder, ARunReplacesTheFilesOfTheRunBeforeAndNoOthers)
{
    const TemporaryFolder folder;
    Write(folder / "notes.txt", "mine");
    Simulate(folder.path,
             {{"votes.csv", "1"}, {"pcap/server-1-0.pcap", "1"}, {"heartbeats.csv", "1"}});
    Write(folder / "mistakes.csv", "mine, since no run wrote it");
    Simulate(folder.path, {{"heartbeats.csv", "2"}});
    Files files = ReadFolder(folder.path);
    files.erase("summary.json");
    EXPECT_EQ(files,
              (Files{{"notes.txt", "mine"},
                     {"mistakes.csv", "mine, since no run wrote it"},
                     {"heartbeats.csv", "2"}}));
    EXPECT_FALSE(std::filesystem::exists(folder / "pcap"));
}

TEST(RunFolder, AFileOfNoRunIsNamedAndEverythingStays)
{
    for (const std::string name : {"votes.csv", "summary.json", "pcap/lunch.pcap", "pcap"})
    {
        const TemporaryFolder folder;
        if (name != "summary.json")
        {
            Write(folder / "summary.json", Summary({"heartbeats.csv"}));
            Write(folder / "heartbeats.csv", "1");
        }
        Write(folder / name, "{\"mine\": true}");
        const Files before = ReadFolder(folder.path);
        EXPECT_NE(Refusal(folder.path).find(folder / name), std::string::npos) << name;
        EXPECT_EQ(ReadFolder(folder.path), before) << name;
    }
}

TEST(RunFolder, WithoutAListInTheSummaryTheFilesOfOlderVersionsAreTheRuns)
{
    const TemporaryFolder folder;
    for (const char* name : {"votes.csv",
                             "faults.csv",
                             "timeline.png",
                             "pcap/server-1-0.pcap",
                             "servers/1.log",
                             "labels.csv.part4711"})
    {
        Write(folder / name, "old");
    }
    Write(folder / "summary.json", Summary());
    Write(folder / "servers/notes.txt", "mine");
    Simulate(folder.path, {{"votes.csv", "new"}});
    EXPECT_EQ(NamesIn(folder.path),
              (std::set<std::string>{"summary.json", "votes.csv", "servers/notes.txt"}));
}

TEST(RunFolder, PagesAndPicturesThatTheProjectDrewOfARunGoWithIt)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"votes.csv", "1"}});
    Write(folder / "report.html", "<title>neural-consensus</title>");
    Write(folder / "timeline.png", "a picture of somebody else");
    Simulate(folder.path, {{"votes.csv", "2"}});
    EXPECT_EQ(NamesIn(folder.path),
              (std::set<std::string>{"summary.json", "votes.csv", "timeline.png"}));
}

TEST(RunFolder, ARunThatEndsEarlyLeavesTheOneBeforeWhole)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"votes.csv", "1"}, {"heartbeats.csv", "1"}});
    const Files before = ReadFolder(folder.path);
    {
        const RunFolder next(folder.path, NAMES, {});
        Write(next.Unfinished() + "/votes.csv", "2");
    }
    EXPECT_EQ(ReadFolder(folder.path), before);
}

TEST(RunFolder, ARunThatWasKilledWhileItTookItsPlaceIsNoneAndTheNextOneClearsItAway)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"votes.csv", "1"}, {"heartbeats.csv", "1"}});
    // The summary of the old run has gone, one of its files too, and one of the new files has come.
    const std::string part = folder / "consensus-scenario.part/";
    std::filesystem::create_directory(part);
    std::filesystem::rename(folder / "summary.json", part + "replaced.json");
    std::filesystem::remove(folder / "votes.csv");
    Write(folder / "pcap/server-1-0.pcap", "2");
    Write(part + "summary.json", Summary({"summary.json", "pcap/server-1-0.pcap"}));
    Simulate(folder.path, {{"votes.csv", "3"}});
    EXPECT_EQ(NamesIn(folder.path), (std::set<std::string>{"summary.json", "votes.csv"}));
}

TEST(RunFolder, WhatAKilledRunLeftIsClearedAwayAlsoWhereTheNextOneEndsEarly)
{
    const TemporaryFolder folder;
    const std::string part = folder / "consensus-scenario.part/";
    Write(folder / "votes.csv", "moved");
    Write(part + "heartbeats.csv", "not moved yet");
    Write(part + "summary.json", Summary({"summary.json", "votes.csv", "heartbeats.csv"}));
    Write(folder / "heartbeats.csv", "mine");
    EXPECT_NE(Refusal(folder.path).find("heartbeats.csv"), std::string::npos);
    std::filesystem::remove(folder / "heartbeats.csv");
    EXPECT_EQ(Refusal(folder.path), "");
    Simulate(folder.path, {{"votes.csv", "3"}});
    EXPECT_EQ(NamesIn(folder.path), (std::set<std::string>{"summary.json", "votes.csv"}));
}

TEST(RunFolder, ARunIsKnownByItsLabelsWhereAToolHasDeletedItsSummary)
{
    const TemporaryFolder folder;
    Write(folder / "votes.csv", "1");
    Write(folder / "notes.txt", "mine");
    EXPECT_NE(Refusal(folder.path).find("votes.csv"), std::string::npos);
    Write(folder / "labels.csv", "time_s,observer,target,label,subtype,seconds_to_crash\n");
    Simulate(folder.path, {{"votes.csv", "2"}});
    EXPECT_EQ(NamesIn(folder.path),
              (std::set<std::string>{"summary.json", "votes.csv", "notes.txt"}));
}

TEST(RunFolder, ARunThatFindsAFileInItsWayAtItsEndStaysWholeInAFolderOfItsOwn)
{
    const TemporaryFolder folder;
    std::string message;
    try
    {
        RunFolder run(folder.path, NAMES, {});
        Write(run.Unfinished() + "/votes.csv", "the run's");
        Write(run.Unfinished() + "/summary.json", Summary(run.List()));
        Write(folder / "votes.csv", "mine");
        run.Commit();
    }
    catch (const std::runtime_error& error)
    {
        message = error.what();
    }
    EXPECT_NE(message.find("the run is in " + (folder / "run-1")), std::string::npos) << message;
    EXPECT_EQ(ReadAll(folder / "votes.csv"), "mine");
    EXPECT_EQ(ReadAll(folder / "run-1/votes.csv"), "the run's");
}

TEST(RunFolder, PagesThatAreDrawnDuringARunGoWithTheRunBefore)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"votes.csv", "1"}});
    {
        RunFolder run(folder.path, NAMES, {});
        Write(run.Unfinished() + "/votes.csv", "2");
        Write(run.Unfinished() + "/notes.txt", "of an editor");
        Write(run.Unfinished() + "/summary.json", Summary(run.List()));
        Write(folder / "report.html", "<title>neural-consensus</title>");
        run.Commit();
    }
    EXPECT_EQ(NamesIn(folder.path), (std::set<std::string>{"summary.json", "votes.csv"}));
}

TEST(RunFolder, AFolderOfCapturesMayLeadToAnotherDisk)
{
    const std::string other = "/dev/shm/nc-run-folder-test-" + std::to_string(getpid());
    const TemporaryFolder folder;
    std::filesystem::create_directory(other);
    std::filesystem::create_directory_symlink(other, folder / "pcap");
    for (const char* content : {"1", "2"})
    {
        Simulate(folder.path, {{"pcap/server-1-0.pcap", content}});
        EXPECT_EQ(ReadAll(other + "/server-1-0.pcap"), content);
    }
    EXPECT_TRUE(std::filesystem::is_symlink(folder / "pcap"));
    std::filesystem::remove_all(other);
}

TEST(RunFolder, TwoRunsCannotWriteToOneFolderAtATime)
{
    const TemporaryFolder folder;
    {
        const RunFolder first(folder.path, NAMES, {});
        EXPECT_NE(Refusal(folder.path).find("another run is writing"), std::string::npos);
    }
    EXPECT_EQ(Refusal(folder.path), "");
}

TEST(RunFolder, ARunDoesNotReplaceWhatItReads)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"heartbeats.csv", "1"}});
    EXPECT_NE(Refusal(folder.path, {folder / "../" + folder.path.substr(5) + "/heartbeats.csv"})
                  .find("heartbeats.csv is read by this run"),
              std::string::npos);
    EXPECT_EQ(Refusal(folder.path, {"", folder / "elsewhere.csv"}), "");
}

TEST(RunFolder, OtherProgramsDoNotWriteOverDataOfARun)
{
    const TemporaryFolder folder;
    Simulate(folder.path, {{"votes.csv", "1"}});
    for (const char* name : {"summary.json", "votes.csv"})
    {
        EXPECT_THROW(AtomicFile(folder / name), std::runtime_error) << name;
    }
    for (const char* name : {"report.html", "qos.csv"})
    {
        EXPECT_NO_THROW(AtomicFile(folder / name)) << name;
    }
}
